package dev.thalweg.server.internal.http.rest;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.platform.internal.Reason;
import dev.thalweg.protocol.internal.TokenProblem;
import org.jspecify.annotations.Nullable;

/**
 * A response in JSON, or with the bytes of a blob.
 *
 * @param status for example 200
 * @param body JSON text
 * @param tag identifies content that never changes, for conditional requests, or null
 * @param retry seconds after which the client can retry, or 0
 * @param beginning text that precedes {@code body}, or null
 * @param bytes replace the text, or null
 */
@SuppressWarnings("ArrayRecordComponent")
public record RestResponse(int status, String body, @Nullable String tag, int retry, @Nullable Deflated beginning,
        byte @Nullable [] bytes) {
    public RestResponse(int status, String body, @Nullable String tag, int retry) {
        this(status, body, tag, retry, null, null);
    }

    public RestResponse(int status, String body, @Nullable String tag) {
        this(status, body, tag, 0);
    }

    public static RestResponse ok(String json) {
        return new RestResponse(200, json, null);
    }

    public static RestResponse ok(JsonValue json) {
        return ok(json.toJson());
    }

    static RestResponse binary(byte[] bytes) {
        return new RestResponse(200, "", null, 0, null, bytes);
    }

    static RestResponse created(JsonValue json) {
        return new RestResponse(201, json.toJson(), null);
    }

    /** Returns a response with content that is determined by its id and never changes. */
    static RestResponse immutable(String id, JsonValue json) {
        return new RestResponse(200, json.toJson(), id);
    }

    public static RestResponse error(int status, String message) {
        return error(status, message, null);
    }

    /** For a rejected token, it includes whether the client should use another one. */
    static RestResponse error(int status, String message, @Nullable Reason reason) {
        JsonObject.Builder body = body(status, message);
        if (status == 401) {
            body.put("canRetry", TokenProblem.canRetry(reason == null ? null : reason.key()));
        }
        return new RestResponse(status, labelled(body, reason), null);
    }

    /** Returns the response to a request for which there is no route, also in the form of Levee. */
    public static RestResponse notFound() {
        String text = "Not Found";
        return new RestResponse(404, body(404, text)
                .put("errors", JsonObject.of("detail", JsonValue.of(text))).build().toJson(), null);
    }

    private static JsonObject.Builder body(int status, String message) {
        return JsonObject.builder().put("code", status).put("message", message).put("error",
                LeveeDialect.error(message));
    }

    private static String labelled(JsonObject.Builder body, @Nullable Reason reason) {
        return (reason == null ? body.build() : reason.write(body.build())).toJson();
    }

    /**
     * Returns a temporary error.
     *
     * @param seconds after which the client can retry; Fluid's drivers read it from the body
     */
    public static RestResponse busy(int status, String message, int seconds) {
        return busy(status, message, seconds, null);
    }

    static RestResponse busy(int status, String message, int seconds, @Nullable Reason reason) {
        return new RestResponse(status, labelled(JsonObject.builder().put("code", status).put("message", message)
                .put("retryAfter", seconds), reason), null, seconds);
    }
}
