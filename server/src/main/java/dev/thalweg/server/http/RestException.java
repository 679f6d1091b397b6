package dev.thalweg.server.http;

import dev.thalweg.server.http.internal.rest.Refusal;

/**
 * Thrown to respond with an error status. It has no stack trace, because the request is invalid and not this program.
 */
public final class RestException extends Exception {
    private static final long serialVersionUID = 1L;

    private final int status;

    private final int retrySeconds;

    /** Creates an error that no retry can resolve. */
    public RestException(int status, String message) {
        this(status, message, 0);
    }

    RestException(Refusal refusal) {
        this(refusal.status(), String.valueOf(refusal.getMessage()), refusal.retrySeconds());
    }

    private RestException(int status, String message, int retrySeconds) {
        super(message, null, false, false);
        this.status = status;
        this.retrySeconds = retrySeconds;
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
