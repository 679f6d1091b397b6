package dev.thalweg.container.internal;

import dev.thalweg.json.JsonString;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.json.RawJson;
import dev.thalweg.protocol.MessageBody;
import dev.thalweg.protocol.MessageType;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.storage.SummaryNode;
import dev.thalweg.storage.SummaryStore;
import java.util.List;

/**
 * The summary that a service writes in the place of a client's, for a document with rules. Equal values can hide different
 * merge state, so no comparison makes the client's own summary safe.
 */
public final class SubstituteSummary {
    private SubstituteSummary() {}

    /**
     * The latest summary of a document.
     *
     * @param outline see {@link ReplicaSummaries#write}
     */
    public record Parent(String commit, int sequenceNumber, SummaryNode.Tree outline) {}

    /**
     * Writes a summary of the state that a proposal refers to, and returns that proposal with the new summary.
     *
     * @param replica loaded from the parent, with the later messages up to the reference of the proposal
     * @throws ProtocolException with the reason if no summary can be written
     */
    public static SequencedMessage write(SequencedMessage proposal, Replica replica, Parent parent,
            SummaryStore objects) throws ProtocolException {
        int reference = proposal.referenceSequenceNumber();
        ReplicaSummaries summaries = replica.summaries();
        String refusal = replica.sequenceNumber() != reference || !summaries.loadedFrom().equals(parent.commit())
                ? "there is a newer one" : summaries.unreadable();
        refusal = refusal == null ? summaries.prepare(parent.sequenceNumber()) : refusal;
        if (refusal != null) {
            throw new ProtocolException(refusal);
        }
        String tree = objects.write(summaries.write(parent.sequenceNumber(), parent.outline()), parent.commit());
        MessageBody.Summarize body = new MessageBody.Summarize(tree, parent.commit(), "Summary @" + reference,
                List.of(parent.commit()));
        return new SequencedMessage(proposal.clientId(), proposal.sequenceNumber(), proposal.minimumSequenceNumber(),
                proposal.clientSequenceNumber(), reference, MessageType.SUMMARIZE,
                RawJson.of(new JsonString(MessageBody.summarizeContents(body).toJson())), null, null, null,
                proposal.timestamp());
    }
}
