package dev.thalweg.server.internal.http.route;

import java.util.Map;

/**
 * The route of a request.
 *
 * @param <H> the type of handlers
 * @param parameters decoded, by name and in the order of the path; several segments are joined with slashes
 */
public record Match<H>(Route route, Map<String, String> parameters, H handler) {
    /** Returns who can use the route. */
    public Permission permission() {
        return route.permission();
    }

    /** Returns a parameter that the template has. */
    public String parameter(String name) {
        String value = parameters.get(name);
        if (value == null) {
            throw new IllegalArgumentException(route.label() + " has no parameter " + name);
        }
        return value;
    }
}
