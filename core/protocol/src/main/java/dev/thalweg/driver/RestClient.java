package dev.thalweg.driver;

import dev.thalweg.bytes.Base64;
import dev.thalweg.bytes.Utf8;
import dev.thalweg.driver.internal.Tokens;
import dev.thalweg.json.JsonLimits;
import dev.thalweg.json.JsonReader;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Http;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.internal.BinaryHttp;
import dev.thalweg.platform.internal.RetryPolicy;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Sends authenticated requests to a service. A request that is rejected with 401 or 403 is repeated once with a new
 * token. Any other error status becomes a {@link Failure} that states whether and when to retry.
 */
final class RestClient {
    /** How a request contains the token. */
    enum Authorization {
        /** For the ordering service: the token replaces the credentials. */
        ORDERER,
        /** For the storage: the token is the password of the tenant. */
        STORAGE,
        /** For the accounts of Thalweg's service. */
        ACCOUNTS
    }

    /** Decodes a response body. */
    @FunctionalInterface
    interface Reader<T extends @Nullable Object> {
        T read(JsonReader body) throws ProtocolException;
    }

    private final Http http;
    private final String tenant;
    private final Tokens tokens;

    RestClient(Http http, String tenant, Tokens tokens) {
        this.http = http;
        this.tenant = tenant;
        this.tokens = tokens;
    }

    <T extends @Nullable Object> void get(Authorization authorization, String url, Reader<T> reader,
            Outcome<T> outcome) {
        send(authorization, "GET", url, null, reader, outcome);
    }

    <T extends @Nullable Object> void post(Authorization authorization, String url, JsonValue body, Reader<T> reader,
            Outcome<T> outcome) {
        send(authorization, "POST", url, body.toJson(), reader, outcome);
    }

    <T extends @Nullable Object> void send(Authorization authorization, String method, String url,
            @Nullable String body,
            Reader<T> reader, Outcome<T> outcome) {
        authorized((token, response) -> http.send(
                new Http.Request(method, url, headers(authorization, token, body != null), body), response),
                Http.Response::status,
                Outcome.<Http.Response>then(outcome, response -> answered(method, url, response, reader, outcome)));
    }

    /** Returns whether {@link #transfer} can be used. */
    boolean transfersBytes() {
        return http instanceof BinaryHttp;
    }

    /** Posts bytes to the storage, or for null requests bytes, which other services send as JSON. */
    void transfer(String url, byte @Nullable [] body, Outcome<BinaryHttp.Received> outcome) {
        authorized((token, response) -> {
            Map<String, String> headers = headers(Authorization.STORAGE, token, false);
            if (body == null) {
                headers.put("Accept", BinaryHttp.TYPE + ", application/json");
            } else {
                headers.put("Content-Type", BinaryHttp.TYPE);
            }
            ((BinaryHttp) http).transfer(new Http.Request(body == null ? "GET" : "POST", url, headers, null), body,
                    response);
        }, received -> received.response().status(), outcome);
    }

    private <R> void authorized(BiConsumer<String, Outcome<R>> attempt, ToIntFunction<R> status, Outcome<R> outcome) {
        tokens.get(Outcome.then(outcome, token -> attempt.accept(token, Outcome.then(outcome, response -> {
            int code = status.applyAsInt(response);
            if (code == 401 || code == 403) {
                tokens.getInsteadOf(token, Outcome.then(outcome, another -> attempt.accept(another, outcome)));
            } else {
                outcome.succeeded(response);
            }
        }))));
    }

    private Map<String, String> headers(Authorization authorization, String token, boolean withBody) {
        Map<String, String> headers = new LinkedHashMap<>();
        headers.put("Authorization",
                (authorization == Authorization.ACCOUNTS ? "Bearer " : "Basic ") + switch (authorization) {
                    case ORDERER, ACCOUNTS -> token;
                    case STORAGE -> Base64.encode(Utf8.encode(tenant + ":" + token));
                });
        if (withBody) {
            headers.put("Content-Type", "application/json");
        }
        return headers;
    }

    /** Decodes a response in JSON, or fails with its error. */
    static <T extends @Nullable Object> void answered(String method, String url, Http.Response response,
            Reader<T> reader,
            Outcome<T> outcome) {
        if (!response.ok()) {
            outcome.failed(RetryPolicy.of(method + " " + url, response));
            return;
        }
        T value;
        try {
            JsonReader body = reader(response);
            value = reader.read(body);
            body.end();
        } catch (ProtocolException e) {
            // A response that is not JSON comes from a proxy or is incomplete.
            outcome.failed(new Failure(response.status(),
                    method + " " + url + " gave a response that cannot be read: " + e.getMessage(), !isJson(response),
                    0));
            return;
        }
        outcome.succeeded(value);
    }

    private static boolean isJson(Http.Response response) {
        try {
            JsonReader body = reader(response);
            body.skip();
            body.end();
            return true;
        } catch (ProtocolException e) {
            return false;
        }
    }

    /* No length limit: the text is already in memory. */
    private static JsonReader reader(Http.Response response) throws ProtocolException {
        return new JsonReader(response.body(), new JsonLimits(JsonLimits.DEFAULT.maxDepth(), Integer.MAX_VALUE));
    }
}
