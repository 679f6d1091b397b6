package dev.thalweg.server.http.internal.rest;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.protocol.TokenClaims;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.sync.SyncHost;
import dev.thalweg.server.sync.SyncService;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;

/**
 * The routes of local-first documents; the token determines the document. Responses are asynchronous and block no
 * thread.
 */
public final class SyncRoutes {
    private static final Set<String> NAMES = Set.of("state", "pull", "push");
    private static final int RETRY_MILLIS = 5000;

    private final SyncHost host;
    private final RestAccess access;
    private final int answerMillis;

    /** @param answerMillis time limit for responses of documents */
    public SyncRoutes(SyncHost host, RestAccess access, int answerMillis) {
        this.host = host;
        this.access = access;
        this.answerMillis = answerMillis;
    }

    /** Returns whether there is a route at a path. */
    public static boolean has(List<String> path) {
        return path.size() == 2 && path.get(0).equals("api") && NAMES.contains(path.get(1));
    }

    /**
     * Responds to a request, immediately or later.
     *
     * @param workers threads that encode responses
     * @return whether there is such a route
     */
    public boolean answer(RestRequest request, Exchange exchange, Executor workers) throws ProtocolException {
        if (!has(request.path())) {
            return false;
        }
        String route = request.method() + " " + request.path().get(1);
        try {
            switch (route) {
                case "GET state" -> ask(exchange, workers, key(request, false), "state", JsonObject.EMPTY);
                case "POST pull" -> ask(exchange, workers, key(request, false), "pull", request.json());
                case "POST push" -> ask(exchange, workers, key(request, true), "push", request.json());
                default -> {
                    return false;
                }
            }
        } catch (Refusal e) {
            exchange.respond(error(Failure.permanent(e.status(), String.valueOf(e.getMessage()))));
        } catch (ProtocolException e) {
            exchange.respond(error(Failure.permanent(400, String.valueOf(e.getMessage()))));
        }
        return true;
    }

    private DocumentKey key(RestRequest request, boolean writes) throws Refusal {
        TokenClaims claims = access.forAny(request);
        if (claims.documentId().isEmpty()) {
            throw new Refusal(403, "Token names no document");
        }
        if (writes && !claims.allows(Scopes.WRITE)) {
            throw new Refusal(403, "Token missing required scope: " + Scopes.WRITE);
        }
        DocumentKey key = new DocumentKey(claims.tenantId(), claims.documentId());
        try {
            SyncService.stream(key);
        } catch (IllegalArgumentException e) {
            throw new Refusal(400, "The document cannot be stored: " + e.getMessage());
        }
        return key;
    }

    private void ask(Exchange exchange, Executor workers, DocumentKey key, String name, JsonObject body) {
        exchange.hold(exchange.connection().loop().after(answerMillis, () -> exchange.respond(error(new Failure(503,
                "The document did not respond within " + answerMillis + " ms", true, RETRY_MILLIS))))::cancel);
        host.request(key, name, body, workers, new Outcome<>() {
            @Override
            public void succeeded(JsonObject answer) {
                exchange.respond(RestResponse.ok(answer));
            }

            @Override
            public void failed(Failure failure) {
                exchange.respond(error(failure));
            }
        });
    }

    /* Returns an error in the service's format, with the members that mizchi/converge uses. */
    private static RestResponse error(Failure failure) {
        return new RestResponse(failure.code(),
                RestResponse.body(failure.code(), failure.message()).put("error", failure.message()).build().toJson(),
                null,
                (int) Math.ceil(failure.retryAfterMillis() / 1000));
    }
}
