package dev.thalweg.replication.eventsourcing;

/**
 * An event as a projection reads it.
 *
 * @param entity   the id of its entity
 * @param offset   the position after it in the log of this node
 * @param envelope the event with its timestamp and causal metadata
 * @param <E>      the type of events
 */
public record StoredEvent<E>(String entity, String offset, EventEnvelope<E> envelope) {
    /** Returns the event. */
    public E event() {
        return envelope.event();
    }

    /** Returns an id that no other event has, and that is the same on all nodes and after a restore. */
    public String id() {
        return entity + "/" + envelope.dot().replica() + "/" + envelope.dot().counter();
    }
}
