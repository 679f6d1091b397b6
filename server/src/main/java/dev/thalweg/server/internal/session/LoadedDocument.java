package dev.thalweg.server.internal.session;

import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.sequencing.internal.Sequencer;
import dev.thalweg.sequencing.internal.SequencerCheckpoint;
import dev.thalweg.sequencing.internal.SequencerLimits;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.DocumentStore;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.Version;
import dev.thalweg.server.storage.internal.ServerStore;
import dev.thalweg.server.storage.internal.StoredLock;
import dev.thalweg.storage.ProtocolState;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The persisted state of a document.
 *
 * @param sequencer continues after the last persisted message, even if the checkpoint is older
 * @param lastMessage the text of that message, or null when there is none
 * @param tail what follows its latest summary
 * @param created tells it from other documents with its name
 */
record LoadedDocument(Sequencer sequencer, @Nullable String lastMessage, Summaries.Tail tail,
        StoredLock lock, double created) {
    private static final int PAGE = 2000;

    /** Loads a document, or returns null when it does not exist. Blocks. */
    static @Nullable LoadedDocument load(ServerStore store, Summaries summaries, DocumentKey document,
            int maxMessageSize) throws StoreException, ProtocolException {
        DocumentStore.Header header = store.claim(document);
        if (header == null) {
            return null;
        }
        SequencerCheckpoint checkpoint = header.checkpoint() == null
                ? new SequencerCheckpoint(0, 0, 0, List.of())
                : SequencerCheckpoint.read(JsonCasts.object(JsonValue.parse(header.checkpoint()), "checkpoint"));
        Sequencer sequencer = Sequencer.restore(checkpoint, new SequencerLimits(maxMessageSize));
        // The log is authoritative; a checkpoint only avoids reading it from the start.
        List<LoggedMessage> page;
        do {
            page = store.page(document, sequencer.sequenceNumber(), Integer.MAX_VALUE, PAGE, Summaries.PAGE_CHARACTERS);
            if (!page.isEmpty() && page.get(0).sequenceNumber() > sequencer.sequenceNumber() + 1) {
                // An imported document whose first messages had been deleted.
                sequencer = Sequencer.restore(atSummary(store, document), new SequencerLimits(maxMessageSize));
                page = store.page(document, sequencer.sequenceNumber(), Integer.MAX_VALUE, PAGE,
                        Summaries.PAGE_CHARACTERS);
            }
            for (LoggedMessage message : page) {
                if (message.sequenceNumber() != sequencer.sequenceNumber() + 1) {
                    throw gap(document, sequencer);
                }
                sequencer.replay(Summaries.read(message));
            }
        } while (!page.isEmpty());
        if (sequencer.sequenceNumber() < header.headSequenceNumber()) {
            throw gap(document, sequencer);
        }
        List<LoggedMessage> last = store.messages(document, sequencer.sequenceNumber() - 1, Integer.MAX_VALUE, 1);
        return new LoadedDocument(sequencer, last.isEmpty() ? null : last.get(0).json(),
                summaries.tail(document), StoredLock.of(header), header.created());
    }

    private static StoreException gap(DocumentKey document, Sequencer sequencer) {
        return new StoreException("the log of " + document + " has a gap after " + sequencer.sequenceNumber());
    }

    /* The clients in it are disconnected, so their own sequence numbers do not matter. */
    private static SequencerCheckpoint atSummary(ServerStore store, DocumentKey document)
            throws StoreException, ProtocolException {
        Version latest = Version.latest(store, document);
        if (latest == null) {
            throw new StoreException("the document " + document + " has no summary");
        }
        ProtocolState state = latest.state();
        int minimum = state.minimumSequenceNumber();
        List<SequencerCheckpoint.WriterState> writers = new ArrayList<>();
        for (ProtocolState.Member member : state.members()) {
            writers.add(new SequencerCheckpoint.WriterState(member.clientId(), 0, minimum, 0, false,
                    member.client().scopes()));
        }
        return new SequencerCheckpoint(state.sequenceNumber(), minimum, minimum, writers);
    }
}
