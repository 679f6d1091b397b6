package dev.thalweg.history.internal;

import dev.thalweg.platform.Failure;

/** Thrown if a request about the history cannot be answered. It has no stack trace, because the program is correct. */
public final class HistoryException extends Exception {
    private static final long serialVersionUID = 1L;

    private final transient Failure failure;

    /** @param status of the HTTP response */
    public HistoryException(int status, String message) {
        this(Failure.permanent(status, message));
    }

    /** Creates one whose message can have a key. */
    public HistoryException(Failure failure) {
        super(failure.message(), null, false, false);
        this.failure = failure;
    }

    /** Returns the status, the message and its key. */
    public Failure failure() {
        return failure;
    }

    /** Returns the HTTP status. */
    public int status() {
        return failure.code();
    }
}
