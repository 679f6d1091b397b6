package dev.thalweg.sequencing.internal;

import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.json.RawJson;
import dev.thalweg.protocol.Client;
import dev.thalweg.protocol.ConnectionMode;
import dev.thalweg.protocol.DocumentMessage;
import dev.thalweg.protocol.MessageBody;
import dev.thalweg.protocol.MessageType;
import dev.thalweg.protocol.Nack;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.sequencing.internal.SequencerCheckpoint.WriterState;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Assigns sequence numbers to the messages of one document and thus puts them into a total order. Invalid messages get
 * a {@link Nack} with the reason. The rules are those of Fluid's ordering service, in some cases stricter, which is
 * documented where it applies. Not thread-safe.
 */
/*
 * These invariants hold between any two calls:
 *
 *   0 <= announced <= minimum <= every writer's reference <= sequence number.
 *
 * Each rule preserves them:
 * - A joining writer gets the minimum as its reference. It may then submit edits that it made before it read anything
 *   newer, and a join never raises the minimum above what others have processed.
 * - A message is accepted only if its reference is between the minimum and the last sequence number. So the lowest
 *   reference, which is the minimum, never decreases.
 * - Without writers, the minimum is the sequence number: nobody can refer to anything older.
 *
 * A rejected message does not use up its client sequence number. Messages that the sender already sent after it are
 * then a gap and rejected, too, so no batch is accepted with a message missing. A client whose reference is below the
 * minimum must reconnect; until then everything it sends is rejected.
 *
 * Each call returns all messages that it numbered. No numbered message is ever held back.
 *
 * Fluid's small service accepts a reference above the last sequence number. That could raise the minimum above the last
 * number, which clients treat as corruption. A rejected client continues to hold back the minimum until it leaves or is
 * idle for too long, because the minimum could otherwise pass messages that are still to be acknowledged.
 */
public final class Sequencer {
    /** Sequence numbers above this are reserved for joins, leaves and messages of the service. */
    private static final int LAST_FOR_CLIENTS = Integer.MAX_VALUE - 1_000_000;
    private static final int PAUSE_MILLIS = 1000;

    private final SequencerLimits limits;
    private final Map<String, Writer> writers = new LinkedHashMap<>();
    private final References references = new References();
    private final BatchIds batches = new BatchIds();
    private int sequenceNumber;
    private int announced;
    /* The last operation or proposal. Clients confirm only these with a noop. */
    private int lastEdit;
    private double lastEditTime;

    /** Creates a sequencer for a new document. */
    public Sequencer(SequencerLimits limits) {
        this.limits = limits;
    }

    /**
     * Creates a sequencer from a checkpoint. Messages that were sequenced after the checkpoint must be
     * {@linkplain #replay replayed} before any other call.
     */
    public static Sequencer restore(SequencerCheckpoint checkpoint, SequencerLimits limits) {
        Sequencer sequencer = new Sequencer(limits);
        sequencer.sequenceNumber = checkpoint.sequenceNumber();
        sequencer.announced = checkpoint.announced();
        sequencer.lastEdit = checkpoint.sequenceNumber();
        for (WriterState state : checkpoint.writers()) {
            Writer writer = new Writer(state.clientId(), state.scopes(), state.clientSequenceNumber(),
                    state.referenceSequenceNumber(), state.heard());
            writer.refused = state.refused();
            sequencer.add(writer);
        }
        return sequencer;
    }

    /** Returns the current state. */
    public SequencerCheckpoint checkpoint() {
        List<WriterState> states = new ArrayList<>(writers.size());
        for (Writer writer : writers.values()) {
            states.add(new WriterState(writer.clientId, writer.clientSequenceNumber, writer.referenceSequenceNumber,
                    writer.lastActive, writer.refused, writer.scopes));
        }
        return new SequencerCheckpoint(sequenceNumber, minimumSequenceNumber(), announced, states);
    }

    /** Returns the last assigned sequence number, 0 if there is none. */
    public int sequenceNumber() {
        return sequenceNumber;
    }

    /**
     * Returns the minimum sequence number: the lowest reference of all writers, or the last sequence number if there
     * are no writers.
     */
    public int minimumSequenceNumber() {
        return references.isEmpty() ? sequenceNumber : references.lowest();
    }

    /** Returns the clients in the quorum, in the order of joining. */
    public List<String> clients() {
        return List.copyOf(writers.keySet());
    }

    /** Returns whether a client is in the quorum. */
    public boolean knows(String clientId) {
        return writers.containsKey(clientId);
    }

    /**
     * Adds a client to the quorum.
     *
     * @param clientId a new id
     * @param client   a client in write mode with the scopes of its token; readers are not sequenced
     * @param now      milliseconds since 1970
     * @return the join message
     * @throws IllegalArgumentException if the client is a reader or already in the quorum
     */
    public SequencedMessage join(String clientId, Client client, double now) {
        if (client.mode() != ConnectionMode.WRITE) {
            throw new IllegalArgumentException("client " + clientId + " reads only and is not sequenced");
        }
        if (writers.containsKey(clientId)) {
            throw new IllegalArgumentException("client " + clientId + " has joined already");
        }
        add(Writer.joined(clientId, client, minimumSequenceNumber(), now));
        return service(MessageType.JOIN, null, MessageBody.nested(MessageBody.joinData(clientId, client)), now);
    }

    /**
     * Sets the client sequence number that a client's first message must have, instead of 1. Does nothing if the client
     * is not in the quorum, or if its next number is no longer 1.
     *
     * @throws IllegalArgumentException if the number is below 1
     */
    public void startAt(String clientId, int clientSequenceNumber) {
        if (clientSequenceNumber < 1) {
            throw new IllegalArgumentException("clientSequenceNumber must be at least 1, was " + clientSequenceNumber);
        }
        Writer writer = writers.get(clientId);
        if (writer != null && writer.clientSequenceNumber == 0) {
            writer.clientSequenceNumber = clientSequenceNumber - 1;
        }
    }

    /**
     * Removes a client from the quorum.
     *
     * @return the leave message, or null if the client was not in the quorum
     */
    public @Nullable SequencedMessage leave(String clientId, double now) {
        Writer writer = writers.remove(clientId);
        if (writer == null) {
            return null;
        }
        references.remove(writer);
        return service(MessageType.LEAVE, null, MessageBody.nested(JsonValue.of(clientId)), now);
    }

    /** Sequences or rejects a message of a client. The messages of a batch are passed one by one. */
    public Ticket ticket(String clientId, DocumentMessage message, double now) {
        Writer writer = writers.get(clientId);
        if (writer == null || writer.refused) {
            return refuse("Nonexistent client", message);
        }
        writer.lastActive = now;
        int expected = writer.clientSequenceNumber + 1;
        if (message.clientSequenceNumber() <= writer.clientSequenceNumber) {
            return new Ticket.Duplicate();
        }
        Nack nack = refusal(writer, message, expected);
        if (nack != null) {
            return new Ticket.Refused(nack);
        }
        int reference = message.referenceSequenceNumber() == -1 ? sequenceNumber : message.referenceSequenceNumber();
        String batchId = BatchIds.of(message.metadata());
        if (batchId != null) {
            // Stricter than Fluid's service. Every client that reads a duplicate closes its document.
            int before = batches.sequencedAt(batchId);
            if (before > reference) {
                return new Ticket.Refused(new Nack(before, 409, Nack.Type.BAD_REQUEST, "The batch was sequenced at "
                        + before + ", after refseq " + reference, 0, message));
            }
            if (message.type() == MessageType.OP) {
                batches.add(batchId, sequenceNumber + 1, minimumSequenceNumber());
            }
        }
        writer.clientSequenceNumber = expected;
        references.change(writer, reference);
        if (message.type() == MessageType.NOOP && !asksForAnswer(message)) {
            return new Ticket.Absorbed();
        }
        noteEdit(message.type(), now);
        return new Ticket.Sequenced(new SequencedMessage(clientId, next(), announced, expected, reference,
                message.type(), message.contents(), message.metadata(), message.compression(), null, now));
    }

    /**
     * Returns an action that takes back the following {@link #ticket} calls of one client, as if they had been rejected.
     * A service uses it to refuse a batch whose sequence numbers it had to know first. It must run before any other call
     * that changes the sequencer, and nobody may have received the messages.
     */
    public Runnable savepoint(String clientId) {
        Writer writer = writers.get(clientId);
        if (writer == null) {
            return () -> {};
        }
        int last = sequenceNumber;
        int announcedBefore = announced;
        int editBefore = lastEdit;
        double editTimeBefore = lastEditTime;
        int clientSequenceNumber = writer.clientSequenceNumber;
        int reference = writer.referenceSequenceNumber;
        return () -> {
            sequenceNumber = last;
            announced = announcedBefore;
            lastEdit = editBefore;
            lastEditTime = editTimeBefore;
            writer.clientSequenceNumber = clientSequenceNumber;
            references.change(writer, reference);
            batches.removeAfter(last);
        };
    }

    /**
     * Announces the minimum sequence number if it has risen since the last sequenced message, which happens after
     * noops.
     *
     * @return a noop of the service, or null if the minimum has not changed
     */
    public @Nullable SequencedMessage noop(double now) {
        return minimumSequenceNumber() > announced ? service(MessageType.NOOP, null, null, now) : null;
    }

    /**
     * Sequences a message of the service.
     *
     * @param type     summaryAck, summaryNack, noClient or control
     * @param contents written to {@code contents} and, as text, to {@code data}, because clients read different ones
     */
    public SequencedMessage system(MessageType type, JsonValue contents, double now) {
        if (type.fromClients() || type == MessageType.JOIN || type == MessageType.LEAVE
                || type == MessageType.UNKNOWN) {
            throw new IllegalArgumentException("not a message of the service itself: " + type.wireName());
        }
        return service(type, RawJson.of(contents), MessageBody.nested(contents), now);
    }

    /** Returns the clients that have sent nothing since a point in time, in the order of joining. */
    public List<String> idle(double before) {
        List<String> idle = new ArrayList<>();
        for (Writer writer : writers.values()) {
            if (writer.lastActive < before) {
                idle.add(writer.clientId);
            }
        }
        return idle;
    }

    /**
     * Returns those {@linkplain #idle idle} clients that have also been behind an operation or a proposal since that
     * time. The others delay no edit, and would lose their tasks and the items of queues if they left the quorum.
     */
    public List<String> lagging(double before) {
        List<String> lagging = new ArrayList<>();
        for (Writer writer : writers.values()) {
            if (writer.referenceSequenceNumber < lastEdit && Math.max(writer.lastActive, writer.behindSince) < before) {
                lagging.add(writer.clientId);
            }
        }
        return lagging;
    }

    /* Called before a message gets its sequence number. */
    private void noteEdit(MessageType type, double now) {
        if (type != MessageType.OP && type != MessageType.PROPOSE) {
            return;
        }
        // Without a pause, a writer that has confirmed the previous edit has just been active.
        if (now - lastEditTime > PAUSE_MILLIS) {
            for (Writer writer : writers.values()) {
                if (writer.referenceSequenceNumber >= lastEdit) {
                    writer.behindSince = now;
                }
            }
        }
        lastEdit = sequenceNumber + 1;
        lastEditTime = now;
    }

    /**
     * Applies a message that was sequenced after the checkpoint from which this sequencer was created. Absorbed noops
     * are not in the log; their effect is included in the minimum of later messages.
     *
     * @param message the message with the next sequence number
     * @throws IllegalArgumentException if the message has another sequence number
     * @throws ProtocolException if a join or leave cannot be decoded
     */
    public void replay(SequencedMessage message) throws ProtocolException {
        if (message.sequenceNumber() != sequenceNumber + 1) {
            throw new IllegalArgumentException(
                    "expected sequence number " + (sequenceNumber + 1) + " to be replayed, was "
                            + message.sequenceNumber());
        }
        Writer sender = message.clientId() == null ? null : writers.get(message.clientId());
        if (message.type() == MessageType.JOIN && message.body() instanceof MessageBody.Join join) {
            if (!writers.containsKey(join.clientId())) {
                add(Writer.joined(join.clientId(), join.client(), message.minimumSequenceNumber(),
                        message.timestamp()));
            }
        } else if (message.type() == MessageType.LEAVE && message.body() instanceof MessageBody.Leave leave) {
            Writer gone = writers.remove(leave.clientId());
            if (gone != null) {
                references.remove(gone);
            }
        } else if (sender != null) {
            sender.clientSequenceNumber = Math.max(sender.clientSequenceNumber, message.clientSequenceNumber());
            sender.lastActive = message.timestamp();
            references.change(sender, Math.max(message.referenceSequenceNumber(), message.minimumSequenceNumber()));
        }
        noteEdit(message.type(), message.timestamp());
        references.raise(message.minimumSequenceNumber());
        sequenceNumber = message.sequenceNumber();
        announced = message.minimumSequenceNumber();
    }

    private @Nullable Nack refusal(Writer writer, DocumentMessage message, int expected) {
        int minimum = minimumSequenceNumber();
        int csn = message.clientSequenceNumber();
        int rsn = message.referenceSequenceNumber();
        if (csn > expected) {
            return Nack.badRequest("Gap detected in incoming op: expected client sequence number " + expected + ", was "
                    + csn, minimum, message);
        }
        if (!message.type().fromClients()) {
            return Nack.badRequest("Op not allowed: " + message.type().wireName(), minimum, message);
        }
        if (!writer.mayWrite) {
            return Nack.invalidScope("Missing scope doc:write", message);
        }
        if (message.type() == MessageType.SUMMARIZE && !writer.maySummarize) {
            // The service withholds the scope from interactive clients and from limited tokens, even if the token has it.
            return Nack.invalidScope(writer.interactive
                    ? "Only summarizers may summarize: an interactive client is never granted summary:write"
                    : "Missing scope " + (Scopes.contain(writer.scopes, Scopes.WRITE) ? Scopes.SUMMARY_WRITE
                            : Scopes.WRITE),
                    message);
        }
        int size = size(message.contents()) + size(message.metadata());
        if (size > limits.maxMessageSize()) {
            return Nack.tooLarge("Message of " + size + " characters, the limit is " + limits.maxMessageSize(),
                    message);
        }
        if (rsn > sequenceNumber || rsn < -1) {
            return Nack.badRequest("Refseq " + rsn + " is beyond the last sequence number " + sequenceNumber, minimum,
                    message);
        }
        if (rsn != -1 && rsn < minimum) {
            writer.refused = true;
            return Nack.badRequest("Refseq " + rsn + " < " + minimum, minimum, message);
        }
        if (sequenceNumber >= LAST_FOR_CLIENTS) {
            return Nack.limitExceeded("The document has used up its sequence numbers, the limit is "
                    + LAST_FOR_CLIENTS, message);
        }
        return null;
    }

    /** A noop with contents requests a response, which is sent if the minimum has changed. */
    private boolean asksForAnswer(DocumentMessage noop) {
        RawJson contents = noop.contents();
        return contents != null && !contents.isNull() && minimumSequenceNumber() > announced;
    }

    private Ticket refuse(String why, DocumentMessage message) {
        return new Ticket.Refused(Nack.badRequest(why, minimumSequenceNumber(), message));
    }

    private SequencedMessage service(MessageType type, @Nullable RawJson contents, @Nullable RawJson data,
            double now) {
        return new SequencedMessage(null, next(), announced, -1, -1, type, contents, null, null, data, now);
    }

    /** Returns the next sequence number and records that its message announces the current minimum. */
    private int next() {
        if (sequenceNumber == Integer.MAX_VALUE) {
            throw new IllegalStateException("no sequence number after " + sequenceNumber);
        }
        sequenceNumber++;
        announced = minimumSequenceNumber();
        return sequenceNumber;
    }

    private void add(Writer writer) {
        writers.put(writer.clientId, writer);
        references.add(writer);
    }

    /* An escape sequence counts as the one character it represents, however the client wrote it. */
    private int size(@Nullable RawJson raw) {
        if (raw == null) {
            return 0;
        }
        String text = raw.text();
        int size = text.length();
        if (size <= limits.maxMessageSize()) {
            return size;
        }
        for (int at = text.indexOf('\\'); at >= 0; at = text.indexOf('\\', at)) {
            int length = text.charAt(at + 1) == 'u' ? 6 : 2;
            size -= length - 1;
            at += length;
        }
        return size;
    }
}
