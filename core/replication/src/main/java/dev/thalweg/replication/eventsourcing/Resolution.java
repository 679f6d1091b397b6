package dev.thalweg.replication.eventsourcing;

import dev.thalweg.crdt.Stamp;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Function;

/**
 * The result of a resolver for one growing group: the events that are applied in the order of their timestamps, and then the
 * closing events.
 */
interface Resolution<S, E> {
    /**
     * Adds an event after all that it depends on, and updates {@link HistoryEntry#applied}.
     *
     * @return the earliest timestamp of the added event and those that it has changed
     */
    Stamp add(HistoryEntry<E> entry);

    /** Returns the events that are applied at the end of the group, given the state after the others. */
    default List<E> closing(S state, List<HistoryEntry<E>> group) {
        return List.of();
    }

    /** Returns whether a later event changes nothing among those that it depends on. A snapshot can then divide the group. */
    default boolean isDivisible() {
        return false;
    }

    /** See {@link Resolver#inOrder}. */
    final class InOrder<S, E> implements Resolution<S, E> {
        @Override
        public Stamp add(HistoryEntry<E> entry) {
            entry.applied = true;
            return entry.stamp();
        }

        @Override
        public boolean isDivisible() {
            return true;
        }
    }

    /** See {@link Resolver#lastWriterWins}. */
    final class LastWriterWins<S, E> implements Resolution<S, E> {
        private final Function<E, String> subject;
        /* No two winners of a subject are concurrent, so each depends on all earlier ones. */
        private final Map<String, TreeMap<Stamp, HistoryEntry<E>>> winners = new HashMap<>();

        LastWriterWins(Function<E, String> subject) {
            this.subject = subject;
        }

        @Override
        public Stamp add(HistoryEntry<E> entry) {
            var chain = winners.computeIfAbsent(subject.apply(entry.envelope.event()), any -> new TreeMap<>());
            Stamp changed = entry.stamp();
            var earlier = chain.lowerEntry(changed);
            while (earlier != null && !entry.follows(earlier.getValue())) {
                changed = earlier.getKey();
                earlier.getValue().applied = false;
                chain.remove(changed);
                earlier = chain.lowerEntry(changed);
            }
            // An event that was added before and has a later timestamp is concurrent.
            entry.applied = chain.higherKey(entry.stamp()) == null;
            if (entry.applied) {
                chain.put(entry.stamp(), entry);
            }
            return changed;
        }

        @Override
        public boolean isDivisible() {
            return true;
        }
    }

    /** See {@link Resolver#merging}. */
    final class Merging<S, E> implements Resolution<S, E> {
        private final Function<E, String> subject;
        private final BinaryOperator<E> merge;
        /* The events on which no other of their subject depends, by subject and in order. */
        private final Map<String, List<HistoryEntry<E>>> headsBySubject = new HashMap<>();
        private final TreeMap<Stamp, E> heads = new TreeMap<>();

        Merging(Function<E, String> subject, BinaryOperator<E> merge) {
            this.subject = subject;
            this.merge = merge;
        }

        @Override
        public Stamp add(HistoryEntry<E> entry) {
            var ofSubject = headsBySubject.computeIfAbsent(subject.apply(entry.envelope.event()),
                    any -> new ArrayList<>());
            Stamp changed = entry.stamp();
            for (HistoryEntry<E> head : ofSubject) {
                if (entry.follows(head)) {
                    head.applied = true;
                    heads.remove(head.stamp());
                    changed = head.stamp().compareTo(changed) < 0 ? head.stamp() : changed;
                }
            }
            ofSubject.removeIf(head -> head.applied);
            entry.applied = false;
            ofSubject.add(entry);
            heads.put(entry.stamp(), entry.envelope.event());
            return changed;
        }

        @Override
        public List<E> closing(S state, List<HistoryEntry<E>> group) {
            Map<String, E> merged = new LinkedHashMap<>();
            for (E event : heads.values()) {
                merged.merge(subject.apply(event), event, merge);
            }
            return new ArrayList<>(merged.values());
        }
    }

    /** Passes the whole group to a resolver of the application. */
    record Whole<S, E>(Resolver<S, E> resolver) implements Resolution<S, E> {
        @Override
        public Stamp add(HistoryEntry<E> entry) {
            return entry.stamp();
        }

        @Override
        public List<E> closing(S state, List<HistoryEntry<E>> group) {
            if (group.size() == 1) {
                return List.of(group.get(0).envelope.event());
            }
            return resolver.resolve(state, group.stream().map(entry -> entry.envelope).toList());
        }
    }
}
