package dev.thalweg.replication.eventsourcing;

import dev.thalweg.crdt.Stamp;

/** An event in a {@link History}. */
final class HistoryEntry<E> {
    final EventEnvelope<E> envelope;
    /** The version of its record in the journal. */
    final int record;
    /** Whether the event is applied at its place in the order of timestamps. Its {@link Resolution} decides that. */
    boolean applied;

    HistoryEntry(EventEnvelope<E> envelope, int record) {
        this.envelope = envelope;
        this.record = record;
    }

    Stamp stamp() {
        return envelope.stamp();
    }

    boolean follows(HistoryEntry<E> other) {
        return envelope.seen().contains(other.envelope.dot());
    }
}
