package dev.thalweg.server.http.internal.rest;

/**
 * Thrown when a request needs more memory than was reserved for it. It is repeated when that has been reserved. It has
 * no stack trace, because it is not an error.
 */
public final class MemoryNeeded extends Exception {
    private static final long serialVersionUID = 1L;

    private final long bytes;

    MemoryNeeded(long bytes) {
        super(null, null, false, false);
        this.bytes = bytes;
    }

    public long bytes() {
        return bytes;
    }
}
