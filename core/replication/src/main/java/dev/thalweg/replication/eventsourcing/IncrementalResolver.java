package dev.thalweg.replication.eventsourcing;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * A resolver to which a {@link History} adds events one by one.
 *
 * @param resolutions creates the resolution of an empty group
 */
record IncrementalResolver<S, E>(Supplier<Resolution<S, E>> resolutions) implements Resolver<S, E> {
    @Override
    public List<E> resolve(S before, List<EventEnvelope<E>> group) {
        Resolution<S, E> resolution = resolutions.get();
        List<HistoryEntry<E>> entries = group.stream().map(event -> new HistoryEntry<>(event, 0)).toList();
        entries.forEach(resolution::add);
        List<E> events = new ArrayList<>();
        for (HistoryEntry<E> entry : entries) {
            if (entry.applied) {
                events.add(entry.envelope.event());
            }
        }
        events.addAll(resolution.closing(before, entries));
        return events;
    }
}
