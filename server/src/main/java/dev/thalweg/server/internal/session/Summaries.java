package dev.thalweg.server.internal.session;

import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.protocol.MessageBody;
import dev.thalweg.protocol.MessageType;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.server.ServerMonitor;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.internal.ServerStore;
import dev.thalweg.server.storage.internal.StagedObjects;
import dev.thalweg.storage.GitCommit;
import dev.thalweg.storage.internal.Scribe;
import dev.thalweg.storage.internal.SummaryStore;
import java.util.ArrayList;
import java.util.List;

/**
 * Validates uploaded summaries against the log. It holds no state between two summaries, so that a document needs
 * memory only for its connections; for each summary it reads the messages since the previous one that changed the
 * quorum. Blocks.
 */
final class Summaries {
    /**
     * What the log has after the latest summary.
     *
     * @param unanswered     summarize messages without a response, because the process ended before; oldest first
     * @param quorumMessages the number of messages that are neither operations nor noops
     */
    record Tail(List<SequencedMessage> unanswered, int quorumMessages) {}

    private static final int PAGE = 2000;
    static final int PAGE_CHARACTERS = 16 * 1024 * 1024;

    private final ServerStore store;
    private final Loads loads;
    private final ServerMonitor monitor;

    Summaries(ServerStore store, Loads loads, ServerMonitor monitor) {
        this.store = store;
        this.loads = loads;
        this.monitor = monitor;
    }

    /**
     * Validates a summary.
     *
     * @param objects receives the commit
     * @param message the summarize message; all messages before it have been persisted
     */
    SummaryVerdict judge(DocumentKey document, StagedObjects objects, SequencedMessage message, double now) {
        try {
            Scribe scribe = Scribe.open(new SummaryStore(objects), document.documentId());
            if (scribe == null) {
                return refusal(message, "the document has no previous summary");
            }
            var _ = follow(scribe, document, message.sequenceNumber());
            Scribe.Answer answer = scribe.summarize(message, minimumAt(document, message.referenceSequenceNumber()),
                    now);
            String commit = answer.accepted()
                    ? JsonCasts.object(answer.contents(), "summaryAck").string("handle")
                    : null;
            return new SummaryVerdict(answer, commit,
                    commit == null ? null : new SummaryStore(objects).commit(commit).parents().getFirst(),
                    objects.objects());
        } catch (StoreException | ProtocolException | RuntimeException e) {
            monitor.failed(document, "cannot validate a summary of " + document, e);
            return refusal(message, "it could not be validated");
        }
    }

    /**
     * Checks an accepted summary again after its commit was stored: until then, unused objects that it refers to could
     * be deleted.
     *
     * @return the same verdict, or a rejection
     */
    SummaryVerdict confirm(DocumentKey document, SequencedMessage message, SummaryVerdict verdict) {
        try {
            SummaryStore objects = new SummaryStore(new StagedObjects(store, document));
            GitCommit commit = objects.commit(String.valueOf(verdict.commit()));
            objects.requireComplete(commit.tree(), objects.commit(commit.parents().get(0)).tree());
            return verdict;
        } catch (ProtocolException | RuntimeException e) {
            monitor.failed(document, "cannot validate a summary of " + document, e);
            return refusal(message, "a part of it was deleted meanwhile");
        }
    }

    Tail tail(DocumentKey document) throws StoreException, ProtocolException {
        Scribe scribe = Scribe.open(loads.remembered(document), document.documentId());
        if (scribe == null) {
            return new Tail(List.of(), 0);
        }
        int quorumMessages = follow(scribe, document, Integer.MAX_VALUE);
        return new Tail(scribe.unanswered(), quorumMessages);
    }

    /** Returns the rejection to sequence. */
    static SummaryVerdict refusal(SequencedMessage message, String why) {
        return new SummaryVerdict(new Scribe.Answer(MessageType.SUMMARY_NACK, MessageBody.summaryNackContents(
                new MessageBody.SummaryNack("Summary rejected: " + why, message.sequenceNumber()))), null, null,
                List.of());
    }

    /* Returns the number of messages that shape the quorum. */
    private int follow(Scribe scribe, DocumentKey document, int before) throws StoreException, ProtocolException {
        int after = scribe.summarySequenceNumber();
        List<SequencedMessage> messages = new ArrayList<>();
        boolean proposals = scribe.state().proposals().size() > 0;
        for (LoggedMessage logged : store.quorumMessages(document, after, before)) {
            SequencedMessage message = read(logged);
            messages.add(message);
            proposals |= message.type() == MessageType.PROPOSE;
        }
        if (!proposals) {
            for (SequencedMessage message : messages) {
                scribe.sequenced(message);
            }
            return messages.size();
        }
        // A proposal is accepted by the first message whose minimum sequence number has reached it, so all messages
        // must be read.
        List<LoggedMessage> page = store.page(document, after, before, PAGE, PAGE_CHARACTERS);
        while (!page.isEmpty()) {
            for (LoggedMessage logged : page) {
                scribe.sequenced(read(logged));
                after = logged.sequenceNumber();
            }
            page = store.page(document, after, before, PAGE, PAGE_CHARACTERS);
        }
        return messages.size();
    }

    private int minimumAt(DocumentKey document, int sequenceNumber) throws StoreException, ProtocolException {
        List<LoggedMessage> found = store.messages(document, sequenceNumber - 1, sequenceNumber + 1, 1);
        return found.isEmpty() ? 0 : read(found.get(0)).minimumSequenceNumber();
    }

    static SequencedMessage read(LoggedMessage logged) throws ProtocolException {
        return logged.read();
    }
}
