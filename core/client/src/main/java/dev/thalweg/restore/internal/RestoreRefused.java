package dev.thalweg.restore.internal;

import dev.thalweg.container.internal.edits.EditTooLarge;
import dev.thalweg.platform.Failure;

/** Ends a restore or its preview before anything is sent. */
public final class RestoreRefused extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient Failure failure;

    /** Creates one with the status of the response, and a reason for the user. */
    public RestoreRefused(int status, String reason) {
        this(Failure.permanent(status, reason));
    }

    /** Creates one whose reason can have a key. */
    public RestoreRefused(Failure failure) {
        super(failure.message(), null, false, false);
        this.failure = failure;
    }

    /** Returns the status, the message and its key. */
    public Failure failure() {
        return failure;
    }

    /** Returns one for an edit that exceeds the size of a transaction. */
    public static RestoreRefused of(EditTooLarge cause) {
        return new RestoreRefused(413, "The restore does not fit into one edit: " + cause.getMessage());
    }

    /** Returns the status of the response. */
    public int status() {
        return failure.code();
    }
}
