package dev.thalweg.server.internal.http.route;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Routes with their handlers. The owner of a table {@linkplain #find finds} the route of a request, checks its
 * permission, and then calls the handler. Any thread can use a table once it is complete.
 *
 * <p>It does not use Vert.x Web's router, because Fluid's driver sends the method and token of a request in its body,
 * and because an {@code HttpEndpoint} also answers requests that do not come from Vert.x, such as those that Levee's
 * routes pass to the accounts.
 *
 * @param <H> the type of handlers
 */
public final class RouteTable<H> {
    private static final String REST = "...}";

    private final Set<Permission> checked;
    private final List<Entry<H>> entries = new ArrayList<>();

    /** @param checked the permissions that the owner of the table can check; routes with others are rejected */
    public RouteTable(Permission... checked) {
        this.checked = Set.of(checked);
    }

    /** Adds a route that is not audited. */
    public RouteTable<H> add(String method, String path, Permission permission, H handler) {
        return add(new Route(method, path, permission, false), handler);
    }

    /** Adds a route whose requests are recorded in the audit log. */
    public RouteTable<H> addAudited(String method, String path, Permission permission, H handler) {
        return add(new Route(method, path, permission, true), handler);
    }

    /** Adds a handler for requests at or below a path that no earlier route accepts. */
    public RouteTable<H> otherwise(String path, Permission permission, H handler) {
        return add(new Route(Route.ANY, path + "/{path" + REST, permission, false), handler);
    }

    /**
     * Adds a route. Of several that accept a request, the first is used.
     *
     * @throws IllegalArgumentException if the table has the route already, or nobody would check its permission
     */
    public RouteTable<H> add(Route route, H handler) {
        if (!checked.contains(route.permission())) {
            throw new IllegalArgumentException(route.label() + " needs " + route.permission()
                    + ", which is not checked for this table");
        }
        if (entries.stream().anyMatch(entry -> entry.route.label().equals(route.label()))) {
            throw new IllegalArgumentException(route.label() + " is declared twice");
        }
        entries.add(new Entry<>(route, Stream.of(route.path().split("/", -1)).filter(part -> !part.isEmpty()).toList(),
                handler));
        return this;
    }

    /** Returns the routes in the order in which they were added, without those for {@link Route#ANY}. */
    public List<Route> routes() {
        return entries.stream().map(Entry::route).filter(route -> !route.method().equals(Route.ANY)).toList();
    }

    /** Returns whether a path has a route for any method. */
    public boolean has(List<String> path) {
        return entries.stream().anyMatch(entry -> entry.accepts(path));
    }

    /**
     * Returns the route of a request, or null.
     *
     * @param path segments, decoded
     */
    public @Nullable Match<H> find(String method, List<String> path) {
        for (Entry<H> entry : entries) {
            String declared = entry.route.method();
            if ((declared.equals(method) || declared.equals(Route.ANY)) && entry.accepts(path)) {
                return entry.match(path);
            }
        }
        return null;
    }

    private record Entry<H>(Route route, List<String> template, H handler) {
        /* Returns the number of segments before a parameter for the rest of the path. */
        private int fixed() {
            return route.path().endsWith(REST) ? template.size() - 1 : template.size();
        }

        boolean accepts(List<String> path) {
            int fixed = fixed();
            if (fixed == template.size() ? path.size() != fixed : path.size() < fixed) {
                return false;
            }
            for (int i = 0; i < fixed; i++) {
                if (!template.get(i).startsWith("{") && !template.get(i).equals(path.get(i))) {
                    return false;
                }
            }
            return true;
        }

        Match<H> match(List<String> path) {
            Map<String, String> parameters = new LinkedHashMap<>();
            for (int i = 0; i < template.size(); i++) {
                String part = template.get(i);
                if (i == fixed()) {
                    parameters.put(part.substring(1, part.length() - REST.length()),
                            String.join("/", path.subList(i, path.size())));
                } else if (part.startsWith("{")) {
                    parameters.put(part.substring(1, part.length() - 1), path.get(i));
                }
            }
            return new Match<>(route, Collections.unmodifiableMap(parameters), handler);
        }
    }
}
