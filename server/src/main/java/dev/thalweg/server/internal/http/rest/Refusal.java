package dev.thalweg.server.internal.http.rest;

import dev.thalweg.platform.internal.Reason;
import org.jspecify.annotations.Nullable;

/**
 * Thrown to respond with an error status. It has no stack trace, because the request is invalid and not this program.
 */
public final class Refusal extends Exception {
    private static final long serialVersionUID = 1L;

    private final int status;
    private final int retrySeconds;
    private final transient @Nullable Reason reason;

    /** Creates an error that no retry can resolve. */
    public Refusal(int status, String message) {
        this(status, message, 0);
    }

    /** @param retrySeconds after which the client can try again, or 0 */
    public Refusal(int status, String message, int retrySeconds) {
        this(status, message, retrySeconds, null);
    }

    /** Creates one that no retry can resolve, and that has the labels of a reason. */
    public Refusal(int status, Reason reason) {
        this(status, reason.sentence(), 0, reason);
    }

    /** @param reason gives the response its labels, or null */
    public Refusal(int status, String message, int retrySeconds, @Nullable Reason reason) {
        super(message, null, false, false);
        this.status = status;
        this.retrySeconds = retrySeconds;
        this.reason = reason;
    }

    /** Returns the error as a response. */
    public RestResponse response() {
        String message = String.valueOf(getMessage());
        return retrySeconds == 0 ? RestResponse.error(status, message, reason)
                : RestResponse.busy(status, message, retrySeconds, reason);
    }

    /** Returns the reason whose labels the response has, or null. */
    public @Nullable Reason reason() {
        return reason;
    }

    /** Returns the seconds after which the client can try again, or 0. */
    public int retrySeconds() {
        return retrySeconds;
    }

    /** Returns the HTTP status. */
    public int status() {
        return status;
    }
}
