package dev.thalweg.container.internal.replica;

import dev.thalweg.driver.DocumentService.StoredSummary;
import java.util.Map;
import java.util.function.Consumer;

/**
 * What a replica is loaded from.
 *
 * @param maxBytes     the {@linkplain ContainerReplica#bytes estimate} that one batch may not exceed, and the limit of {@link ContainerReplica#size}
 * @param capacity     the estimate that the summary may not exceed
 * @param sessionUsers the users of the ID compressor's sessions by session. The replica updates it. Summaries do
 *                     not contain that, so pass the same map to the next replica of the document
 * @param loaded       receives the replica before it applies any message
 */
public record ReplicaSource(String documentId, StoredSummary summary, long maxBytes, long capacity,
        Map<String, String> sessionUsers, Consumer<ContainerReplica> loaded) {
    /** Creates a source for a replica that nobody follows from its summary on. */
    public ReplicaSource(String documentId, StoredSummary summary, long maxBytes, long capacity,
            Map<String, String> sessionUsers) {
        this(documentId, summary, maxBytes, capacity, sessionUsers, replica -> {});
    }

    /** Returns a copy with another value of {@code loaded}. */
    public ReplicaSource whenLoaded(Consumer<ContainerReplica> listener) {
        return new ReplicaSource(documentId, summary, maxBytes, capacity, sessionUsers, listener);
    }

    /** Creates a source whose capacity is {@code maxBytes}. */
    public ReplicaSource(String documentId, StoredSummary summary, long maxBytes, Map<String, String> sessionUsers) {
        this(documentId, summary, maxBytes, maxBytes, sessionUsers);
    }
}
