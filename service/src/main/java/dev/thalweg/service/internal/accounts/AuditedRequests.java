package dev.thalweg.service.internal.accounts;

import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.server.http.HttpEndpoint.Request;
import dev.thalweg.server.http.HttpEndpoint.Response;
import dev.thalweg.service.internal.operations.Logs;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Records the requests to audited routes in the audit log. */
final class AuditedRequests {
    /* Members of the body that are neither secret nor personal. */
    private static final List<String> DETAILS = List.of("id", "user", "owner", "role", "document");
    private static final Pattern PLAIN = Pattern.compile("[\\p{L}\\p{N}_.~@:+|-]*");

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
            Logs.audit(actor, request.method() + " " + path(request), details(request, response));
            return response;
        });
    }

    /* The path is not quoted in the log, so it must not contain what looks like further parts of the entry. */
    private static String path(Request request) {
        return request.path().stream().map(part -> PLAIN.matcher(part).matches() ? part
                : URLEncoder.encode(part, StandardCharsets.UTF_8).replace("+", "%20"))
                .collect(Collectors.joining("/", Accounts.PATH + "/", ""));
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
