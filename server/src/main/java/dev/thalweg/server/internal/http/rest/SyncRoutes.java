package dev.thalweg.server.internal.http.rest;

import static dev.thalweg.server.internal.http.route.Permission.LOCAL_FIRST_READER;
import static dev.thalweg.server.internal.http.route.Permission.LOCAL_FIRST_WRITER;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.internal.Reason;
import dev.thalweg.protocol.TokenClaims;
import dev.thalweg.server.auth.internal.Credential;
import dev.thalweg.server.internal.http.route.Match;
import dev.thalweg.server.internal.http.route.Route;
import dev.thalweg.server.internal.http.route.RouteTable;
import dev.thalweg.server.internal.sync.SyncHost;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.sync.internal.SyncRequests;
import dev.thalweg.sync.internal.SyncRoute;
import java.util.List;
import java.util.concurrent.Executor;

/**
 * The routes of local-first documents; the token determines the document. Responses are asynchronous and block no
 * thread.
 */
public final class SyncRoutes {
    /** A request whose token has the permission of its route. */
    private record Call(DocumentKey key, Exchange exchange, Executor workers) {}

    private static final RouteTable<SyncRoute> TABLE = table();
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

    private static RouteTable<SyncRoute> table() {
        RouteTable<SyncRoute> table = new RouteTable<>(LOCAL_FIRST_READER, LOCAL_FIRST_WRITER);
        for (SyncRoute route : SyncRoute.values()) {
            table = table.add(route.method(), route.path(), route.writes() ? LOCAL_FIRST_WRITER : LOCAL_FIRST_READER,
                    route);
        }
        return table;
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
        Match<SyncRoute> match = TABLE.find(request.method(), request.path());
        if (match == null) {
            return false;
        }
        try {
            TokenClaims claims = access.check(request, match);
            SyncRoute route = match.handler();
            ask(new Call(new DocumentKey(claims.tenantId(), claims.documentId()), exchange, workers), route.request(),
                    SyncRequests.from(Credential.user(claims), route.hasBody() ? request.json() : JsonObject.EMPTY));
        } catch (Refusal e) {
            exchange.respond(error(
                    new Failure(e.status(), String.valueOf(e.getMessage()), false, 0, Reason.details(e.reason()))));
        } catch (ProtocolException e) {
            exchange.respond(error(Failure.permanent(400, String.valueOf(e.getMessage()))));
        }
        return true;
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

    private static RestResponse error(Failure failure) {
        return new RestResponse(failure.code(), SyncRequests.error(failure).toJson(), null,
                (int) Math.ceil(failure.retryAfterMillis() / 1000));
    }
}
