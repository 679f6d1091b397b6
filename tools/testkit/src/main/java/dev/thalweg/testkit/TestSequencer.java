package dev.thalweg.testkit;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.json.RawJson;
import dev.thalweg.protocol.Client;
import dev.thalweg.protocol.ConnectionMode;
import dev.thalweg.protocol.DocumentMessage;
import dev.thalweg.protocol.MessageType;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.sequencing.internal.Sequencer;
import dev.thalweg.sequencing.internal.SequencerLimits;
import dev.thalweg.sequencing.internal.Ticket;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The ordering service of a script: the product's sequencer behind a queue that advances only when the script says so,
 * and the log of everything sequenced.
 *
 * <p>A message carries the operations of one channel without an envelope. A noop is a message without operations.
 * Unlike a noop of the protocol it always gets a sequence number, as in the corpora.
 */
final class TestSequencer {
    /** The types of logged messages. */
    enum Kind {
        JOIN("join"), LEAVE("leave"), OP("op"), NOOP("noop");

        private final String wireName;

        Kind(String wireName) {
            this.wireName = wireName;
        }
    }

    /**
     * A sequenced message.
     *
     * @param contents its operations as they were sent
     */
    record Entry(Kind kind, String clientId, SequencedMessage message, List<JsonValue> contents) {
        int sequenceNumber() {
            return message.sequenceNumber();
        }

        /** Returns the entry in the format of the corpora. */
        JsonObject toJson() {
            JsonObject.Builder entry = JsonObject.builder().put("seq", message.sequenceNumber())
                    .put("msn", message.minimumSequenceNumber()).put("type", kind.wireName).put("client", clientId);
            if (kind == Kind.OP || kind == Kind.NOOP) {
                entry.put("csn", message.clientSequenceNumber()).put("refSeq", message.referenceSequenceNumber());
            }
            return kind == Kind.OP ? entry.put("contents", new JsonArray(contents)).build() : entry.build();
        }
    }

    /**
     * A message that has not been sequenced.
     *
     * @param message null for a join or leave
     */
    private record Queued(Kind kind, String clientId, @Nullable DocumentMessage message) {}

    private static final Client CLIENT = new Client(ConnectionMode.WRITE, true, null, null,
            JsonObject.of("id", JsonValue.of("testkit")), List.of(Scopes.READ, Scopes.WRITE));

    private final Sequencer sequencer = new Sequencer(SequencerLimits.DEFAULT);
    private final ArrayDeque<Queued> queue = new ArrayDeque<>();
    private final List<Entry> log = new ArrayList<>();

    /** Returns the log; the entry with sequence number n is at index n - 1. */
    List<Entry> log() {
        return log;
    }

    int queued() {
        return queue.size();
    }

    void join(String clientId) {
        queue.addLast(new Queued(Kind.JOIN, clientId, null));
    }

    /** Disconnects a client and drops all but the first {@code keep} of its queued messages. */
    void drop(String clientId, int keep) {
        int left = keep;
        for (int i = queue.size(); i > 0; i--) {
            Queued queued = queue.removeFirst();
            if (queued.message() == null || !queued.clientId().equals(clientId) || left-- > 0) {
                queue.addLast(queued);
            }
        }
        queue.addLast(new Queued(Kind.LEAVE, clientId, null));
    }

    /** Queues a message of operations, or a noop when there are none. */
    void submit(String clientId, int clientSequenceNumber, int referenceSequenceNumber, List<JsonValue> contents) {
        boolean noop = contents.isEmpty();
        RawJson raw = noop ? null : RawJson.of(new JsonArray(contents));
        queue.addLast(new Queued(noop ? Kind.NOOP : Kind.OP, clientId, new DocumentMessage(clientSequenceNumber,
                referenceSequenceNumber, MessageType.OP, raw, null, null)));
    }

    /** Sequences up to {@code count} queued messages. */
    void sequence(int count) {
        for (int i = 0; i < count && !queue.isEmpty(); i++) {
            Queued queued = queue.removeFirst();
            SequencedMessage message = number(queued);
            if (message != null) {
                log.add(new Entry(queued.kind(), queued.clientId(), message, contents(message)));
            }
        }
    }

    void drain() {
        sequence(queue.size());
    }

    private @Nullable SequencedMessage number(Queued queued) {
        int now = log.size();
        DocumentMessage message = queued.message();
        if (message == null) {
            return queued.kind() == Kind.JOIN ? sequencer.join(queued.clientId(), CLIENT, now)
                    : sequencer.leave(queued.clientId(), now);
        }
        return switch (sequencer.ticket(queued.clientId(), message, now)) {
            case Ticket.Sequenced sequenced -> sequenced.message();
            case Ticket.Duplicate duplicate -> null;
            case Ticket.Absorbed absorbed -> null;
            case Ticket.Refused refused -> throw new IllegalStateException(
                    "the service refused a message of " + queued.clientId() + ": " + refused.nack().message());
        };
    }

    private static List<JsonValue> contents(SequencedMessage message) {
        RawJson raw = message.contents();
        if (message.type() != MessageType.OP || raw == null) {
            return List.of();
        }
        try {
            return ((JsonArray) raw.value()).values();
        } catch (ProtocolException e) {
            throw new IllegalStateException("sent contents cannot be decoded: " + raw.text(), e);
        }
    }
}
