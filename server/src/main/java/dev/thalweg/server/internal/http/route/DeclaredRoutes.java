package dev.thalweg.server.internal.http.route;

import java.util.List;

/** An endpoint that can list its routes. */
public interface DeclaredRoutes {
    /** Returns the routes, with paths below that of the endpoint. */
    List<Route> routes();
}
