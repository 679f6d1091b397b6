package dev.thalweg.server.internal.session;

import dev.thalweg.container.internal.format.GarbageState;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.server.internal.session.DocumentTask.OpenDocument;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.Version;
import dev.thalweg.server.storage.internal.ServerStore;
import dev.thalweg.server.storage.internal.StoredLock;
import dev.thalweg.storage.GitBlob;
import dev.thalweg.storage.GitObject;
import dev.thalweg.storage.GitTree;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Whether and when a service removes the structures and attachments that nothing refers to. That is a part of the
 * summary that it writes when the last client has left a document. Thread-safe.
 */
public final class CollectionControl {
    private static final System.Logger LOG = SafeLog.of(CollectionControl.class);

    private final ServerStore store;
    /* Zero while nothing is removed. */
    private volatile long afterMillis;

    CollectionControl(ServerStore store) {
        this.store = store;
    }

    /** Starts to remove what nothing has referred to for a time, which is positive. */
    public void start(long millis) {
        afterMillis = millis;
    }

    /** Returns whether anything is removed from a document. One that is locked stays as it is. Blocks. */
    public boolean appliesTo(DocumentKey document) throws StoreException, ProtocolException {
        return afterMillis > 0 && !StoredLock.of(store.header(document)).locked();
    }

    /**
     * Returns whether the latest summary of a document has not been searched, or has garbage whose time is over. Blocks.
     *
     * @param now milliseconds since 1970
     */
    public boolean due(DocumentKey document, Version latest, double now) throws StoreException {
        GitObject root = store.object(document, latest.commit().tree());
        GitObject state = child(document, child(document, root, GarbageState.FOLDER), GarbageState.BLOB);
        return GarbageState.read(state instanceof GitBlob blob ? blob.leaf().text() : null, latest.sequenceNumber())
                .due(now, (double) afterMillis);
    }

    private @Nullable GitObject child(DocumentKey document, @Nullable GitObject parent, String name)
            throws StoreException {
        GitTree.Entry entry = parent instanceof GitTree tree ? tree.entry(name) : null;
        return entry == null ? null : store.object(document, entry.id());
    }

    /**
     * Removes the structures and attachments whose time is over, and writes a summary. Nothing is sequenced in between, so no edit can use
     * one of them before the next replica knows of the removal, too.
     *
     * @param document has a replica that can be summarized
     */
    public SummaryResult collect(OpenDocument document, double now) throws StoreException, ProtocolException {
        int removed = Objects.requireNonNull(document.replica()).collect(now, (double) afterMillis);
        SummaryResult result = document.summarize();
        if (!(result instanceof SummaryResult.Written)) {
            document.discardReplica();
        } else if (removed > 0) {
            LOG.log(System.Logger.Level.INFO, "Removed structures and attachments of {0} that nothing referred to: {1}",
                    document.key(), removed);
        }
        return result;
    }
}
