package dev.thalweg.replication.eventsourcing;

import java.util.List;
import java.util.function.BinaryOperator;
import java.util.function.Function;

/**
 * Resolves conflicts between concurrent events.
 *
 * <p>A history is divided into groups: every event of a later group was created with knowledge of all earlier groups,
 * and no group can be divided further in this way. Nodes with the same events have the same groups. The resolver is
 * called for each group of more than one event, and again when an event is added to the group. A group does not end while
 * the events of several nodes overlap in time. The resolvers of this interface process only what an added event changes.
 *
 * @param <S> the type of states
 * @param <E> the type of events
 */
@FunctionalInterface
public interface Resolver<S, E> {
    /**
     * Returns the events to apply for a group.
     *
     * @param before the state before the group
     * @param group  the events in the order of their timestamps, which is consistent with causality
     * @return the events to apply, in order: some of them, all of them, or others
     */
    List<E> resolve(S before, List<EventEnvelope<E>> group);

    /** Returns a resolver that applies all events in the order of their timestamps. */
    static <S, E> Resolver<S, E> inOrder() {
        return new IncrementalResolver<S, E>(Resolution.InOrder::new);
    }

    /**
     * Returns a resolver that drops an event if a concurrent one with a later timestamp has the same subject.
     *
     * @param subject returns the subject of an event; events with different subjects do not conflict
     */
    static <S, E> Resolver<S, E> lastWriterWins(Function<E, String> subject) {
        return new IncrementalResolver<S, E>(() -> new Resolution.LastWriterWins<>(subject));
    }

    /**
     * Returns a resolver that merges the last concurrent events of each subject into one.
     *
     * @param subject returns the subject of an event
     * @param merge   merges two events, the one with the earlier timestamp first
     */
    static <S, E> Resolver<S, E> merging(Function<E, String> subject, BinaryOperator<E> merge) {
        return new IncrementalResolver<S, E>(() -> new Resolution.Merging<>(subject, merge));
    }
}
