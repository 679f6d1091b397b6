package dev.thalweg.server.internal.http.history;

import dev.thalweg.history.internal.HistoryException;
import dev.thalweg.history.internal.HistoryReplicas;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.restore.internal.LinkedParts;
import dev.thalweg.restore.internal.Restorer;
import dev.thalweg.server.internal.session.Loads;
import dev.thalweg.server.internal.session.Replicas;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.DocumentStore;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.internal.ServerStore;

/** Lets the simulation run a restore without the thread that {@link Restores} starts for it. */
public final class RestoreRequests {
    private RestoreRequests() {}

    /** Returns what {@link History} passes to {@link Restores}. */
    public static Restorer.Request of(Replicas replicas, DocumentKey key, int point)
            throws StoreException, ProtocolException, HistoryException {
        DocumentStore store = replicas.store();
        StoredHistory source = new StoredHistory(store, key, store.header(key),
                new SummaryChains(ServerStore.of(store)), 0);
        return replicas.loads().<Restorer.Request, HistoryException>run(Loads.Purpose.HISTORY, key, load -> {
            source.readFor(load);
            return new HistoryReplicas<>(source, key.documentId(), Replicas.TYPES, replicas.maxBytes())
                    .restore(JsonObject.of("sequenceNumber", JsonValue.of(point)), LinkedParts.NONE);
        });
    }
}
