package dev.thalweg.replication.eventsourcing;

import java.util.List;

/**
 * Events of an {@link EntityKind}, in the order in which this node has stored them.
 *
 * @param events     before any resolver. Each follows those of its entity that it depends on
 * @param incomplete entities whose first events were deleted before this node could log them, see
 *                   {@link ReplicatedEntity#deleted}
 * @param next       the offset from which to continue
 * @param more       whether the log had further events
 * @param <E>        the type of events
 */
public record EventPage<E>(List<StoredEvent<E>> events, List<String> incomplete, String next, boolean more) {
    public EventPage {
        events = List.copyOf(events);
        incomplete = List.copyOf(incomplete);
    }
}
