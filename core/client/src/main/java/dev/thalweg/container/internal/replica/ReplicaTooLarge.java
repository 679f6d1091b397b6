package dev.thalweg.container.internal.replica;

/** Thrown before data is parsed that would need more memory than is permitted. */
public final class ReplicaTooLarge extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception for an estimate and its limit, both in bytes. */
    public ReplicaTooLarge(long bytes, long limit) {
        super("it needs about " + bytes + " bytes of memory, the limit is " + limit);
    }
}
