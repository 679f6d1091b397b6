package dev.thalweg.replication.eventsourcing;

import dev.thalweg.crdt.Stamp;
import dev.thalweg.crdt.VersionVector;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A history of events, divided into groups of concurrent events, and the resulting state. Events are added in an order
 * that is consistent with causality.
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
     * States are computed lazily, starting with the first changed group.
     */
    private final EventSourced<?, E, S> entity;
    private final Resolver<S, E> resolver;
    private final List<Group<E, S>> groups = new ArrayList<>();
    private VersionVector seen;
    private S base;
    private int resolved;

    private static final class Group<E, S> {
        final VersionVector before;
        final List<EventEnvelope<E>> events = new ArrayList<>();
        @Nullable
        S after;

        Group(VersionVector before) {
            this.before = before;
        }
    }

    /**
     * Creates a history that starts with a state.
     *
     * @param seen all events that the state includes
     */
    History(EventSourced<?, E, S> entity, S base, VersionVector seen) {
        this.entity = entity;
        this.resolver = entity.resolver();
        this.base = base;
        this.seen = seen;
    }

    /** Returns all events, including those of the base state. */
    VersionVector seen() {
        return seen;
    }

    /** Returns the events that the base state includes. */
    VersionVector baseSeen() {
        return groups.isEmpty() ? seen : groups.get(0).before;
    }

    S base() {
        return base;
    }

    /** Returns the number of calls to the resolver. */
    int resolved() {
        return resolved;
    }

    void add(EventEnvelope<E> event) {
        int first = groups.size();
        boolean all = event.seen().covers(seen);
        while (!all && first > 0) {
            first--;
            all = event.seen().covers(groups.get(first).before);
        }
        if (!all) {
            throw new IllegalArgumentException("the event was created without knowledge of the base state");
        }
        if (first == groups.size()) {
            groups.add(new Group<>(seen));
        }
        Group<E, S> group = groups.get(first);
        for (int i = first + 1; i < groups.size(); i++) {
            group.events.addAll(groups.get(i).events);
        }
        groups.subList(first + 1, groups.size()).clear();
        group.after = null;
        int place = group.events.size();
        while (place > 0 && group.events.get(place - 1).stamp().compareTo(event.stamp()) > 0) {
            place--;
        }
        group.events.add(place, event);
        seen = seen.with(event.dot());
    }

    /** Returns the state after all events. */
    S state() {
        int from = groups.size();
        while (from > 0 && groups.get(from - 1).after == null) {
            from--;
        }
        S state = after(from);
        for (Group<E, S> group : groups.subList(from, groups.size())) {
            if (group.events.size() == 1) {
                state = entity.apply(state, group.events.get(0).event());
            } else {
                resolved++;
                for (E event : resolver.resolve(state, List.copyOf(group.events))) {
                    state = entity.apply(state, event);
                }
            }
            group.after = state;
        }
        return state;
    }

    private S after(int count) {
        S known = count == 0 ? base : groups.get(count - 1).after;
        return known == null ? base : known;
    }

    /**
     * Returns the events after the base state, in the order in which they are applied unless the resolver changes it.
     */
    List<EventEnvelope<E>> events() {
        List<EventEnvelope<E>> all = new ArrayList<>();
        for (Group<E, S> group : groups) {
            all.addAll(group.events);
        }
        return all;
    }

    /** Returns whether a node with this base state can add all events that it lacks. */
    boolean follows(VersionVector otherBase) {
        for (EventEnvelope<E> event : events()) {
            if (!otherBase.contains(event.dot()) && !event.seen().covers(otherBase)) {
                return false;
            }
        }
        return true;
    }

    /**
     * Merges the first groups into the base state, as far as all nodes have their events. No future event can join
     * them.
     *
     * @param known the events that all nodes have
     * @return the latest timestamp in these groups, or null if there are none
     */
    @Nullable
    Stamp mergeStable(VersionVector known) {
        state();
        Stamp latest = null;
        int count = 0;
        while (count < groups.size()
                && known.covers(count + 1 < groups.size() ? groups.get(count + 1).before : seen)) {
            List<EventEnvelope<E>> events = groups.get(count).events;
            latest = events.get(events.size() - 1).stamp();
            count++;
        }
        base = after(count);
        groups.subList(0, count).clear();
        return latest;
    }
}
