package dev.thalweg.container.internal;

import java.util.function.Supplier;

/**
 * Measures a {@link Replica}, and keeps its document within {@link Replica.Source#maxBytes}. A measurement takes time in
 * proportion to the structures that have changed since the last one.
 */
public interface ReplicaSize {
    /** Corrects {@link Replica#bytes}, which also counts what later operations have overwritten, and returns it. */
    long measure();

    /** Measures the document, and returns the estimated bytes of what users see in it. */
    long content();

    /** Returns whether so much has been added with a batch that the document must be measured again. */
    boolean mayExceed(Replica.Batch batch);

    /**
     * Measures the document before a batch is applied.
     *
     * @return decides after the batch was applied. It rejects a batch that has made the content larger, if the document
     *         then exceeds the limit
     */
    Supplier<Decision> before(Replica.Batch batch);
}
