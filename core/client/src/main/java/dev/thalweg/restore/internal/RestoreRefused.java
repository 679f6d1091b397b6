package dev.thalweg.restore.internal;

import dev.thalweg.container.internal.EditTooLarge;

/** Ends a restore or its preview before anything is sent. */
public final class RestoreRefused extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final int status;

    /** Creates one with the status of the response, and a reason for the user. */
    public RestoreRefused(int status, String reason) {
        super(reason, null, false, false);
        this.status = status;
    }

    /** Returns one for an edit that exceeds the size of a transaction. */
    public static RestoreRefused of(EditTooLarge cause) {
        return new RestoreRefused(413, "The restore does not fit into one edit: " + cause.getMessage());
    }

    /** Returns the status of the response. */
    public int status() {
        return status;
    }
}
