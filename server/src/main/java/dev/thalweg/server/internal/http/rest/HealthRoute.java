package dev.thalweg.server.internal.http.rest;

import dev.thalweg.json.JsonObject;
import dev.thalweg.server.internal.http.route.Match;
import dev.thalweg.server.internal.http.route.Permission;
import dev.thalweg.server.internal.http.route.Route;
import dev.thalweg.server.internal.http.route.RouteTable;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The route that tells whether clients can write. It does not block. */
public final class HealthRoute {
    private interface Handler {
        JsonObject answer(HealthRoute route);
    }

    private static final RouteTable<Handler> TABLE = new RouteTable<Handler>(Permission.ANYONE)
            .add("GET", "/health", Permission.ANYONE, route -> route.health.get());

    private final Supplier<JsonObject> health;

    /** @param health returns the body of a response */
    public HealthRoute(Supplier<JsonObject> health) {
        this.health = health;
    }

    /** Returns its declaration. */
    public static List<Route> routes() {
        return TABLE.routes();
    }

    /** Returns the response, or null if the request has another route. */
    public @Nullable RestResponse answer(RestRequest request) {
        Match<Handler> match = TABLE.find(request.method(), request.path());
        return match == null ? null : RestResponse.ok(match.handler().answer(this));
    }
}
