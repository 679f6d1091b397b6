package dev.thalweg.replication.eventsourcing;

import dev.thalweg.crdt.Dot;
import dev.thalweg.crdt.VersionVector;
import dev.thalweg.json.CompactJson;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.replication.Journal;
import dev.thalweg.replication.JournalEntry;
import dev.thalweg.replication.internal.JournalStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads from an entity's stream the events that another node or the application lacks. */
final class MissingEvents {
    private static final Failure FULL = Failure.permanent(0, "the batch is full");

    private final EntityJournal<?, ?> events;
    private final Journal journal;
    private final int maxBytes;
    /* By reader: where its last batch has ended, so that a long stream is read only once. */
    private final Map<String, Position> positions = new HashMap<>();

    /** A reader that has these events has all records up to the version. */
    private record Position(VersionVector events, int version) {}

    /**
     * Events in causal order.
     *
     * @param more whether further ones are missing
     */
    record Batch(List<JsonValue> records, boolean more) {}

    /** @param maxBytes the approximate maximum size of a batch with several events */
    MissingEvents(EntityJournal<?, ?> events, Journal journal, int maxBytes) {
        this.events = events;
        this.journal = journal;
        this.maxBytes = maxBytes;
    }

    /** Reads the first durable events that a reader lacks. */
    void read(String reader, VersionVector has, Outcome<Batch> outcome) {
        new Scan(reader, has, outcome).start();
    }

    private int lastRecordIn(String reader, VersionVector has) {
        int after = Math.max(events.snapshot().base().after(), events.history().lastRecordIn(has, events.version()));
        for (EntitySnapshot each = events.snapshot(); each != null; each = each.earlier()) {
            after = has.covers(each.latest().known()) ? Math.max(after, each.latest().after()) : after;
        }
        Position position = positions.get(reader);
        return position != null && has.covers(position.events) ? Math.max(after, position.version) : after;
    }

    private final class Scan implements Outcome<@Nullable Void> {
        private final String reader;
        private final Outcome<Batch> outcome;
        private final VersionVector durable = events.durable();
        private final List<JsonValue> found = new ArrayList<>();
        private VersionVector has;
        private int version;
        private int bytes;

        Scan(String reader, VersionVector has, Outcome<Batch> outcome) {
            this.reader = reader;
            this.has = has;
            this.outcome = outcome;
        }

        void start() {
            for (JsonValue record : events.snapshot().events()) {
                Failure failure = add(record, CompactJson.encode(record).length);
                if (failure != null) {
                    failed(failure);
                    return;
                }
            }
            version = lastRecordIn(reader, has);
            new JournalStream(journal, events.name()).read(version, events.version(), (entry, isSnapshot) -> {
                try {
                    JsonObject record = Records.decode(entry);
                    Failure failure = Records.isBase(record) ? null
                            : add(record, ((JournalEntry.Intact) entry).bytes().length);
                    version = failure == null ? entry.version() : version;
                    return failure;
                } catch (ProtocolException e) {
                    return damaged(e);
                }
            }, this);
        }

        private @Nullable Failure add(JsonValue record, int size) {
            try {
                Dot dot = EventEnvelope.read(record).dot();
                if (has.contains(dot)) {
                    return null;
                }
                if (!durable.contains(dot) || !found.isEmpty() && bytes + size > maxBytes) {
                    return FULL;
                }
                found.add(record);
                bytes += size;
                has = has.with(dot);
                return null;
            } catch (ProtocolException e) {
                return damaged(e);
            }
        }

        private Failure damaged(ProtocolException e) {
            return Failure.permanent(Records.GONE,
                    "record " + (version + 1) + " of " + events.name() + " is damaged: " + e.getMessage());
        }

        @Override
        public void succeeded(@Nullable Void nothing) {
            positions.put(reader, new Position(has, version));
            outcome.succeeded(new Batch(found, !has.covers(durable)));
        }

        @Override
        public void failed(Failure failure) {
            if (failure.equals(FULL)) {
                succeeded(null);
            } else {
                outcome.failed(failure);
            }
        }
    }
}
