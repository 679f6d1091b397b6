package dev.thalweg.replication.eventsourcing;

import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.List;

/**
 * Defines the behaviour of an event-sourced entity. All methods must be deterministic functions of their arguments,
 * because nodes with the same events must compute the same state.
 *
 * @param <C> the type of commands, which request changes
 * @param <E> the type of events, which record changes; immutable
 * @param <S> the type of states; immutable
 */
public interface EventSourced<C, E, S> {
    /** Returns the state before the first event. */
    S initial();

    /**
     * Handles a command.
     *
     * @return the resulting events; empty if nothing changes
     * @throws IllegalArgumentException if the command is not valid; the caller receives its message
     */
    List<E> handle(S state, C command);

    /**
     * Returns the state after an event. The event may have been created on another node in another state. If this throws for
     * the event of a command, the command fails. If it throws later, the entity closes.
     *
     * <p>A failed command changes nothing. A closed entity keeps its events, and a corrected release of the application
     * continues with them.
     */
    S apply(S state, E event);

    /** Returns the resolver for concurrent events. */
    default Resolver<S, E> resolver() {
        return Resolver.inOrder();
    }

    /**
     * Returns whether compaction deletes the events that all nodes have, which it does not by default. The events of a node
     * that was restored from an older backup can then no longer be merged, and are {@link #returned}.
     *
     * <p>{@link ReplicatedEntity#deleted} says which events are gone. A new node gets an entity's snapshot instead of
     * its deleted events, and the log of that node names the entity as {@code incomplete}.
     */
    default boolean deletesEvents() {
        return false;
    }

    /**
     * Receives the events that this node has confirmed but others cannot merge, because they have {@linkplain #deletesEvents
     * deleted} concurrent ones. Store them outside of the journal, and repeat their commands when the node runs with an empty
     * one. The entity closes next. Each later opening with this journal ends with another call, in which an event has the
     * same {@link EventEnvelope#dot}. Unlike the other methods, this one may have side effects.
     *
     * @param id     that of the entity
     * @param events at least one, oldest first
     */
    default void returned(String id, List<EventEnvelope<E>> events) {}

    /** Encodes an event for the journal and for other nodes. */
    JsonValue writeEvent(E event);

    /** Decodes the result of {@link #writeEvent}. */
    E readEvent(JsonValue json) throws ProtocolException;

    /** Encodes a state for snapshots. Equal states must have equal encodings. */
    JsonValue writeState(S state);

    /**
     * Decodes the result of {@link #writeState}.
     *
     * <p>If this cannot read a snapshot, the node computes the state from the events.
     */
    S readState(JsonValue json) throws ProtocolException;
}
