package dev.thalweg.replication.eventsourcing;

import dev.thalweg.crdt.Stamp;
import dev.thalweg.crdt.VersionVector;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The recent events of an entity, divided into groups of concurrent events, and the resulting state. Earlier events are
 * folded into the state at which the history starts. Events are added in an order that is consistent with causality.
 *
 * @param <E> the type of events
 * @param <S> the type of states
 */
final class History<E, S> {
    /*
     * An event that was created with knowledge of all others starts a new group. Any other event joins the first group
     * of which it does not know every event, and all later groups are merged into that one: their events know all of
     * the group, so they and the new event cannot know of each other.
     *
     * States are computed lazily, from the last cached one before the first change. The gaps between cached states grow
     * with their distance from the end, so that going back costs at most half as much again.
     */
    private static final int MAX_STATES = 64;

    private final EventSourced<?, E, S> entity;
    private final Supplier<Resolution<S, E>> resolutions;
    private final List<HistoryEntry<E>> entries = new ArrayList<>();
    private final List<Group<S, E>> groups = new ArrayList<>();
    /* The state before the entry with an index, and always that at 0. */
    private final TreeMap<Integer, S> states = new TreeMap<>();
    private @Nullable S current;
    private VersionVector folded;
    private VersionVector seen;
    private int resolved;
    /* What the resolver has thrown for an added event. Events are still replicated, but there is no state. */
    private @Nullable RuntimeException unresolvable;
    /* The event that is being applied, or for which that has thrown. */
    private @Nullable HistoryEntry<E> applying;

    private record Group<S, E>(VersionVector before, int start, Resolution<S, E> resolution) {}

    /**
     * The state after the first events.
     *
     * @param known the events that it includes
     * @param after the version before the first record that it does not include
     */
    record Prefix<S>(S state, VersionVector known, int after) {}

    /**
     * Creates a history that starts with a state.
     *
     * @param known all events that the state includes
     */
    History(EventSourced<?, E, S> entity, S start, VersionVector known) {
        this.entity = entity;
        Resolver<S, E> resolver = entity.resolver();
        resolutions = resolver instanceof IncrementalResolver<S, E> incremental ? incremental.resolutions()
                : () -> new Resolution.Whole<>(resolver);
        states.put(0, start);
        folded = known;
        seen = known;
    }

    /** Returns all events, including the folded ones. */
    VersionVector seen() {
        return seen;
    }

    /** Returns the events that the start includes. A new event can be added only if it depends on all of them. */
    VersionVector folded() {
        return folded;
    }

    /** Returns the number of events that are not folded. */
    int size() {
        return entries.size();
    }

    /** Returns how often a group of several events was resolved. */
    int resolved() {
        return resolved;
    }

    /** Returns the state after an event that depends on all others, or throws what adding the event would cause. */
    S trial(S state, EventEnvelope<E> event) {
        resolutions.get().add(new HistoryEntry<>(event, 0));
        return entity.apply(state, event.event());
    }

    /**
     * Adds an event that depends on all folded events, or that was in the history when they were folded.
     *
     * @param record the version of its record in the journal
     */
    void add(EventEnvelope<E> event, int record) {
        int first = groups.size();
        for (VersionVector before = seen; first > 0 && !event.seen().covers(before);) {
            first--;
            before = groups.get(first).before;
        }
        if (first == groups.size()) {
            if (current != null) {
                cache(entries.size(), current);
            }
            groups.add(new Group<>(seen, entries.size(), resolutions.get()));
        }
        Group<S, E> group = groups.get(first);
        int end = endOf(first);
        if (end < entries.size()) {
            groups.subList(first + 1, groups.size()).clear();
            states.tailMap(end, true).clear();
            entries.subList(end, entries.size()).forEach(entry -> resolve(group, entry));
        }
        HistoryEntry<E> entry = new HistoryEntry<>(event, record);
        entries.add(indexOf(group, event.stamp()), entry);
        resolve(group, entry);
        current = null;
        seen = seen.with(event.dot());
    }

    private void resolve(Group<S, E> group, HistoryEntry<E> entry) {
        try {
            states.tailMap(indexOf(group, group.resolution.add(entry)), false).clear();
        } catch (RuntimeException e) {
            unresolvable = e;
        }
    }

    /* Returns the index of the first entry of the last group whose timestamp is not earlier. */
    private int indexOf(Group<S, E> last, Stamp stamp) {
        return search(last.start, entries.size(), index -> entries.get(index).stamp().compareTo(stamp) >= 0);
    }

    private static int search(int from, int to, IntPredicate isReached) {
        int low = from;
        int high = to;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (isReached.test(middle)) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }

    private int groupOf(int index) {
        return search(0, groups.size(), group -> groups.get(group).start > index) - 1;
    }

    private int endOf(int group) {
        return group + 1 < groups.size() ? groups.get(group + 1).start : entries.size();
    }

    /** Returns the state after all events. Throws what the entity's methods throw. */
    S state() {
        S state = current == null ? stateBefore(entries.size()) : current;
        current = state;
        return state;
    }

    /** Returns a sentence that says where an exception of {@link #state} comes from. */
    String describeFailure(RuntimeException thrown) {
        return (applying == null ? "Resolving concurrent events"
                : "Applying event " + applying.envelope.dot().counter() + " of " + applying.envelope.dot().replica())
                + " has thrown " + thrown;
    }

    private S stateBefore(int end) {
        if (unresolvable != null) {
            throw unresolvable;
        }
        Map.Entry<Integer, S> cached = Objects.requireNonNull(states.floorEntry(end));
        int index = cached.getKey();
        S state = cached.getValue();
        int group = groupOf(index);
        while (index < end) {
            HistoryEntry<E> entry = entries.get(index++);
            if (entry.applied) {
                applying = entry;
                state = entity.apply(state, entry.envelope.event());
                applying = null;
            }
            if (index == endOf(group)) {
                state = close(groups.get(group++), index, state);
            }
            if (index < entries.size()) {
                cache(index, state);
            }
        }
        return state;
    }

    private S close(Group<S, E> group, int end, S before) {
        resolved += end - group.start > 1 ? 1 : 0;
        S state = before;
        for (E event : group.resolution.closing(before, entries.subList(group.start, end))) {
            state = entity.apply(state, event);
        }
        return state;
    }

    private void cache(int index, S state) {
        states.put(index, state);
        if (states.size() > MAX_STATES) {
            int last = states.lastKey();
            states.keySet().removeIf(each -> each % Math.max(1, Integer.highestOneBit(last - each) / 2) != 0);
        }
    }

    /** Returns the events that are not folded, in the order in which they are applied unless the resolver changes it. */
    List<EventEnvelope<E>> events() {
        return entries.stream().map(entry -> entry.envelope).toList();
    }

    /** Returns whether a node with this base state can add the recent events that it lacks. */
    boolean follows(VersionVector otherBase) {
        return entries.stream()
                .allMatch(entry -> otherBase.contains(entry.envelope.dot()) || entry.envelope.seen().covers(otherBase));
    }

    /** Returns the events on which all records after a version depend. */
    VersionVector commonPast(int after) {
        VersionVector common = seen;
        for (HistoryEntry<E> entry : entries) {
            if (entry.record > after && !entry.envelope.seen().covers(common)) {
                common = common.meet(entry.envelope.seen());
            }
        }
        return common;
    }

    /** Returns the version before the first record that a node with these events lacks, or 0 if it lacks a folded one. */
    int lastRecordIn(VersionVector has, int version) {
        if (!has.covers(folded)) {
            return 0;
        }
        int last = version;
        for (HistoryEntry<E> entry : entries) {
            last = has.contains(entry.envelope.dot()) ? last : Math.min(last, entry.record - 1);
        }
        return last;
    }

    /**
     * Returns the longest prefix that has only certain events, or null if that is empty.
     *
     * @param wholeGroups whether all other events must depend on the whole prefix, even if the resolver does not need that
     * @param version     the version of the last record
     */
    @Nullable
    Prefix<S> prefix(VersionVector limit, boolean wholeGroups, int version) {
        int count = 0;
        while (count < entries.size() && limit.contains(entries.get(count).envelope.dot())) {
            count++;
        }
        if (count < entries.size() && (wholeGroups || !groups.get(0).resolution.isDivisible())) {
            count = groups.get(groupOf(count)).start;
        }
        if (count == 0 || !limit.covers(folded)) {
            return null;
        }
        VersionVector known = folded;
        for (HistoryEntry<E> entry : entries.subList(0, count)) {
            known = known.with(entry.envelope.dot());
        }
        return new Prefix<>(stateBefore(count), known, lastRecordIn(known, version));
    }

    /** Replaces the events of a prefix by its state. */
    void fold(Prefix<S> prefix) {
        List<HistoryEntry<E>> before = List.copyOf(entries);
        S state = current;
        entries.clear();
        groups.clear();
        states.clear();
        states.put(0, prefix.state);
        current = null;
        folded = prefix.known;
        seen = folded;
        for (HistoryEntry<E> entry : before) {
            if (!folded.contains(entry.envelope.dot())) {
                add(entry.envelope, entry.record);
            }
        }
        current = state;
    }
}
