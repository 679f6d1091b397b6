package dev.thalweg.replication.eventsourcing;

import dev.thalweg.crdt.VersionVector;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import java.util.ArrayList;
import java.util.List;

/** Finds the events of this node that another node cannot merge, because they do not follow all that it has deleted. */
final class UnmergedEvents<E> {
    /* No node has this name. */
    private static final String READER = "";

    private final EventSourced<?, E, ?> entity;
    private final MissingEvents journal;
    private final String self;
    private final VersionVector deleted;
    private final List<EventEnvelope<E>> found = new ArrayList<>();
    private VersionVector read;
    private VersionVector mergeable;

    /** @param deleted the events that the other node has deleted */
    UnmergedEvents(EventSourced<?, E, ?> entity, MissingEvents journal, String self, VersionVector deleted) {
        this.entity = entity;
        this.journal = journal;
        this.self = self;
        this.deleted = deleted;
        read = deleted;
        mergeable = deleted;
    }

    /** Reads them from the journal, in the order of their creation. */
    void read(Outcome<List<EventEnvelope<E>>> outcome) {
        journal.read(READER, read, Outcome.then(outcome, batch -> {
            try {
                for (JsonValue record : batch.records()) {
                    add(EventEnvelope.read(record));
                }
            } catch (ProtocolException e) {
                outcome.failed(Failure.permanent(422, String.valueOf(e.getMessage())));
                return;
            }
            if (batch.more() && !batch.records().isEmpty()) {
                read(outcome);
            } else {
                outcome.succeeded(found);
            }
        }));
    }

    private void add(EventEnvelope<JsonValue> event) throws ProtocolException {
        String replica = event.dot().replica();
        read = read.with(event.dot());
        if (event.seen().covers(deleted) && mergeable.covers(event.seen())) {
            mergeable = mergeable.with(event.dot());
        } else if (replica.startsWith(self) && replica.lastIndexOf('#') == self.length()) {
            found.add(event.with(Records.readEvent(entity, event.event())));
        }
    }
}
