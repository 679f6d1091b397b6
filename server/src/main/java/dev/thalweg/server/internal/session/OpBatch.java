package dev.thalweg.server.internal.session;

import dev.thalweg.history.internal.AnchorMoves;
import dev.thalweg.json.JsonWriter;
import dev.thalweg.jvm.events.DocumentEdited;
import dev.thalweg.protocol.MessageType;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.wire.internal.ServerFrames;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The messages of one round of {@link Ordering}. They are persisted together and then broadcast together.
 */
final class OpBatch {
    /* Longer batches are split into several frames, so that one broadcast does not fill a connection's queue. */
    private static final int MAX_FRAME = 256 * 1024;
    /* The approximate number of characters around the contents of a message. */
    private static final int ENVELOPE = 360;

    private final List<LoggedMessage> messages = new ArrayList<>();
    private final List<SequencedMessage> summaries = new ArrayList<>();
    private final Set<String> editors = new HashSet<>(2);
    private int lastEdit;
    private @Nullable String ref;
    private boolean unedited;
    private int characters;
    private int operations;
    private long started;

    /** Adds a message, which is encoded here once for the log and for all clients. */
    void add(SequencedMessage message) {
        int length = message.contents() == null ? 0 : message.contents().text().length();
        JsonWriter writer = new JsonWriter(new StringBuilder(length + ENVELOPE));
        message.write(writer);
        String json = writer.toString();
        characters += json.length();
        messages.add(LoggedMessage.of(message, json));
        if (message.type() == MessageType.SUMMARIZE) {
            summaries.add(message);
        }
    }

    /** Notes who has made an operation of this batch, and the {@link System#nanoTime} of its arrival. */
    void editedBy(String user, SequencedMessage operation, long received) {
        if (operations++ == 0) {
            started = received;
        }
        if (!AnchorMoves.only(operation)) {
            editors.add(user);
        }
        lastEdit = operation.sequenceNumber();
    }

    /** Describes the operations of clients. */
    DocumentEdited edits(DocumentKey document, double now) {
        return new DocumentEdited(document.tenantId(), document.documentId(), false, editors, lastEdit,
                Instant.ofEpochMilli((long) now));
    }

    /** Notes that a summarize message has its answer already. */
    void answered(SequencedMessage proposal) {
        summaries.remove(proposal);
    }

    /** Sets the commit that becomes the latest summary when this batch is written. */
    void ref(String commit) {
        ref = commit;
        unedited = false;
    }

    /** Notes that this commit has the mark of a summary without edits. */
    void markUnedited() {
        unedited = true;
    }

    boolean hasUneditedSummary() {
        return unedited;
    }

    /** Returns the number of messages that are neither operations nor noops. */
    int quorumMessages() {
        int count = 0;
        for (LoggedMessage message : messages) {
            count += message.shapesQuorum() ? 1 : 0;
        }
        return count;
    }

    boolean isEmpty() {
        return messages.isEmpty();
    }

    /** Returns the number of characters of all messages. */
    int characters() {
        return characters;
    }

    /** Returns the number of operations of clients. */
    int operations() {
        return operations;
    }

    /** Returns {@link System#nanoTime} of the first operation. */
    long started() {
        return started;
    }

    int size() {
        return messages.size();
    }

    List<LoggedMessage> messages() {
        return messages;
    }

    /** Returns the summarize messages of the batch that need an answer. */
    List<SequencedMessage> summaries() {
        return summaries;
    }

    @Nullable
    String ref() {
        return ref;
    }

    /** Returns the text of the last message. */
    String last() {
        return messages.get(messages.size() - 1).json();
    }

    int lastSequenceNumber() {
        return messages.get(messages.size() - 1).sequenceNumber();
    }

    /** Returns the frames to broadcast. */
    List<Frame> frames(String documentId) {
        List<Frame> frames = new ArrayList<>(1);
        List<String> texts = new ArrayList<>(messages.size());
        int length = 0;
        for (LoggedMessage message : messages) {
            if (length > 0 && length + message.json().length() > MAX_FRAME) {
                frames.add(new Frame(ServerFrames.spelledOperations(documentId, texts)));
                texts.clear();
                length = 0;
            }
            texts.add(message.json());
            length += message.json().length();
        }
        frames.add(new Frame(ServerFrames.spelledOperations(documentId, texts)));
        return frames;
    }
}
