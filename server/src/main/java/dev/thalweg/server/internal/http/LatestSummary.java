package dev.thalweg.server.internal.http;

import dev.thalweg.json.ProtocolException;
import dev.thalweg.server.internal.session.WatershedSummaries;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.DocumentStore;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.internal.StagedObjects;
import dev.thalweg.storage.GitObject;
import dev.thalweg.storage.internal.Scribe;
import dev.thalweg.storage.internal.SummaryStore;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The latest summary of a document.
 *
 * @param handle the id of its commit, its name, or the id of the tree that watershed's client has uploaded
 * @param sequenceNumber the last message that it includes
 */
public record LatestSummary(String handle, int sequenceNumber) {
    /* A summary that only has a name is found among so many of the last messages. */
    private static final int RECENT = 1000;
    /* Clients put a handle into a URL, where such a name could lead to an uploaded tree that was not checked. */
    private static final Pattern URL_SYNTAX = Pattern.compile("[\\p{Cntrl}/\\\\?#%]| $");

    /** Returns the latest summary of a document, or null if there was none yet. Blocks. */
    static @Nullable LatestSummary of(DocumentStore store, DocumentKey key) throws ProtocolException, StoreException {
        SummaryStore objects = new SummaryStore(new StagedObjects(store, key));
        Scribe scribe = Scribe.open(objects, key.documentId());
        DocumentStore.Header header = store.header(key);
        if (scribe == null || header == null) {
            return null;
        }
        boolean empty = WatershedSummaries.isEmpty(objects, scribe.latest());
        // The search reads no more messages than watershed's client has to. If the summary is damaged, that reads all.
        List<WatershedSummaries.Accepted> uploaded = empty ? WatershedSummaries.latest(store, key, 1) : List.of();
        if (!uploaded.isEmpty() && WatershedSummaries.fault(objects, uploaded.getFirst().tree()) == null) {
            return new LatestSummary(uploaded.getFirst().tree(), uploaded.getFirst().message().sequenceNumber());
        }
        int last = scribe.summarySequenceNumber();
        LatestSummary latest = last == 0 ? null : new LatestSummary(scribe.latest(), last);
        int after = Math.max(last, header.headSequenceNumber() - RECENT);
        for (LoggedMessage message : store.quorumMessages(key, after, Integer.MAX_VALUE)) {
            NamedSummary named = NamedSummary.of(message);
            if (named != null && !GitObject.isId(named.handle())
                    && !(empty && URL_SYNTAX.matcher(named.handle()).find())) {
                latest = new LatestSummary(named.handle(), message.sequenceNumber());
            }
        }
        return latest;
    }
}
