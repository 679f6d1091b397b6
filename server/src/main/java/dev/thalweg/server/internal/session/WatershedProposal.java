package dev.thalweg.server.internal.session;

import dev.thalweg.json.ProtocolException;
import dev.thalweg.protocol.Client;
import dev.thalweg.protocol.DocumentMessage;
import dev.thalweg.protocol.MessageType;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.protocol.TokenClaims;
import dev.thalweg.sequencing.internal.Sequencer;
import dev.thalweg.sequencing.internal.Ticket;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.internal.StagedObjects;
import dev.thalweg.storage.internal.SummaryStore;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A summarize message of watershed's client, which has no separate summarizer. It is answered in the round that
 * sequences it.
 *
 * @param tree the id of the uploaded tree
 */
record WatershedProposal(DocumentMessage message, String tree) {
    /** Returns the proposal that a batch consists of, or null if it is none or the token does not permit it. */
    static @Nullable WatershedProposal of(List<DocumentMessage> batch, Client sender, TokenClaims claims) {
        String tree = batch.size() == 1 ? WatershedSummaries.proposedTree(batch.getFirst(), sender) : null;
        return tree != null && claims.allows(Scopes.WRITE) && claims.allows(Scopes.SUMMARY_WRITE)
                ? new WatershedProposal(batch.getFirst(), tree) : null;
    }

    /** Sequences it with all checks of the sequencer, except that only summarizers may summarize. */
    Ticket ticket(Sequencer sequencer, String clientId, double now) {
        Ticket ticket = sequencer.ticket(clientId, new DocumentMessage(message.clientSequenceNumber(),
                message.referenceSequenceNumber(), MessageType.ACCEPT, message.contents(), null, null), now);
        if (!(ticket instanceof Ticket.Sequenced(SequencedMessage numbered))) {
            return ticket;
        }
        return new Ticket.Sequenced(new SequencedMessage(clientId, numbered.sequenceNumber(),
                numbered.minimumSequenceNumber(), numbered.clientSequenceNumber(), numbered.referenceSequenceNumber(),
                MessageType.SUMMARIZE, message.contents(), null, null, null, now));
    }

    /** Adds the sequenced message to a round, with its acknowledgement or a summaryNack. Blocks. */
    void answer(SessionContext context, DocumentKey key, Ordering.Round round, SequencedMessage sequenced) {
        String refusal = refusal(context, key);
        if (refusal == null) {
            round.append(WatershedSummaries.accepted(sequenced));
            round.append(round.sequencer().system(MessageType.CONTROL,
                    WatershedSummaries.acknowledgement(sequenced, tree), sequenced.timestamp()));
        } else {
            round.append(sequenced);
            round.answer(sequenced, Summaries.refusal(sequenced, refusal));
        }
    }

    private @Nullable String refusal(SessionContext context, DocumentKey key) {
        if (context.replicas().summaries().reserved(key)) {
            return "the document has rules, so only the service writes its summaries";
        }
        SummaryStore objects = new SummaryStore(new StagedObjects(context.replicas().store(), key));
        try {
            String latest = objects.objects().ref(key.documentId());
            return latest != null && WatershedSummaries.isEmpty(objects, latest)
                    ? WatershedSummaries.fault(objects, tree)
                    : "the document has Fluid's content, which a summary in another format cannot replace";
        } catch (ProtocolException | StagedObjects.ReadFailure e) {
            context.monitor().failed(key, "cannot validate a summary of " + key, e);
            return "it could not be validated";
        }
    }
}
