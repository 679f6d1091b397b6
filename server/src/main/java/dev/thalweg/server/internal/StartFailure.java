package dev.thalweg.server.internal;

import java.io.IOException;

/** The cause of a failed start that says which settings to correct. */
public final class StartFailure extends IOException {
    private static final long serialVersionUID = 1L;

    /** What could not be used. */
    public enum Kind {
        /** The host and port for clients. */
        ADDRESS,
        /** The address for other nodes, or those nodes. */
        CLUSTER
    }

    private final Kind kind;

    /** Creates an exception with the message of its cause. */
    public StartFailure(Kind kind, Exception cause) {
        super(cause.getMessage(), cause);
        this.kind = kind;
    }

    /** Returns what could not be used. */
    public Kind kind() {
        return kind;
    }
}
