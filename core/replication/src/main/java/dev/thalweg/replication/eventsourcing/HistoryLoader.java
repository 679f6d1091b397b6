package dev.thalweg.replication.eventsourcing;

import dev.thalweg.crdt.Stamp;
import dev.thalweg.crdt.VersionVector;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.replication.Journal;
import dev.thalweg.replication.JournalEntry;
import dev.thalweg.replication.internal.JournalStream;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Reads the stream of an entity into a {@link History}, from the latest state that is valid and readable. Old events are folded
 * on the way, as far as no later record is concurrent with them.
 */
final class HistoryLoader<E, S> {
    /* Ends the attempt with one state of the snapshot. */
    private static final Failure VOID = Failure.permanent(0, "a later event does not depend on this state");

    private final EventSourced<?, E, S> entity;
    private final Journal journal;
    private final String name;
    private final int window;
    private final @Nullable VersionVector limit;
    private final Outcome<Result<E, S>> outcome;
    /* By version divided by the window: the events on which all records from there on depend. */
    private final TreeMap<Integer, VersionVector> floors = new TreeMap<>();
    private EntitySnapshot snapshot = EntitySnapshot.NONE;
    private History<E, S> history;
    private int version;
    private @Nullable Stamp last;
    private @Nullable String replica;
    /* Why the base state cannot be read. A later record may still replace it. */
    private @Nullable Failure unreadable;

    /**
     * The contents of a stream.
     *
     * @param snapshot without the states that are void
     * @param last     the latest timestamp
     * @param replica  the replica id of the node, if it is stored
     */
    record Result<E, S>(History<E, S> history, EntitySnapshot snapshot, int version, @Nullable Stamp last,
            @Nullable String replica) {}

    private interface Step {
        @Nullable
        Failure read(JsonObject record, int version) throws ProtocolException;
    }

    /**
     * Prepares a replay.
     *
     * @param window the number of recent records that are not folded
     * @param limit  if not null, only these events may be folded
     */
    HistoryLoader(EventSourced<?, E, S> entity, Journal journal, String name, int window, @Nullable VersionVector limit,
            Outcome<Result<E, S>> outcome) {
        this.entity = entity;
        this.journal = journal;
        this.name = name;
        this.window = window;
        this.limit = limit;
        this.outcome = outcome;
        history = new History<>(entity, entity.initial(), VersionVector.EMPTY);
    }

    void start() {
        journal.extent(name, Outcome.then(outcome, extent -> {
            version = extent.version();
            if (extent.truncated() == 0 && version < window) {
                attempt();
                return;
            }
            journal.snapshot(name, Outcome.then(outcome, entry -> {
                Failure failure = entry == null ? null : decode(entry, this::readSnapshot);
                // Without truncated records, a snapshot only saves time.
                if (failure != null && extent.truncated() > 0) {
                    outcome.failed(failure);
                } else {
                    attempt();
                }
            }));
        }));
    }

    private @Nullable Failure readSnapshot(JsonObject json, int at) throws ProtocolException {
        JsonValue stamp = json.get("stamp");
        last = stamp == null ? last : later(last, Stamp.read(stamp, "stamp"));
        replica = json.string("replica");
        snapshot = EntitySnapshot.read(json, at);
        return null;
    }

    static Stamp later(@Nullable Stamp one, Stamp other) {
        return one != null && one.compareTo(other) > 0 ? one : other;
    }

    private void attempt() {
        EntitySnapshot.Checkpoint start = snapshot.latest();
        begin(start);
        if (snapshot.earlier() != null && (unreadable != null || limit != null && !limit.covers(start.known()))) {
            retry();
            return;
        }
        floors.clear();
        if (version - start.after() > 2 * window) {
            read(start, this::lowerFloor, () -> replay(start));
        } else {
            replay(start);
        }
    }

    private void retry() {
        snapshot = Objects.requireNonNull(snapshot.earlier());
        attempt();
    }

    private void begin(EntitySnapshot.Checkpoint start) {
        JsonValue json = start.state();
        S state = entity.initial();
        unreadable = null;
        try {
            state = json == null ? state : Records.readState(entity, json, start.known());
        } catch (ProtocolException e) {
            unreadable = unreadable(start.after(), e);
        }
        history = new History<>(entity, state, start.known());
    }

    private @Nullable Failure lowerFloor(JsonObject record, int at) throws ProtocolException {
        if (!Records.isBase(record)) {
            floors.merge(at / window, EventEnvelope.read(record).seen(), VersionVector::meet);
        }
        return null;
    }

    private void replay(EntitySnapshot.Checkpoint start) {
        VersionVector floor = limit;
        for (Map.Entry<Integer, VersionVector> each : floors.descendingMap().entrySet()) {
            floor = floor == null ? each.getValue() : floor.meet(each.getValue());
            each.setValue(floor);
        }
        int at = snapshot.base().after();
        for (JsonValue event : snapshot.events()) {
            Failure failure = guarded(at, () -> add(event, at));
            if (failure != null) {
                outcome.failed(failure);
                return;
            }
        }
        read(start, this::replay, () -> {
            if (unreadable != null) {
                outcome.failed(unreadable);
            } else {
                outcome.succeeded(new Result<>(history, snapshot, version, last, replica));
            }
        });
    }

    private @Nullable Failure replay(JsonObject record, int at) throws ProtocolException {
        if (Records.isBase(record)) {
            readSnapshot(record, at);
            begin(snapshot.base());
            return null;
        }
        VersionVector floor = at % window == 0 ? floors.get(at / window) : null;
        if (floor != null) {
            fold(floor.meet(history.commonPast(version - window)), at - 1);
        }
        return add(record, at);
    }

    private void fold(VersionVector floor, int at) {
        try {
            History.Prefix<S> prefix = history.prefix(floor, false, at);
            if (prefix != null) {
                history.fold(prefix);
            }
        } catch (RuntimeException e) {
            // The first use of the state reports this. Until then, the entity can exchange its events.
            floors.clear();
        }
    }

    private @Nullable Failure add(JsonValue record, int at) throws ProtocolException {
        EventEnvelope<JsonValue> event = EventEnvelope.read(record);
        if (history.seen().contains(event.dot())) {
            return null;
        }
        if (at > snapshot.latest().upTo() && !event.seen().covers(snapshot.latest().known())) {
            if (snapshot.earlier() == null) {
                throw new ProtocolException("its event was created without knowledge of the base state");
            }
            return VOID;
        }
        try {
            history.add(event.with(Records.readEvent(entity, event.event())), at);
        } catch (ProtocolException e) {
            return unreadable(at, e);
        }
        last = later(last, event.stamp());
        return null;
    }

    private void read(EntitySnapshot.Checkpoint start, Step step, Runnable next) {
        int after = Math.max(start.after(), snapshot.base().after());
        new JournalStream(journal, name).read(after, version, (entry, isSnapshot) -> decode(entry, step),
                new Outcome<>() {
                    @Override
                    public void succeeded(@Nullable Void nothing) {
                        next.run();
                    }

                    @Override
                    public void failed(Failure failure) {
                        if (failure.equals(VOID)) {
                            retry();
                        } else {
                            outcome.failed(failure);
                        }
                    }
                });
    }

    private @Nullable Failure decode(JournalEntry entry, Step step) {
        return guarded(entry.version(), () -> step.read(Records.decode(entry), entry.version()));
    }

    private interface Reading {
        @Nullable
        Failure run() throws ProtocolException;
    }

    /* A lost record may be an event of this node, or something that others rely on this node to know. */
    private @Nullable Failure guarded(int at, Reading reading) {
        try {
            return reading.run();
        } catch (ProtocolException | IllegalArgumentException e) {
            return Failure.permanent(Records.GONE, "record " + at + " of " + name
                    + " is damaged, so the node must be started with an empty journal or a new name: "
                    + e.getMessage());
        }
    }

    private Failure unreadable(int at, ProtocolException e) {
        return Failure.permanent(422, "record " + at + " of " + name + " is intact, but the application cannot read "
                + "it. Keep the journal, and use a release that reads this form: " + e.getMessage());
    }
}
