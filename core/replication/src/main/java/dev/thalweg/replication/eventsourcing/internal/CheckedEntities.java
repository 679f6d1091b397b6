package dev.thalweg.replication.eventsourcing.internal;

import dev.thalweg.crdt.VersionVector;
import dev.thalweg.replication.eventsourcing.ReplicatedEntity.Reports;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The restart checks of the entities that a node has closed, which stay valid while their journals are unchanged. */
public final class CheckedEntities {
    /* Bounds the memory. The entities that were closed first are checked again. */
    private static final int MAX_ENTITIES = 100_000;

    private final Map<String, Closed> closed = new LinkedHashMap<>();

    private record Closed(RestartCheck check, VersionVector durable, VersionVector seen) {}

    private record NodeReports(Reports reports, CheckedEntities checked) implements Reports {
        @Override
        public void refused(String source, String what) {
            reports.refused(source, what);
        }
    }

    /**
     * Returns reports with which an entity uses these checks, and so does not repeat that of an earlier opening. All
     * these entities must have the same journal and node name.
     */
    public Reports attachTo(Reports reports) {
        return new NodeReports(reports, this);
    }

    /** Returns the checks that are {@linkplain #attachTo attached} to the reports of an entity, or else new ones. */
    public static CheckedEntities of(Reports reports) {
        return reports instanceof NodeReports node ? node.checked : new CheckedEntities();
    }

    /**
     * Keeps the check of an entity that is being closed.
     *
     * @param durable the events that its journal has
     * @param seen    these, and the events that are still being written
     */
    public void keep(String id, RestartCheck check, VersionVector durable, VersionVector seen) {
        closed.put(id, new Closed(check, durable, seen));
        if (closed.size() > MAX_ENTITIES) {
            closed.remove(closed.keySet().iterator().next());
        }
    }

    /** Removes the check of an entity, and returns it if the journal has the events that it had at the closing. */
    public @Nullable RestartCheck take(String id, VersionVector replayed) {
        Closed last = closed.remove(id);
        return last != null && replayed.covers(last.durable) && last.seen.covers(replayed) ? last.check : null;
    }
}
