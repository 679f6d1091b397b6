package dev.thalweg.service.internal.retention;

import dev.thalweg.json.ProtocolException;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.ManagedStore;
import dev.thalweg.server.storage.StoreException;
import java.time.Duration;

/** Lets the simulation run the retention without its thread. */
public final class Cleaning {
    private Cleaning() {}

    /** Deletes the old data of a document. Both times are in milliseconds. */
    public static Deleted once(ManagedStore store, DocumentKey document, long retention, long now)
            throws StoreException {
        try {
            return new DocumentCleaner(store, Duration.ofMillis(retention), new Pause()).clean(document, now);
        } catch (ProtocolException | InterruptedException e) {
            throw new AssertionError(e);
        }
    }
}
