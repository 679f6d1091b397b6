package dev.thalweg.container.internal.replica;

import dev.thalweg.bytes.Utf8;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.json.RawJson;
import dev.thalweg.protocol.MessageBody;
import dev.thalweg.protocol.MessageType;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.storage.GitCommit;
import dev.thalweg.storage.GitTree;
import dev.thalweg.storage.SummaryNode;
import dev.thalweg.storage.internal.SummaryStore;
import java.util.ArrayList;
import java.util.List;

/**
 * The summary that a service writes in the place of a client's, for a document with rules. Equal values can hide different
 * merge state, so no comparison makes the client's own summary safe. For a document with limited tokens, the service
 * only adds what clients do not know.
 */
public final class SubstituteSummary {
    /** The name of the blob with the {@linkplain ContainerReplica#keepPlaces last places}. */
    public static final String PLACES = "places";

    private static final String GC = "gc";

    private SubstituteSummary() {}

    /**
     * The latest summary of a document.
     *
     * @param outline see {@link ContainerSummaries#write}
     */
    public record Parent(String commit, int sequenceNumber, SummaryNode.Tree outline) {}

    /**
     * Writes a summary of the state that a proposal refers to, and returns that proposal with the new summary.
     *
     * @param replica loaded from the parent, with the later messages up to the reference of the proposal
     * @throws ProtocolException with the reason if no summary can be written
     */
    public static SequencedMessage write(SequencedMessage proposal, ContainerReplica replica, Parent parent,
            SummaryStore objects) throws ProtocolException {
        int reference = proposal.referenceSequenceNumber();
        ContainerSummaries summaries = replica.summaries();
        String refusal = replica.sequenceNumber() != reference || !summaries.loadedFrom().equals(parent.commit())
                ? "there is a newer one" : summaries.unreadable();
        refusal = refusal == null ? summaries.prepare(parent.sequenceNumber()) : refusal;
        if (refusal != null) {
            throw new ProtocolException(refusal);
        }
        String tree = objects.write(summaries.write(parent.sequenceNumber(), parent.outline()), parent.commit());
        return with(proposal, new MessageBody.Summarize(tree, parent.commit(), "Summary @" + reference,
                List.of(parent.commit())));
    }

    /**
     * Returns a proposal whose summary also has the last places, or the same one if the replica keeps none.
     *
     * @param replica with the messages up to the reference of the proposal
     * @throws ProtocolException if the proposal or its summary is invalid
     */
    public static SequencedMessage withPlaces(SequencedMessage proposal, ContainerReplica replica, SummaryStore objects)
            throws ProtocolException {
        String places = replica.summaries().places();
        if (places == null || replica.sequenceNumber() != proposal.referenceSequenceNumber()
                || !(proposal.body() instanceof MessageBody.Summarize body)) {
            return proposal;
        }
        GitTree root = objects
                .tree(objects.objects().get(body.handle()) instanceof GitCommit commit ? commit.tree() : body.handle());
        GitTree.Entry old = root.entry(GC);
        String folder = with(old == null || !old.folder() ? List.of() : objects.tree(old.id()).entries(),
                new GitTree.Entry(PLACES, false, objects.putBlob(Utf8.encode(places)).id()), objects);
        String tree = with(root.entries(), new GitTree.Entry(GC, true, folder), objects);
        return with(proposal, new MessageBody.Summarize(tree, body.head(), body.message(), body.parents()));
    }

    private static String with(List<GitTree.Entry> entries, GitTree.Entry entry, SummaryStore objects)
            throws ProtocolException {
        List<GitTree.Entry> all = new ArrayList<>(entries);
        all.removeIf(old -> old.name().equals(entry.name()));
        all.add(entry);
        return objects.putTree(all).id();
    }

    private static SequencedMessage with(SequencedMessage proposal, MessageBody.Summarize body) {
        return new SequencedMessage(proposal.clientId(), proposal.sequenceNumber(), proposal.minimumSequenceNumber(),
                proposal.clientSequenceNumber(), proposal.referenceSequenceNumber(), MessageType.SUMMARIZE,
                RawJson.of(new JsonString(MessageBody.summarizeContents(body).toJson())), null, null, null,
                proposal.timestamp());
    }
}
