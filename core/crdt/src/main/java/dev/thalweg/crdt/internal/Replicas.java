package dev.thalweg.crdt.internal;

import dev.thalweg.json.ProtocolException;

/** Validates replica ids. */
public final class Replicas {
    /** The maximum length in UTF-16 code units. A UUID has 36. */
    static final int MAX_LENGTH = 256;

    private Replicas() {}

    /**
     * Requires a valid id from the application.
     *
     * @throws IllegalArgumentException if it is not valid
     */
    public static String require(String replica) {
        if (replica.isEmpty() || replica.length() > MAX_LENGTH) {
            throw new IllegalArgumentException(
                    "a replica id must have 1 to " + MAX_LENGTH + " characters, this one has " + replica.length());
        }
        return replica;
    }

    /**
     * Requires a valid id in decoded data.
     *
     * @throws ProtocolException if it is not valid
     */
    public static String read(String replica, String what) throws ProtocolException {
        if (replica.isEmpty() || replica.length() > MAX_LENGTH) {
            throw new ProtocolException(
                    what + ": a replica id must have 1 to " + MAX_LENGTH + " characters, this one has "
                            + replica.length());
        }
        return replica;
    }
}
