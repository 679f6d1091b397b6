package dev.thalweg.server.internal.http;

import dev.thalweg.json.ProtocolException;
import dev.thalweg.server.http.HttpEndpoint;
import dev.thalweg.server.http.HttpEndpoint.Request;
import dev.thalweg.server.internal.http.rest.Exchange;
import dev.thalweg.server.internal.http.rest.RestRequest;
import io.vertx.core.net.SocketAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Finds the {@link HttpEndpoint} of a request. */
final class HttpEndpoints {
    /**
     * An endpoint and the segments of its prefix.
     *
     * @param prefix empty for all paths
     */
    record Mounted(List<String> prefix, HttpEndpoint endpoint) {
        /* The header and body are used as sent: the form of Fluid's driver could claim any header. */
        Request request(Exchange exchange, RestRequest head, String body) {
            SocketAddress client = exchange.request().remoteAddress();
            String address = client == null ? null : client.hostAddress();
            Map<String, String> headers = new HashMap<>();
            exchange.request().headers().forEach((name, value) -> headers.merge(name.toLowerCase(Locale.ROOT), value,
                    (first, next) -> first + (name.equalsIgnoreCase("cookie") ? "; " : ", ") + next));
            return new Request(head.method().equals("HEAD") ? "GET" : head.method(),
                    head.path().subList(prefix.size(), head.path().size()), head.query(), headers, body,
                    address == null ? "" : address);
        }
    }

    private final List<Mounted> routes = new ArrayList<>();

    /**
     * @param endpoints by prefix
     * @throws IllegalArgumentException if a prefix contains invalid percent-encoding
     */
    HttpEndpoints(Map<String, HttpEndpoint> endpoints) {
        endpoints.forEach((prefix, endpoint) -> {
            try {
                routes.add(new Mounted(RestRequest.read("GET", prefix, Map.of()).path(), endpoint));
            } catch (ProtocolException e) {
                throw new IllegalArgumentException(e.getMessage(), e);
            }
        });
        routes.sort(Comparator.comparingInt(route -> -route.prefix().size()));
    }

    /** Returns the route with the longest matching prefix, or null. */
    @Nullable
    Mounted find(List<String> path) {
        for (Mounted route : routes) {
            int length = route.prefix().size();
            if (path.size() >= length && path.subList(0, length).equals(route.prefix())) {
                return route;
            }
        }
        return null;
    }
}
