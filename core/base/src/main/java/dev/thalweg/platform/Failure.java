package dev.thalweg.platform;

/**
 * Why a request to a peer, a service or a journal failed.
 *
 * @param code             the HTTP status if there was one, 0 if the peer was not reached
 * @param message          what was attempted and what went wrong, for humans
 * @param retryable        whether the same request may succeed later
 * @param retryAfterMillis the minimum delay before a retry, 0 if the peer did not specify one
 */
public record Failure(int code, String message, boolean retryable, double retryAfterMillis) {
    /** Creates a failure that a retry cannot resolve. */
    public static Failure permanent(int code, String message) {
        return new Failure(code, message, false, 0);
    }

    /** Creates a failure after which a retry may succeed. */
    public static Failure temporary(int code, String message) {
        return new Failure(code, message, true, 0);
    }
}
