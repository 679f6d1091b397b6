package dev.thalweg.server.internal.http.history;

import dev.thalweg.container.internal.replica.ContainerReplica;
import dev.thalweg.history.internal.HistoryException;
import dev.thalweg.history.internal.HistoryReplicas;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.server.internal.session.Loads;
import dev.thalweg.server.internal.session.Replicas;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.DocumentStore;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.internal.ServerStore;

/** Loads earlier states of documents for the service itself, and so without the limits of a token. Thread-safe. */
public final class PastReplicas {
    private final Replicas replicas;

    /** Creates one for the documents of a service. */
    public PastReplicas(Replicas replicas) {
        this.replicas = replicas;
    }

    /**
     * Loads the state at a point. Blocks.
     *
     * @throws HistoryException with 400 if the store does not have the point yet, and with 410 if it has been deleted
     */
    public ContainerReplica at(DocumentKey key, int point) throws StoreException, ProtocolException, HistoryException {
        ServerStore store = replicas.store();
        DocumentStore.Header header = store.header(key);
        if (header == null) {
            throw new HistoryException(404, "No such document: " + key.documentId());
        }
        StoredHistory source = new StoredHistory(store, key, header, new SummaryChains(store), 0);
        return replicas.loads().<ContainerReplica, HistoryException>run(Loads.Purpose.HISTORY, key, load -> {
            source.readFor(load);
            return new HistoryReplicas<>(source, key.documentId(), Replicas.TYPES, replicas.maxBytes())
                    .replicaAt(point);
        });
    }
}
