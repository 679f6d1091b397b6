package dev.thalweg.server.session.internal;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.JsonWriter;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.json.RawJson;
import dev.thalweg.protocol.DocumentMessage;
import dev.thalweg.protocol.MessageBody;
import dev.thalweg.protocol.MessageType;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.server.storage.StagedObjects;
import dev.thalweg.storage.GitObject;
import dev.thalweg.storage.GitTree;
import dev.thalweg.storage.ProtocolState;
import dev.thalweg.storage.SummaryStore;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes and checks the summaries of watershed's client. The service cannot read their format, so such a summary
 * never becomes a commit: a message in the log names its tree, and the whole log is kept.
 */
public final class WatershedSummaries {
    /** The member of an accept message's contents that has those of the summarize message. */
    public static final String MEMBER = "summary";

    /* Any writer can send an accept message, but only the service sets its data. */
    private static final RawJson CHECKED = MessageBody.nested(JsonObject.of("checked", JsonValue.of(true)));

    private WatershedSummaries() {}

    /** Returns the tree that a message proposes as watershed does, as both handle and head, or else null. */
    public static @Nullable String proposedTree(DocumentMessage message) {
        RawJson contents = message.contents();
        try {
            return message.type() == MessageType.SUMMARIZE && contents != null
                    && contents.value() instanceof JsonObject summary
                    && summary.get("handle") instanceof JsonString handle && GitObject.isId(handle.value())
                    && handle.equals(summary.get("head")) ? handle.value() : null;
        } catch (ProtocolException e) {
            return null;
        }
    }

    /** Returns the message that stores an accepted proposal in its place. */
    public static SequencedMessage accepted(SequencedMessage proposal) {
        RawJson contents = new RawJson(new JsonWriter().beginObject().name(MEMBER)
                .raw(Objects.requireNonNull(proposal.contents())).endObject().toString());
        return new SequencedMessage(proposal.clientId(), proposal.sequenceNumber(), proposal.minimumSequenceNumber(),
                proposal.clientSequenceNumber(), proposal.referenceSequenceNumber(), MessageType.ACCEPT, contents, null,
                null, CHECKED, proposal.timestamp());
    }

    /** Returns whether a message is a result of {@link #accepted}. */
    public static boolean isAccepted(SequencedMessage message) {
        return CHECKED.equals(message.data());
    }

    /** Returns whether a commit has no content, like the first one of a document that a connection created. Blocks. */
    public static boolean isEmpty(SummaryStore objects, String commit) throws ProtocolException {
        return objects.tree(objects.commit(commit).tree()).entries().stream()
                .allMatch(entry -> ProtocolState.ofService(entry.name()));
    }

    /** Returns why watershed's client could not load a tree, or null if it can. Blocks. */
    public static @Nullable String fault(SummaryStore objects, String tree) {
        try {
            GitTree.Entry header = objects.tree(tree).entry("header");
            if (header == null || header.folder()) {
                return "the tree " + tree + " has no blob named header";
            }
            objects.requireComplete(tree, null);
            return null;
        } catch (ProtocolException e) {
            return String.valueOf(e.getMessage());
        } catch (StagedObjects.ReadFailure e) {
            return "the tree " + tree + " cannot be read";
        }
    }
}
