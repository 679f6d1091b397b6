package dev.thalweg.server.internal.http.rest;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.server.auth.Access;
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
        return new RestResponse(status, body(status, message).build().toJson(), null);
    }

    /** Returns the response to a request for which there is no route, also in the form of Levee. */
    public static RestResponse notFound() {
        String text = "Not Found";
        return new RestResponse(404, body(404, text)
                .put("errors", JsonObject.of("detail", JsonValue.of(text))).build().toJson(), null);
    }

    /**
     * Returns the members of every error response. For a rejected token they include whether the client should use
     * another one.
     */
    public static JsonObject.Builder body(int status, String message) {
        JsonObject.Builder body = JsonObject.builder().put("code", status).put("message", message).put("error",
                LeveeDialect.error(message));
        return status == 401 ? body.put("canRetry", new Access.Denied(status, message).canRetry()) : body;
    }

    /**
     * Returns a temporary error.
     *
     * @param seconds after which the client can retry; Fluid's drivers read it from the body
     */
    public static RestResponse busy(int status, String message, int seconds) {
        return new RestResponse(status, JsonObject.builder().put("code", status).put("message", message)
                .put("retryAfter", seconds).build().toJson(), null, seconds);
    }
}
