package dev.thalweg.server.http;

import dev.thalweg.json.ProtocolException;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.DocumentStore;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.StagedObjects;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.storage.Scribe;
import dev.thalweg.storage.SummaryStore;
import org.jspecify.annotations.Nullable;

/**
 * The latest summary of a document.
 *
 * @param handle the id of its commit
 * @param sequenceNumber the last message that it includes
 */
public record LatestSummary(String handle, int sequenceNumber) {
    /* A summary that only has a name is found among so many of the last messages. */
    private static final int RECENT = 1000;

    /** Returns the latest summary of a document, or null if there was none yet. Blocks. */
    static @Nullable LatestSummary of(DocumentStore store, DocumentKey key) throws ProtocolException, StoreException {
        Scribe scribe = Scribe.open(new SummaryStore(new StagedObjects(store, key)), key.documentId());
        DocumentStore.Header header = store.header(key);
        if (scribe == null || header == null) {
            return null;
        }
        int last = scribe.summarySequenceNumber();
        LatestSummary latest = last == 0 ? null : new LatestSummary(scribe.latest(), last);
        int after = Math.max(last, header.headSequenceNumber() - RECENT);
        for (LoggedMessage message : store.quorumMessages(key, after, Integer.MAX_VALUE)) {
            NamedSummary named = NamedSummary.of(message);
            latest = named == null ? latest : new LatestSummary(named.handle(), message.sequenceNumber());
        }
        return latest;
    }
}
