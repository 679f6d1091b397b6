package dev.thalweg.server.internal.http.rest;

/**
 * Thrown to respond with an error status. It has no stack trace, because the request is invalid and not this program.
 */
public final class Refusal extends Exception {
    private static final long serialVersionUID = 1L;

    private final int status;
    private final int retrySeconds;

    /** Creates an error that no retry can resolve. */
    public Refusal(int status, String message) {
        this(status, message, 0);
    }

    /** @param retrySeconds after which the client can try again, or 0 */
    public Refusal(int status, String message, int retrySeconds) {
        super(message, null, false, false);
        this.status = status;
        this.retrySeconds = retrySeconds;
    }

    /** Returns the error as a response. */
    public RestResponse response() {
        String message = String.valueOf(getMessage());
        return retrySeconds == 0 ? RestResponse.error(status, message)
                : RestResponse.busy(status, message, retrySeconds);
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
