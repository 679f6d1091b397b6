package dev.thalweg.service.internal.levee;

import static dev.thalweg.server.internal.http.route.Permission.ADMINISTRATOR;
import static dev.thalweg.server.internal.http.route.Permission.ANYONE;
import static dev.thalweg.server.internal.http.route.Permission.TENANT_USER;
import static dev.thalweg.server.internal.http.route.Permission.USER;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.server.http.HttpEndpoint;
import dev.thalweg.server.internal.http.route.DeclaredRoutes;
import dev.thalweg.server.internal.http.route.Match;
import dev.thalweg.server.internal.http.route.Route;
import dev.thalweg.server.internal.http.route.RouteTable;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.service.internal.accounts.AccountException;
import dev.thalweg.service.internal.accounts.Accounts;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * An endpoint with routes of Levee, which checks their permissions with the accounts and rejects callers in Levee's
 * form. Audited routes are recorded by the accounts, which make the changes.
 */
final class LeveeRoutes implements HttpEndpoint, DeclaredRoutes {
    /**
     * A request that has the permission of its route.
     *
     * @param caller what the check has returned: the account of a user, or a document token for a member
     */
    record Call(Request request, Match<?> match, JsonObject caller) {
        String tenant() {
            return match.parameter("tenant");
        }
    }

    /** Responds to a permitted request. */
    interface Handler {
        CompletionStage<Response> respond(Call call) throws ProtocolException;
    }

    /** The same, but it may block. */
    interface Blocking {
        Response respond(Call call) throws AccountException, ProtocolException, SQLException, StoreException;
    }

    /* Levee's clients and tests expect an hour. */
    private static final Duration TOKEN_TIME = Duration.ofHours(1);
    /* Levee's tests reject summary:write here. The service accepts this scope instead. */
    private static final List<String> MEMBER = List.of(Scopes.READ, Scopes.WRITE, "doc:summarize");

    private final RouteTable<Handler> table = new RouteTable<>(ANYONE, USER, TENANT_USER, ADMINISTRATOR);
    private final Accounts accounts;
    private final AccountRequests requests;

    /** @param routes adds the routes */
    LeveeRoutes(Accounts accounts, AccountRequests requests, Consumer<RouteTable<Handler>> routes) {
        this.accounts = accounts;
        this.requests = requests;
        routes.accept(table);
    }

    static Handler later(Blocking handler) {
        return call -> Answers.later(() -> handler.respond(call));
    }

    /** Returns the body of a request, which may be missing. */
    static JsonObject body(Request request) throws ProtocolException {
        return request.body().isEmpty() ? JsonObject.EMPTY : request.json();
    }

    @Override
    public List<Route> routes() {
        return table.routes();
    }

    @Override
    public CompletionStage<Response> respond(Request request) throws ProtocolException {
        Match<Handler> match = table.find(request.method(), request.path());
        if (match == null) {
            return CompletableFuture.completedFuture(Answers.notFound());
        }
        return check(request, match).thenCompose(checked -> {
            try {
                return checked.status() == 200
                        ? match.handler().respond(new Call(request, match, AccountRequests.parsed(checked)))
                        : CompletableFuture.completedFuture(checked);
            } catch (ProtocolException e) {
                return CompletableFuture.failedFuture(e);
            }
        });
    }

    /* Returns the rejection of a request, or a response with status 200. */
    private CompletionStage<Response> check(Request request, Match<?> match) throws ProtocolException {
        return switch (match.permission()) {
            case ANYONE -> CompletableFuture.completedFuture(Response.json(200, JsonObject.EMPTY));
            case USER -> requests.send(request, "GET", List.of("me"), null, UnaryOperator.identity(), Answers::code);
            case TENANT_USER -> Answers.later(() -> token(request, match.parameter("tenant")));
            case ADMINISTRATOR -> Answers.later(() -> {
                accounts.requireAdministrator(request);
                return Response.json(200, JsonObject.EMPTY);
            });
            default -> throw new IllegalStateException("Levee has no permission " + match.permission());
        };
    }

    /* The accounts issue tokens only to members. */
    private Response token(Request request, String tenant) throws ProtocolException, SQLException {
        try {
            Accounts.IssuedToken issued = accounts.token(request, tenant, Answers.text(body(request), "documentId"),
                    TOKEN_TIME, MEMBER);
            return Response.json(200, JsonObject.builder().put("jwt", issued.token())
                    .put("expiresIn", TOKEN_TIME.toSeconds())
                    .put("user", JsonObject.of("id", new JsonString(issued.userId()), "name",
                            new JsonString(issued.userName())))
                    .build());
        } catch (AccountException e) {
            return Answers.text(e.status(), String.valueOf(e.getMessage()));
        }
    }
}
