package dev.thalweg.replication.eventsourcing;

import dev.thalweg.crdt.Stamp;
import dev.thalweg.crdt.VersionVector;
import dev.thalweg.json.CompactJson;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.replication.JournalLimits;
import dev.thalweg.replication.StreamExtent;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The events of an entity's node: all in its stream of the journal, and the recent ones in a {@link History}. Records become
 * durable in order, so never before one on which they depend.
 */
final class EntityJournal<E, S> {
    private final EventSourced<?, E, S> entity;
    private final ReplicatedEntity.Parameters with;
    private final String name;
    private final Writer writer;
    private final Consumer<Failure> broken;
    private History<E, S> history;
    private EntitySnapshot snapshot = EntitySnapshot.NONE;
    /* Includes the records that are being written. */
    private int version;
    private int compacted;
    private int writes;
    private VersionVector durable = VersionVector.EMPTY;
    private @Nullable Stamp last;
    private @Nullable String storedReplica;

    /** Appends records to the stream, in the order of the calls. */
    interface Writer {
        /**
         * Appends records, possibly none.
         *
         * @param first the version of the first record
         * @param done  called when they and all earlier ones are durable, and later reads of the stream see them
         */
        void append(int first, List<JsonObject> records, Outcome<@Nullable Void> done);
    }

    /** @param broken called when a write has failed. What the stream contains is then unknown until it is read again */
    EntityJournal(EventSourced<?, E, S> entity, ReplicatedEntity.Parameters with, Writer writer,
            Consumer<Failure> broken) {
        this.entity = entity;
        this.with = with;
        this.writer = writer;
        this.broken = broken;
        name = Records.stream(with.id(), with.messenger().self());
        history = new History<>(entity, entity.initial(), VersionVector.EMPTY);
    }

    /**
     * Reads the stream. Nothing may be written meanwhile.
     *
     * @param limit if not null, an event that depends only on these can be added afterwards
     */
    void load(@Nullable VersionVector limit, Outcome<@Nullable Void> outcome) {
        new HistoryLoader<>(entity, with.journal(), name, with.options().snapshotEvery(), limit,
                Outcome.<HistoryLoader.Result<E, S>>then(outcome, read -> {
                    history = read.history();
                    snapshot = read.snapshot();
                    version = read.version();
                    compacted = limit == null ? snapshot.latest().upTo() : version;
                    durable = history.seen();
                    storedReplica = read.replica();
                    witness(read.last());
                    outcome.succeeded(null);
                })).start();
    }

    String name() {
        return name;
    }

    History<E, S> history() {
        return history;
    }

    EntitySnapshot snapshot() {
        return snapshot;
    }

    int version() {
        return version;
    }

    VersionVector durable() {
        return durable;
    }

    /** Returns the events that only the base state has. */
    VersionVector deleted() {
        return snapshot.base().known();
    }

    @Nullable
    String storedReplica() {
        return storedReplica;
    }

    boolean isWriting() {
        return writes > 0;
    }

    /** Returns a timestamp that is later than all known ones. */
    Stamp tick(String replica) {
        Stamp next = Stamp.after(last, Math.floor(with.timers().now()), replica);
        last = next;
        return next;
    }

    void witness(@Nullable Stamp stamp) {
        last = stamp == null ? last : HistoryLoader.later(last, stamp);
    }

    /** Returns the base state as a message. */
    JsonObject base() {
        return snapshot.baseJson(entity, last);
    }

    /**
     * Appends records.
     *
     * @param events all events of the stream afterwards
     */
    void write(List<JsonObject> records, VersionVector events, Outcome<@Nullable Void> done) {
        int first = version + 1;
        version += records.size();
        writes++;
        writer.append(first, records, new Outcome<>() {
            @Override
            public void succeeded(@Nullable Void nothing) {
                writes--;
                durable = durable.join(events);
                done.succeeded(null);
            }

            @Override
            public void failed(Failure failure) {
                try {
                    broken.accept(failure);
                } finally {
                    done.failed(failure);
                }
            }
        });
    }

    /** Reports when all records so far are durable. */
    void whenDurable(Outcome<@Nullable Void> done) {
        if (writes == 0) {
            done.succeeded(null);
        } else {
            write(List.of(), VersionVector.EMPTY, done);
        }
    }

    /** Continues from the base state of another node, which includes all events of this one. */
    void adopt(BaseState<S> base, String replica, Outcome<@Nullable Void> done) {
        witness(base.stamp());
        history = new History<>(entity, base.state(), base.known());
        compacted = version + 1;
        snapshot = new EntitySnapshot(new EntitySnapshot.Checkpoint(base.json(), base.known(), compacted, compacted),
                List.of(), null, null);
        write(List.of(snapshot.toJson(entity, last, replica)), base.known(), done);
    }

    /** Returns whether there are enough new records for a snapshot. */
    boolean needsCompaction() {
        return version - compacted >= with.options().snapshotEvery();
    }

    /**
     * Folds old events and writes a snapshot. The history must have the events of all records. Failures are only reported,
     * because the records still exist.
     *
     * @param stable the events that all members have
     */
    void compact(VersionVector stable, String replica) {
        compacted = version;
        byte[] bytes;
        try {
            if (!fold(stable)) {
                return;
            }
            bytes = CompactJson.encode(snapshot.toJson(entity, last, replica));
            JournalLimits.record(bytes);
        } catch (RuntimeException | ProtocolException e) {
            with.reports().refused(name, "no snapshot can be written: " + e);
            return;
        }
        int base = snapshot.base().after();
        Outcome<StreamExtent> saved = new Outcome<>() {
            @Override
            public void succeeded(StreamExtent extent) {
                if (entity.deletesEvents() && extent.truncated() < base) {
                    with.journal().truncate(name, base, this);
                }
            }

            @Override
            public void failed(Failure failure) {
                with.reports().refused(name, failure.message());
            }
        };
        whenDurable(Outcome.then(Outcome.ignored(), nothing -> with.journal().save(name, base, bytes, saved)));
    }

    /* Returns whether there was something to fold. */
    private boolean fold(VersionVector stable) throws ProtocolException {
        VersionVector settled = stable.join(history.commonPast(version - with.options().snapshotEvery()));
        History.Prefix<S> recent = history.prefix(settled, false, version);
        if (recent == null) {
            return false;
        }
        History.Prefix<S> agreed = history.prefix(stable, true, version);
        EntitySnapshot.Checkpoint latest = agreed != null && agreed.known().equals(recent.known()) ? null
                : checkpoint(recent);
        if (agreed == null) {
            snapshot = new EntitySnapshot(snapshot.base(), snapshot.events(), snapshot.stable(), latest);
        } else if (entity.deletesEvents()) {
            List<JsonValue> events = new ArrayList<>();
            for (JsonValue event : snapshot.events()) {
                if (!agreed.known().contains(EventEnvelope.read(event).dot())) {
                    events.add(event);
                }
            }
            snapshot = new EntitySnapshot(checkpoint(agreed), events, null, latest);
        } else {
            snapshot = new EntitySnapshot(snapshot.base(), snapshot.events(), checkpoint(agreed), latest);
        }
        history.fold(recent);
        return true;
    }

    private EntitySnapshot.Checkpoint checkpoint(History.Prefix<S> prefix) {
        return new EntitySnapshot.Checkpoint(entity.writeState(prefix.state()), prefix.known(),
                Math.max(prefix.after(), snapshot.base().after()), version);
    }
}
