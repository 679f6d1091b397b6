package dev.thalweg.server.internal.session;

import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.JsonWriter;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.json.RawJson;
import dev.thalweg.protocol.Client;
import dev.thalweg.protocol.DocumentMessage;
import dev.thalweg.protocol.MessageBody;
import dev.thalweg.protocol.MessageType;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.DocumentStore;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.internal.StagedObjects;
import dev.thalweg.storage.GitObject;
import dev.thalweg.storage.GitTree;
import dev.thalweg.storage.ProtocolState;
import dev.thalweg.storage.internal.SummaryStore;
import java.util.ArrayList;
import java.util.List;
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
    private static final String MARK = "\"type\":\"" + MessageType.ACCEPT.wireName() + "\"";
    private static final JsonValue ACK = JsonValue.of(MessageType.SUMMARY_ACK.wireName());
    /* The log is searched backwards in steps of so many messages. */
    private static final int STEP = 1000;

    /**
     * A summary that the log has.
     *
     * @param tree the id of the uploaded tree
     * @param proposal the contents of the summarize message
     * @param message the one that stores it
     */
    public record Accepted(String tree, JsonObject proposal, SequencedMessage message) {}

    private WatershedSummaries() {}

    /**
     * Returns the tree that a message proposes as watershed does, or else null. Its older clients repeat the tree as the
     * head. Newer ones name the previous summary there, as Fluid's summarizers do, from which only their role tells them apart.
     */
    public static @Nullable String proposedTree(DocumentMessage message, Client sender) {
        RawJson contents = message.contents();
        try {
            return message.type() == MessageType.SUMMARIZE && contents != null
                    && contents.value() instanceof JsonObject summary
                    && summary.get("handle") instanceof JsonString handle && GitObject.isId(handle.value())
                    && (handle.equals(summary.get("head")) || !sender.summarizer()) ? handle.value() : null;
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

    /**
     * Returns the contents of the control message that follows an accepted proposal. It reserves a sequence number for the
     * summaryAck that watershed waits for. The log cannot have one, because its other readers would look for a commit.
     */
    public static JsonObject acknowledgement(SequencedMessage proposal, String tree) {
        return JsonObject.of("type", ACK, "contents",
                MessageBody.summaryAckContents(new MessageBody.SummaryAck(tree, proposal.sequenceNumber())));
    }

    /** Returns the summarize or summaryAck of watershed's client that a message of the log stands for, or else null. */
    public static @Nullable RawJson forClient(SequencedMessage message) throws ProtocolException {
        Accepted summary = of(message);
        if (summary != null) {
            return retyped(message, message.clientId(), MessageType.SUMMARIZE, summary.proposal());
        }
        RawJson contents = message.contents();
        JsonValue ack = message.type() == MessageType.CONTROL && contents != null
                && contents.value() instanceof JsonObject control
                && ACK.equals(control.get("type")) ? control.get("contents") : null;
        return ack == null ? null : retyped(message, null, MessageType.SUMMARY_ACK, ack);
    }

    /** Returns a message with the same numbers, but another sender, type and contents. */
    public static RawJson retyped(SequencedMessage message, @Nullable String sender, MessageType type,
            JsonValue contents) {
        JsonWriter writer = new JsonWriter();
        new SequencedMessage(sender, message.sequenceNumber(), message.minimumSequenceNumber(),
                sender == null ? -1 : message.clientSequenceNumber(), message.referenceSequenceNumber(), type,
                RawJson.of(contents), message.metadata(), null, null, message.timestamp()).write(writer);
        return new RawJson(writer.toString());
    }

    /** Returns the summary that a message stores, or null. */
    public static @Nullable Accepted of(SequencedMessage message) throws ProtocolException {
        RawJson contents = message.contents();
        if (!isAccepted(message) || contents == null) {
            return null;
        }
        JsonObject proposal = JsonCasts.object(contents.value(), "accept").object(MEMBER);
        return new Accepted(proposal.string("handle"), proposal, message);
    }

    /** Returns up to {@code count} summaries of a document, the latest first. Blocks. */
    public static List<Accepted> latest(DocumentStore store, DocumentKey key, int count)
            throws ProtocolException, StoreException {
        DocumentStore.Header header = store.header(key);
        List<Accepted> found = new ArrayList<>();
        for (int end = header == null ? 0 : header.headSequenceNumber(); end > 0; end -= STEP) {
            for (LoggedMessage logged : store.quorumMessages(key, Math.max(0, end - STEP), end + 1).reversed()) {
                Accepted summary = logged.json().contains(MARK) ? of(logged.read()) : null;
                if (summary != null && found.add(summary) && found.size() == count) {
                    return found;
                }
            }
        }
        return found;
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
