package dev.thalweg.service.accounts;

import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.server.http.HttpEndpoint.Request;
import dev.thalweg.server.http.HttpEndpoint.Response;
import dev.thalweg.service.operations.Logs;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Records the requests to audited routes in the audit log. */
final class AuditedRequests {
    /* Members of the body that are neither secret nor personal. */
    private static final List<String> DETAILS = List.of("id", "user", "owner", "role", "document");

    private final Callers callers;

    AuditedRequests(Callers callers) {
        this.callers = callers;
    }

    /** Responds to a request, and records it if its caller is known. */
    CompletionStage<Response> respond(Request request, Supplier<CompletionStage<Response>> route) {
        String actor;
        try {
            // Before the request, which may delete the caller.
            actor = callers.of(request).actor();
        } catch (AccountException | SQLException e) {
            return route.get();
        }
        return route.get().thenApply(response -> {
            Logs.audit(actor, request.method() + " " + Accounts.PATH + "/" + String.join("/", request.path()),
                    details(request, response));
            return response;
        });
    }

    private Map<String, String> details(Request request, Response response) {
        Map<String, String> details = new LinkedHashMap<>();
        details.put("status", String.valueOf(response.status()));
        details.put("address", callers.address(request));
        if (!request.body().isEmpty()) {
            try {
                for (String name : DETAILS) {
                    JsonValue value = request.json().get(name);
                    if (value instanceof JsonString text) {
                        details.put(name, text.value());
                    }
                }
            } catch (ProtocolException e) {
                // The response has status 400.
            }
        }
        return details;
    }
}
