package dev.thalweg.server.http.internal.rest;

import static dev.thalweg.server.http.internal.route.Permission.LOCAL_FIRST_READER;
import static dev.thalweg.server.http.internal.route.Permission.LOCAL_FIRST_WRITER;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.protocol.TokenClaims;
import dev.thalweg.server.http.internal.route.Match;
import dev.thalweg.server.http.internal.route.Route;
import dev.thalweg.server.http.internal.route.RouteTable;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.sync.SyncHost;
import dev.thalweg.server.sync.SyncService;
import java.util.List;
import java.util.concurrent.Executor;

/**
 * The routes of local-first documents; the token determines the document. Responses are asynchronous and block no
 * thread.
 */
public final class SyncRoutes {
    /** A request whose token has the permission of its route. */
    private record Call(RestRequest request, DocumentKey key, Exchange exchange, Executor workers) {}

    private interface Handler {
        void answer(SyncRoutes routes, Call call) throws ProtocolException;
    }

    private static final RouteTable<Handler> TABLE = new RouteTable<Handler>(LOCAL_FIRST_READER, LOCAL_FIRST_WRITER)
            .add("GET", "/api/state", LOCAL_FIRST_READER, (routes, call) -> routes.ask(call, "state", JsonObject.EMPTY))
            .add("POST", "/api/pull", LOCAL_FIRST_READER,
                    (routes, call) -> routes.ask(call, "pull", call.request.json()))
            .add("POST", "/api/push", LOCAL_FIRST_WRITER,
                    (routes, call) -> routes.ask(call, "push", call.request.json()));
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

    /** Returns the routes. */
    public static List<Route> routes() {
        return TABLE.routes();
    }

    /** Returns whether there is a route at a path. */
    public static boolean has(List<String> path) {
        return TABLE.has(path);
    }

    /**
     * Responds to a request, immediately or later.
     *
     * @param workers threads that encode responses
     * @return whether there is such a route
     */
    public boolean answer(RestRequest request, Exchange exchange, Executor workers) {
        Match<Handler> match = TABLE.find(request.method(), request.path());
        if (match == null) {
            return false;
        }
        try {
            match.handler().answer(this, new Call(request, key(access.check(request, match)), exchange, workers));
        } catch (Refusal e) {
            exchange.respond(error(Failure.permanent(e.status(), String.valueOf(e.getMessage()))));
        } catch (ProtocolException e) {
            exchange.respond(error(Failure.permanent(400, String.valueOf(e.getMessage()))));
        }
        return true;
    }

    private static DocumentKey key(TokenClaims claims) throws Refusal {
        DocumentKey key = new DocumentKey(claims.tenantId(), claims.documentId());
        try {
            SyncService.stream(key);
        } catch (IllegalArgumentException e) {
            throw new Refusal(400, "The document cannot be stored: " + e.getMessage());
        }
        return key;
    }

    private void ask(Call call, String name, JsonObject body) {
        Exchange exchange = call.exchange;
        exchange.hold(exchange.connection().loop().after(answerMillis, () -> exchange.respond(error(new Failure(503,
                "The document did not respond within " + answerMillis + " ms", true, RETRY_MILLIS))))::cancel);
        host.request(call.key, name, body, call.workers, new Outcome<>() {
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
