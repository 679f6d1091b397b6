package dev.thalweg.replication.eventsourcing;

import dev.thalweg.crdt.VersionVector;
import dev.thalweg.json.CompactJson;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.replication.Journal;
import dev.thalweg.replication.JournalEntry;
import dev.thalweg.replication.JournalStream;
import dev.thalweg.replication.StreamExtent;
import dev.thalweg.replication.Subscribers;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Persists the events of an entity's node. Records that are added during a write are written together afterwards, and a
 * snapshot replaces old records. Journal calls take effect in order, so a record is never durable before one on which
 * it depends.
 */
final class EntityJournal {
    private static final int DAMAGED = 410;

    private final JournalStream stream;
    private final String name;
    private final ReplicatedEntity.Reports reports;
    private final Owner owner;
    private final List<JsonValue> records = new ArrayList<>();
    private final List<Outcome<@Nullable Void>> waiting = new ArrayList<>();
    private boolean writing;

    /** The entity to which the journal belongs. */
    interface Owner {
        /** Applies a stored record or snapshot. */
        void restore(JournalEntry entry) throws ProtocolException;

        /** Returns all events in the records so far, written or not. */
        VersionVector seen();

        /** Called when these events are durable. */
        void durable(VersionVector events);

        /** Called when the journal failed. What it contains is unknown until the entity is opened again. */
        void broken(Failure failure);
    }

    EntityJournal(Journal journal, String name, ReplicatedEntity.Reports reports, Owner owner) {
        this.stream = new JournalStream(journal, name);
        this.name = name;
        this.reports = reports;
        this.owner = owner;
    }

    /**
     * Passes all stored entries to the owner.
     *
     * @param outcome fails if an entry cannot be read
     */
    void replay(Outcome<@Nullable Void> outcome) {
        stream.replay((entry, snapshot) -> restore(entry), outcome);
    }

    /* A lost record may be an event of this node, or something that others rely on this node to know. */
    private @Nullable Failure restore(JournalEntry entry) {
        try {
            owner.restore(entry);
            return null;
        } catch (ProtocolException | IllegalArgumentException e) {
            return Failure.permanent(DAMAGED, "record " + entry.version() + " of " + name
                    + " is damaged, so the node must be started with an empty journal or a new name: "
                    + e.getMessage());
        }
    }

    /** Adds a record to the next write. */
    void add(JsonValue record) {
        records.add(record);
    }

    /**
     * Persists all added records.
     *
     * @param done called when they are durable
     */
    void write(Outcome<@Nullable Void> done) {
        waiting.add(done);
        if (!writing) {
            writeNow();
        }
    }

    private void writeNow() {
        List<Outcome<@Nullable Void>> callbacks = new ArrayList<>(waiting);
        waiting.clear();
        if (records.isEmpty()) {
            complete(callbacks);
            return;
        }
        List<byte[]> bytes = new ArrayList<>(records.size());
        for (JsonValue record : records) {
            bytes.add(CompactJson.encode(record));
        }
        records.clear();
        VersionVector included = owner.seen();
        writing = true;
        stream.append(bytes, new Outcome<>() {
            @Override
            public void succeeded(StreamExtent extent) {
                owner.durable(included);
                writing = false;
                try {
                    complete(callbacks);
                } finally {
                    if (!writing && (!records.isEmpty() || !waiting.isEmpty())) {
                        writeNow();
                    }
                }
            }

            @Override
            public void failed(Failure failure) {
                reports.refused(name, failure.message());
                owner.broken(failure);
                callbacks.forEach(each -> each.failed(failure));
            }
        });
    }

    private static void complete(List<Outcome<@Nullable Void>> callbacks) {
        Queue<Runnable> calls = new ArrayDeque<>();
        for (Outcome<@Nullable Void> each : callbacks) {
            calls.add(() -> each.succeeded(null));
        }
        Subscribers.run(calls);
    }

    /** Returns whether a write is in progress. */
    boolean writing() {
        return writing;
    }

    /** Returns whether all added records are durable and there are enough of them for a snapshot. */
    boolean isReadyForSnapshot(int enough) {
        return stream.records() >= enough && !writing && records.isEmpty();
    }

    /** Replaces all records by a snapshot. Failures are only reported. */
    void snapshot(JsonObject json) {
        stream.compact(stream.version(), CompactJson.encode(json), new Outcome<>() {
            @Override
            public void succeeded(StreamExtent extent) {}

            /* The records still exist. */
            @Override
            public void failed(Failure failure) {
                reports.refused(name, failure.message());
            }
        });
    }
}
