package dev.thalweg.service.internal.accounts;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.server.http.HttpEndpoint.Request;
import dev.thalweg.server.http.HttpEndpoint.Response;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Creates JSON responses. Errors have the members {@code code} and {@code message}, as everywhere in the service. */
final class Responses {
    private static final System.Logger LOG = SafeLog.of(Responses.class);
    private static final int RETRY_SECONDS = 5;

    private Responses() {}

    /** Handles a request. */
    interface Work<T> {
        T run() throws AccountException, ProtocolException, SQLException;
    }

    static Response ok(JsonObject.Builder body) {
        return Response.json(200, body.build());
    }

    /** Returns an empty object. */
    static Response done() {
        return Response.json(200, JsonObject.EMPTY);
    }

    static <T> Response list(String name, List<T> all, Function<T, JsonObject> json) {
        return Response.json(200, JsonObject.of(name,
                new JsonArray(all.stream().map(json).map(JsonValue.class::cast).toList())));
    }

    /** Returns the error for a request that no route accepts. */
    static AccountException noRoute(Request request) {
        return new AccountException(404, "There is no route " + request.method() + " " + Accounts.PATH + "/"
                + String.join("/", request.path()));
    }

    /** Returns the result, or an error response after an exception. */
    static Response attempt(Work<Response> work) {
        return attemptLater(() -> CompletableFuture.completedFuture(work.run())).toCompletableFuture().join();
    }

    /** Returns the later result, or an error response after an exception. */
    static CompletionStage<Response> attemptLater(Work<CompletionStage<Response>> work) {
        try {
            return work.run();
        } catch (AccountException e) {
            return CompletableFuture.completedFuture(error(e));
        } catch (ProtocolException e) {
            return CompletableFuture.completedFuture(error(new AccountException(400, String.valueOf(e.getMessage()))));
        } catch (SQLException e) {
            return CompletableFuture.completedFuture(error(unavailable(e)));
        }
    }

    /** Logs a failure of the database, and returns the error for the caller. */
    static AccountException unavailable(SQLException cause) {
        LOG.log(System.Logger.Level.ERROR, "The database of accounts failed", cause);
        return new AccountException(503, "Accounts are not available at the moment; try again in " + RETRY_SECONDS
                + " s", RETRY_SECONDS);
    }

    private static Response error(AccountException e) {
        JsonObject.Builder body = JsonObject.builder().put("code", e.status()).put("message",
                String.valueOf(e.getMessage()));
        if (e.retrySeconds() > 0) {
            body.put("retryAfter", e.retrySeconds());
        }
        Response response = Response.json(e.status(), body.build());
        if (e.retrySeconds() > 0) {
            return response.withHeader("retry-after", String.valueOf(e.retrySeconds()));
        }
        return e.status() == 401 ? response.withHeader("www-authenticate", "Bearer") : response;
    }
}
