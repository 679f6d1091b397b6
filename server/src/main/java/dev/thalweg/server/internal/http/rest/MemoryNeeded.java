package dev.thalweg.server.internal.http.rest;

/**
 * Thrown when a request needs more memory than was reserved for it. It is repeated when that has been reserved. It has
 * no stack trace, because it is not an error.
 */
public final class MemoryNeeded extends Exception {
    private static final long serialVersionUID = 1L;

    private final long bytes;
    private final boolean bucket;

    MemoryNeeded(long bytes) {
        this(bytes, false);
    }

    /** @param bucket whether the request then waits for the bucket of attachments */
    MemoryNeeded(long bytes, boolean bucket) {
        super(null, null, false, false);
        this.bytes = bytes;
        this.bucket = bucket;
    }

    public boolean usesBucket() {
        return bucket;
    }

    public long bytes() {
        return bytes;
    }
}
