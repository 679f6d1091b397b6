package dev.thalweg.service.internal.levee;

import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.server.http.HttpEndpoint.Response;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.service.internal.accounts.AccountException;
import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Responses in the form of Levee. */
final class Answers {
    private static final System.Logger LOG = SafeLog.of(Answers.class);
    /* Storage and login providers must not occupy the threads of other requests. */
    private static final ExecutorService THREADS = Executors.newVirtualThreadPerTaskExecutor();

    private Answers() {}

    /** Handles a request. */
    interface Work {
        Response run() throws AccountException, ProtocolException, SQLException, StoreException;
    }

    /** Returns the later result of work that may block, or an error response after an exception. */
    static CompletionStage<Response> later(Work work) {
        return CompletableFuture.supplyAsync(() -> {
            try {
                return work.run();
            } catch (AccountException e) {
                return error(e.status(), code(e.status()), String.valueOf(e.getMessage()));
            } catch (ProtocolException e) {
                return error(400, code(400), String.valueOf(e.getMessage()));
            } catch (SQLException | StoreException e) {
                LOG.log(System.Logger.Level.ERROR, "An administrative request failed", e);
                return error(503, "storage_error", "The stored data cannot be accessed; try again later");
            }
        }, THREADS);
    }

    /** Returns the code of an error that has no other. */
    static String code(int status) {
        return switch (status) {
            case 401 -> "unauthorized";
            case 403 -> "forbidden";
            case 404 -> "not_found";
            case 409 -> "tenant_exists";
            default -> "invalid_request";
        };
    }

    static Response error(int status, String code, String message) {
        return Response.json(status, JsonObject.of("error",
                JsonObject.of("code", new JsonString(code), "message", new JsonString(message))));
    }

    /** Returns an error of the routes that the driver uses, which is a text. */
    static Response text(int status, String message) {
        return Response.json(status, JsonObject.of("error", new JsonString(message)));
    }

    /** Returns the response to a request for which there is no route. */
    static Response notFound() {
        return Response.json(404, JsonObject.of("errors", JsonObject.of("detail", new JsonString("Not Found"))));
    }

    /** Returns a text of an object, or an empty one. */
    static String text(JsonObject object, String name) {
        return object.get(name) instanceof JsonString text ? text.value() : "";
    }

    /** Returns a member of an object, or null as JSON. */
    static JsonValue member(JsonObject object, String name) {
        JsonValue value = object.get(name);
        return value == null ? JsonNull.NULL : value;
    }
}
