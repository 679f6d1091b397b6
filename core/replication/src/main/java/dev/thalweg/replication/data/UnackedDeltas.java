package dev.thalweg.replication.data;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonValue;
import dev.thalweg.platform.Subscription;
import dev.thalweg.platform.Timers;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The deltas that one other node has not acknowledged yet. */
final class UnackedDeltas {
    /*
     * Pending changes of the same key are merged. At most one message is in flight; until it is acknowledged, it is
     * sent again unchanged with increasing delays. A node that is offline for a long time thus costs at most one delta
     * per changed key, up to a limit. Beyond it the deltas are dropped, and the node finds the missing changes by
     * comparing digests.
     */
    private static final int MAX_WAITING = 10_000;
    private static final int MAX_FACTOR = 16;

    private final String node;
    private final String requester;
    private final DataOptions options;
    private final Timers timers;
    private final Connection connection;
    private Map<String, Outgoing> waiting = new LinkedHashMap<>();
    private @Nullable Sent sent;
    private int number;
    private boolean closed;

    /** Sends messages and receives acknowledgements. */
    interface Connection {
        void send(String node, byte[] message);

        /** Returns the tag of this node's pruning round. */
        String tag();

        /** Called when a node has applied the changes of a key up to a number, or has found them deleted. */
        void acknowledged(String node, String key, int change, boolean deleted);
    }

    private record Outgoing(Entry<?> delta, int change) {}

    private static final class Sent {
        final int number;
        final List<Outgoing> changes;
        final byte[] message;
        @Nullable
        Subscription retry;

        Sent(int number, List<Outgoing> changes, byte[] message) {
            this.number = number;
            this.changes = changes;
            this.message = message;
        }

        void cancel() {
            if (retry != null) {
                retry.cancel();
            }
        }
    }

    UnackedDeltas(String node, String requester, DataOptions options, Timers timers, Connection connection) {
        this.node = node;
        this.requester = requester;
        this.options = options;
        this.timers = timers;
        this.connection = connection;
    }

    /**
     * Adds a change.
     *
     * @param change its number, higher than all before
     */
    void add(Entry<?> delta, int change) {
        String name = delta.key.name();
        Outgoing before = waiting.remove(name);
        if (before == null && waiting.size() >= MAX_WAITING) {
            waiting.clear();
        }
        waiting.put(name, new Outgoing(before == null ? delta : joined(before.delta, delta), change));
    }

    /* Entries with equal names have equal types. */
    @SuppressWarnings({"unchecked", "rawtypes"})
    private static Entry<?> joined(Entry one, Entry other) {
        return one.join(other);
    }

    /** Returns whether the node has acknowledged all changes. */
    boolean isEmpty() {
        return sent == null && waiting.isEmpty();
    }

    /** Sends the pending changes, unless a message is in flight. */
    void flush() {
        if (sent != null || waiting.isEmpty() || closed) {
            return;
        }
        List<Outgoing> changes = new ArrayList<>();
        List<JsonValue> entries = new ArrayList<>();
        int room = options.messageBytes();
        Map<String, Outgoing> left = new LinkedHashMap<>();
        for (Map.Entry<String, Outgoing> next : waiting.entrySet()) {
            JsonValue json = room > 0 ? next.getValue().delta.toJson() : null;
            room -= json == null ? 0 : Message.weight(json);
            if (json != null && (room >= 0 || changes.isEmpty())) {
                changes.add(next.getValue());
                entries.add(json);
            } else {
                room = 0;
                left.put(next.getKey(), next.getValue());
            }
        }
        waiting = left;
        number++;
        byte[] message = new Message.Delta(requester, number, new JsonArray(entries)).toBytes(connection.tag());
        Sent next = new Sent(number, changes, message);
        sent = next;
        send(next, 1);
    }

    private void send(Sent message, int factor) {
        connection.send(node, message.message);
        message.retry = timers.schedule(options.retryMillis() * factor,
                () -> send(message, Math.min(MAX_FACTOR, 2 * factor)));
    }

    /** Processes an acknowledgement. */
    void acknowledged(Message.Ack ack) {
        Sent message = sent;
        if (message == null || ack.number() != message.number || !ack.requester().equals(requester)) {
            return;
        }
        message.cancel();
        sent = null;
        Set<Integer> refused = new HashSet<>(ack.refused());
        Set<Integer> deleted = new HashSet<>(ack.deleted());
        for (int i = 0; i < message.changes.size(); i++) {
            Outgoing change = message.changes.get(i);
            if (!refused.contains(i)) {
                connection.acknowledged(node, change.delta.key.name(), change.change, deleted.contains(i));
            }
        }
        flush();
    }

    /**
     * Applies a pruning round to all unacknowledged changes and sends them again. Changes that the round removes have
     * already arrived, because the node consented to the round.
     */
    void prune(PruningRound currentRound) {
        Map<String, Outgoing> later = waiting;
        waiting = new LinkedHashMap<>();
        Sent message = sent;
        if (message != null) {
            message.cancel();
            sent = null;
            for (Outgoing each : message.changes) {
                prune(currentRound, each);
            }
        }
        for (Outgoing each : later.values()) {
            prune(currentRound, each);
        }
        flush();
    }

    private void prune(PruningRound currentRound, Outgoing change) {
        Entry<?> pruned = currentRound.prune(change.delta);
        if (pruned == null) {
            connection.acknowledged(node, change.delta.key.name(), change.change, false);
        } else {
            add(pruned, change.change);
        }
    }

    /** Drops all changes and stops sending. */
    void close() {
        closed = true;
        waiting.clear();
        Sent message = sent;
        if (message != null) {
            message.cancel();
            sent = null;
        }
    }
}
