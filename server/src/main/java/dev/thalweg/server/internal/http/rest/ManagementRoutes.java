package dev.thalweg.server.internal.http.rest;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.internal.ManagementRequest;
import dev.thalweg.protocol.TokenClaims;
import dev.thalweg.server.internal.http.route.Match;
import dev.thalweg.server.internal.http.route.Permission;
import dev.thalweg.server.internal.http.route.Route;
import dev.thalweg.server.internal.http.route.RouteTable;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.StoreException;
import java.util.List;

/** The routes of {@link Management}. */
final class ManagementRoutes {
    static final RouteTable<ManagementRequest> TABLE = table();

    private ManagementRoutes() {}

    private static RouteTable<ManagementRequest> table() {
        RouteTable<ManagementRequest> table = new RouteTable<>(Permission.MANAGING_TOKEN);
        for (ManagementRequest request : ManagementRequest.values()) {
            table.add(new Route(request.method(), request.path(), Permission.MANAGING_TOKEN,
                    AuditLog.action(request) != null), request);
        }
        return table;
    }

    /** Responds to a request whose token has been checked. */
    static RestResponse answer(Management management, RestRequest request, Match<ManagementRequest> match,
            TokenClaims caller) throws Refusal, ProtocolException, StoreException {
        String target = match.parameters().getOrDefault("document", match.parameters().getOrDefault("name", ""));
        if (match.handler() == ManagementRequest.LOCK) {
            LockArguments.requireNoneIn(request.query().keySet());
        }
        JsonObject arguments = request.method().equals("GET") ? query(request)
                : request.body().isBlank() ? JsonObject.EMPTY : request.json();
        String tenant = match.parameter("tenant");
        return RestResponse.ok(AuditLog.perform(match.handler(), new DocumentKey(tenant, target), caller.user(),
                arguments, () -> management.answer(match.handler(), tenant, target, arguments)));
    }

    private static JsonObject query(RestRequest request) throws ProtocolException {
        JsonObject.Builder arguments = JsonObject.builder().putIfPresent("after", request.query().get("after"));
        for (String name : List.of("limit", "from", "created")) {
            String text = request.query().getOrDefault(name, "");
            if (text.matches("-?[0-9]{1,15}(\\.[0-9]{1,15})?")) {
                arguments.put(name, JsonValue.of(Double.parseDouble(text)));
            } else if (!text.isEmpty()) {
                throw new ProtocolException(name + " must be a number, was '" + text + "'");
            }
        }
        return arguments.build();
    }
}
