package dev.thalweg.protocol.internal;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.internal.Reason;
import org.jspecify.annotations.Nullable;

/**
 * The event {@code connect_document_error}: the service rejected a connection.
 *
 * @param code              an HTTP status: 400 invalid request, 401 invalid token, 403 forbidden, 404 no such document,
 *                          429 too many requests
 * @param message           the reason, for humans
 * @param retryAfterSeconds the minimum delay before a retry, 0 if not specified
 * @param key               the name of the elements' text for the reason, or null
 */
public record ConnectError(int code, String message, double retryAfterSeconds, @Nullable String key) {
    /** Creates an error without a key. */
    public ConnectError(int code, String message, double retryAfterSeconds) {
        this(code, message, retryAfterSeconds, null);
    }

    /** Creates an error without a delay. */
    public ConnectError(int code, String message) {
        this(code, message, 0);
    }

    /** Decodes an error. */
    public static ConnectError read(JsonObject object) throws ProtocolException {
        String message = object.optionalString("message");
        return new ConnectError(object.optionalInteger("code", 0, 999, 400), message == null ? "" : message,
                object.has("retryAfter") ? object.number("retryAfter") : 0, object.optionalString("key"));
    }

    /** Returns the message with its key. */
    public Reason reason() {
        return Reason.of(message, key);
    }

    /**
     * Returns the JSON form. It contains the delay twice: unlike in nacks, {@code routerlicious-driver} expects
     * milliseconds here, and closes the container permanently without them.
     */
    public JsonObject toJson() {
        return JsonObject.builder().put("code", code).put("message", message)
                .putIfPresent("retryAfter", retryAfterSeconds > 0 ? JsonValue.of(retryAfterSeconds) : null)
                .putIfPresent("retryAfterMs", retryAfterSeconds > 0 ? JsonValue.of(retryAfterSeconds * 1000) : null)
                .putIfPresent("key", key).build();
    }
}
