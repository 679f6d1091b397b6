package dev.thalweg.service.internal.levee;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.server.http.HttpEndpoint;
import dev.thalweg.server.http.HttpEndpoint.Request;
import dev.thalweg.server.http.HttpEndpoint.Response;
import dev.thalweg.service.internal.accounts.Accounts;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** Sends requests to the routes of {@link Accounts}, which check them, and converts the responses. */
final class AccountRequests {
    private final HttpEndpoint accounts;

    AccountRequests(HttpEndpoint accounts) {
        this.accounts = accounts;
    }

    /**
     * Sends a request for the sender of another one.
     *
     * @param path below {@link Accounts#PATH}
     * @param convert the body of a successful response
     * @param code of an error, by its status
     */
    CompletionStage<Response> send(Request request, String method, List<String> path, @Nullable JsonObject body,
            Function<JsonObject, JsonObject> convert, IntFunction<String> code) throws ProtocolException {
        return accounts.respond(new Request(method, path, Map.of(), request.headers(),
                body == null ? "" : body.toJson(), request.client())).thenApply(response -> {
                    JsonObject answer = parsed(response);
                    return response.status() < 300 ? Response.json(response.status(), convert.apply(answer))
                            : Answers.error(response.status(), code.apply(response.status()),
                                    Answers.text(answer, "message"));
                });
    }

    /** Returns the body of a response. */
    static JsonObject parsed(Response response) {
        try {
            return JsonValue.parse(response.body()) instanceof JsonObject object ? object : JsonObject.EMPTY;
        } catch (ProtocolException e) {
            throw new IllegalStateException("accounts sent invalid JSON", e);
        }
    }
}
