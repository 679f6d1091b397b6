package dev.thalweg.platform;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.platform.internal.Reason;
import org.jspecify.annotations.Nullable;

/**
 * Why a request to a peer, a service or a journal failed.
 *
 * @param code             the HTTP status if there was one, 0 if the peer was not reached
 * @param message          what was attempted and what went wrong, for humans
 * @param retryable        whether the same request may succeed later
 * @param retryAfterMillis the minimum delay before a retry, 0 if the peer did not specify one
 * @param details          what {@link #key} and {@link #field} read, or an empty object. Its members can change with any
 *                         release, and {@link #equals} ignores it
 */
public record Failure(int code, String message, boolean retryable, double retryAfterMillis, JsonObject details) {
    /** Creates a failure without a key. */
    public Failure(int code, String message, boolean retryable, double retryAfterMillis) {
        this(code, message, retryable, retryAfterMillis, JsonObject.EMPTY);
    }

    /** Creates a failure that a retry cannot resolve. */
    public static Failure permanent(int code, String message) {
        return new Failure(code, message, false, 0);
    }

    /** Creates a failure after which a retry may succeed. */
    public static Failure temporary(int code, String message) {
        return new Failure(code, message, true, 0);
    }

    /** Returns the name of the elements' text for the cause, such as {@code reasonStorageFull}, or null. */
    public @Nullable String key() {
        Reason reason = Reason.in(this);
        String key = reason == null ? null : reason.key();
        return key == null && code == 429 ? Reason.quotaIn(message) : key;
    }

    /** Returns the field at which a rule or a link has rejected a restore, or null. */
    public @Nullable String field() {
        Reason reason = Reason.in(this);
        return reason != null && reason.labels().get("field") instanceof JsonString field ? field.value() : null;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Failure that && code == that.code && message.equals(that.message)
                && retryable == that.retryable && retryAfterMillis == that.retryAfterMillis;
    }

    @Override
    public int hashCode() {
        return message.hashCode();
    }
}
