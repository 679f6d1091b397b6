package dev.thalweg.service.internal.accounts;

/**
 * Thrown to respond with an error status. It has no stack trace, because the request is invalid and not this program.
 */
public final class AccountException extends Exception {
    private static final long serialVersionUID = 1L;

    private final int status;
    private final long retrySeconds;

    /** @param status of the HTTP response */
    public AccountException(int status, String message) {
        this(status, message, 0);
    }

    /**
     * @param status of the response
     * @param retrySeconds after which the same request can succeed, or 0
     */
    public AccountException(int status, String message, long retrySeconds) {
        super(message, null, false, false);
        this.status = status;
        this.retrySeconds = retrySeconds;
    }

    /** Returns the status of the HTTP response. */
    public int status() {
        return status;
    }

    long retrySeconds() {
        return retrySeconds;
    }
}
