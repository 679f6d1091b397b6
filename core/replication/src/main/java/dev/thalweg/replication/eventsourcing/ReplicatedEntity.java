package dev.thalweg.replication.eventsourcing;

import dev.thalweg.crdt.VersionVector;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.json.internal.CanonicalJson;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Ids;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Subscription;
import dev.thalweg.platform.Timers;
import dev.thalweg.replication.Journal;
import dev.thalweg.replication.Membership;
import dev.thalweg.replication.Messenger;
import dev.thalweg.replication.eventsourcing.internal.CheckedEntities;
import dev.thalweg.replication.internal.Subscribers;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One node of an event-sourced entity on which several nodes create events concurrently. All nodes with the same events
 * have the same history and state. For many entities that come and go, use an {@link EntityKind}.
 *
 * <p>An entity without a stream in the journal waits for all other members when it opens. One whose stream cannot be
 * read does not open.
 *
 * @param <C> the type of commands
 * @param <E> the type of events
 * @param <S> the type of states
 */
public final class ReplicatedEntity<C, E, S> {
    /*
     * An event of this node is persisted before it is applied, acknowledged to the caller or sent to other nodes.
     * Otherwise its number could be reused after a crash, and two events with the same number would create two
     * histories. Commands are handled one after another, so that each sees the effects of the previous one. Events of
     * other nodes are applied immediately and persisted in the background; the version vector that this node reports
     * contains only durable events.
     */
    private final EventSourced<C, E, S> entity;
    private final Parameters with;
    private final Host host;
    private final CommandQueue commands = new CommandQueue();
    private final Subscribers<Listener<S>> subscribers = new Subscribers<>();
    final EntityJournal<E, S> journal;
    final EventIntake<E, S> intake;
    final EntityExchange<E, S> exchange;
    private final MissingEvents missing;
    /* Whether the journal has records of a command that the history lacks. */
    private boolean storing;

    /**
     * The dependencies and options of a node.
     *
     * @param id         the id of the entity, the same on all nodes
     * @param messenger  sends messages to the other nodes, for this entity only, and defines the name of this node
     * @param membership the nodes of the entity
     * @param timers     the clock and timers
     * @param ids        the source of randomness
     * @param journal    stores the stream {@code events:<id>:<node>}, to which nothing else may write
     * @param options    timing and limits
     * @param reports    receives rejected messages and lost data
     */
    public record Parameters(String id, Messenger messenger, Membership membership, Timers timers, Ids ids,
            Journal journal, EntityOptions options, Reports reports) {}

    /** Receives rejected messages and lost data, for logging. */
    @FunctionalInterface
    public interface Reports {
        /**
         * Called for a rejected message or lost data.
         *
         * @param source the sending node or the journal stream
         * @param what   a description, for humans
         */
        void refused(String source, String what);
    }

    /**
     * Receives new states.
     *
     * @param <S> the type of states
     */
    @FunctionalInterface
    public interface Listener<S> {
        /**
         * Called with the new state after events of this or other nodes were applied. If a listener throws, the others
         * are still notified.
         */
        void changed(S state);

        /**
         * Called once if the entity has closed itself: its journal failed, its state cannot be computed from its events,
         * or it has events that other nodes cannot merge.
         */
        default void closed(Failure reason) {}
    }

    /** What differs between an entity of a kind and a single one. */
    interface Host extends EntityJournal.Writer {
        /** Returns the replica id for a snapshot. */
        String replica();

        /** Returns a replica id whose next number is unused. */
        String replicaForEvents();

        /** Reports when the other nodes have the entity's events, as far as its closing depends on that. */
        void flush(Outcome<@Nullable Void> outcome);

        /**
         * Called once when the entity closes.
         *
         * @param clean whether that was requested, and no command was waiting for other nodes or the journal
         */
        void closed(Failure reason, boolean clean);
    }

    ReplicatedEntity(EventSourced<C, E, S> entity, Parameters with, Host host) {
        this.entity = entity;
        this.with = with;
        this.host = host;
        journal = new EntityJournal<>(entity, with, host, this::journalFailed);
        missing = new MissingEvents(journal, with.journal, with.options.messageBytes());
        EventIntake.Owner owner = new EventIntake.Owner() {
            @Override
            public String replica() {
                return host.replica();
            }

            @Override
            public void changed() {
                ReplicatedEntity.this.changed();
            }

            @Override
            public void fail(Failure reason) {
                ReplicatedEntity.this.fail(reason);
            }

            @Override
            public void diverged(String node, VersionVector deleted) {
                ReplicatedEntity.this.diverged(node, deleted);
            }
        };
        intake = new EventIntake<>(entity, with, journal, commands, owner);
        exchange = new EntityExchange<>(entity, with, journal, intake, missing, owner);
    }

    /**
     * Opens a node and replays its journal. Without a journal, this takes until all other nodes have opened the entity.
     *
     * @param outcome receives the node when it is ready for commands
     */
    public static <C, E, S> void open(EventSourced<C, E, S> entity, Parameters with,
            Outcome<ReplicatedEntity<C, E, S>> outcome) {
        new SingleEntity<>(entity, with, CheckedEntities.of(with.reports)).open(outcome);
    }

    /**
     * Returns the state after all events of this node.
     *
     * @throws IllegalStateException if {@code apply} or the resolver throws, which also closes the entity
     */
    public S state() {
        try {
            return journal.history().state();
        } catch (RuntimeException e) {
            Failure reason = Failure.permanent(500, "entity " + with.id + " is closed, because the application "
                    + "cannot apply its events. They are kept for a release that can. "
                    + journal.history().describeFailure(e));
            fail(reason);
            throw new IllegalStateException(reason.message(), e);
        }
    }

    /** Reports the state, or why there is none. */
    void state(Outcome<S> outcome) {
        S state;
        try {
            state = state();
        } catch (IllegalStateException e) {
            outcome.failed(Failure.permanent(500, String.valueOf(e.getMessage())));
            return;
        }
        outcome.succeeded(state);
    }

    /* Returns null if the entity is closed, or closes because there is no state. */
    private @Nullable S stateIfOpen() {
        try {
            return commands.isClosed() ? null : state();
        } catch (IllegalStateException e) {
            with.reports.refused(journal.name(), String.valueOf(e.getMessage()));
            return null;
        }
    }

    /** Returns the events that are in memory, in the order in which they are applied. */
    public List<EventEnvelope<E>> recent() {
        return journal.history().events();
    }

    /** Returns the version vector of all events of this node. */
    public VersionVector seen() {
        return journal.history().seen();
    }

    /**
     * Returns the events that are only part of a snapshot. All others can be {@linkplain #events read}.
     *
     * @see EventSourced#deletesEvents
     */
    public VersionVector deleted() {
        return journal.deleted();
    }

    /**
     * Reads durable events from the journal, before any resolver, each after those that it depends on.
     *
     * @param after   the events that the caller has: at first {@link #deleted}, and then also the dots of those it has read
     * @param outcome receives some of the other events, and none only if there are none. Fails with the code 410 if the
     *                caller lacks deleted events
     */
    public void events(VersionVector after, Outcome<List<EventEnvelope<E>>> outcome) {
        requireOpen();
        if (!after.covers(deleted())) {
            outcome.failed(Failure.permanent(Records.GONE,
                    "the first events of entity " + with.id + " were deleted; it can be read after " + deleted()));
            return;
        }
        missing.read(with.messenger.self(), after, Outcome.then(outcome, batch -> {
            List<EventEnvelope<E>> events = new ArrayList<>();
            try {
                for (JsonValue record : batch.records()) {
                    EventEnvelope<JsonValue> event = EventEnvelope.read(record);
                    events.add(event.with(Records.readEvent(entity, event.event())));
                }
            } catch (ProtocolException e) {
                outcome.failed(Failure.permanent(422, "entity " + with.id + ": " + e.getMessage()));
                return;
            }
            outcome.succeeded(events);
        }));
    }

    /** Reads the next records for a reader with some events, beginning with the base state if it lacks deleted ones. */
    void recordsAfter(VersionVector read, Outcome<MissingEvents.Batch> outcome) {
        if (read.covers(deleted())) {
            missing.read(with.messenger.self(), read, outcome);
        } else {
            outcome.succeeded(new MissingEvents.Batch(List.of(journal.base()), true));
        }
    }

    /** Returns how often this node has resolved a group of concurrent events, since it has last read its journal. */
    public int resolved() {
        return journal.history().resolved();
    }

    /** Returns a digest of the state and the version vector, which is equal on nodes with the same events. */
    public String digest() {
        return CanonicalJson.digest(JsonObject.of("seen", seen().toJson(), "state", entity.writeState(state())));
    }

    /** Adds a listener for new states. */
    public Subscription subscribe(Listener<S> listener) {
        return subscribers.add(listener);
    }

    /**
     * Handles a command after all earlier ones. After a restart, commands wait until the other nodes have answered, but at
     * most until 1.3 seconds after the opening.
     *
     * @param outcome receives the state once the events are durable on this node. It fails if the journal fails, and
     *                the entity must then be opened again, or if the entity is closed before the result is known. These
     *                failures change nothing, and later commands are handled: code 400 with the message of an
     *                {@link IllegalArgumentException} of the entity's methods, 500 for any other exception, and 413 for an
     *                event of about 16 MiB or more
     */
    public void command(C command, Outcome<S> outcome) {
        requireOpen();
        commands.add(handled -> handle(command, handled), outcome);
    }

    private void requireOpen() {
        commands.requireOpen();
        with.timers.requireThread();
    }

    private void handle(C command, Outcome<S> outcome) {
        S state = stateIfOpen();
        if (state == null) {
            return;
        }
        List<EventEnvelope<E>> created;
        List<JsonObject> records = new ArrayList<>();
        String failing = "the command handler failed";
        try {
            List<E> events = List.copyOf(entity.handle(state, command));
            failing = "apply or the resolver failed for an event of this command in entity " + with.id;
            created = createEvents(state, events);
            failing = "writeEvent failed for an event of this command in entity " + with.id;
            for (EventEnvelope<E> event : created) {
                records.add(EventEnvelope.write(event.with(entity.writeEvent(event.event()))));
            }
        } catch (IllegalArgumentException e) {
            outcome.failed(Failure.permanent(400, String.valueOf(e.getMessage())));
            return;
        } catch (Throwable e) {
            outcome.failed(Failure.permanent(500, failing + ": " + e));
            return;
        }
        for (JsonObject record : records) {
            Failure refusal = Records.refusal(entity, record);
            if (refusal != null) {
                outcome.failed(refusal);
                return;
            }
        }
        if (created.isEmpty()) {
            outcome.succeeded(state);
        } else {
            store(created, records, outcome);
        }
    }

    /* Also applies the events on trial, because one that cannot be applied would stop the entity on all nodes. */
    private List<EventEnvelope<E>> createEvents(S before, List<E> events) {
        List<EventEnvelope<E>> created = new ArrayList<>();
        VersionVector seen = seen();
        S state = before;
        for (E event : events) {
            String replica = host.replicaForEvents();
            EventEnvelope<E> envelope = new EventEnvelope<>(seen.next(replica), seen, journal.tick(replica), event);
            state = journal.history().trial(state, envelope);
            created.add(envelope);
            seen = seen.with(envelope.dot());
        }
        return created;
    }

    private void store(List<EventEnvelope<E>> created, List<JsonObject> records, Outcome<S> outcome) {
        int first = journal.version() + 1;
        storing = true;
        journal.write(records, seen().with(created.get(created.size() - 1).dot()), Outcome.then(outcome, nothing -> {
            storing = false;
            if (commands.isClosed()) {
                return;
            }
            for (int i = 0; i < created.size(); i++) {
                journal.history().add(created.get(i), first + i);
            }
            exchange.publish(records);
            S state = stateIfOpen();
            if (state != null) {
                compact();
                try {
                    outcome.succeeded(state);
                } finally {
                    changed();
                }
            }
        }));
    }

    private void compact() {
        if (journal.needsCompaction() && !storing && !intake.isReplacing() && !commands.isClosed()) {
            journal.compact(exchange.stable(), host.replica());
            // The answers are for the next snapshot.
            exchange.haveOthersAllEvents();
        }
    }

    /*
     * Notifies the listeners without checking whether the state changed, which would require comparing the whole state.
     * Without listeners, the state is not even computed.
     */
    private void changed() {
        S state = subscribers.isEmpty() ? null : stateIfOpen();
        compact();
        if (state != null) {
            notifyListeners(listener -> listener.changed(state));
        }
    }

    private void notifyListeners(Consumer<Listener<S>> call) {
        Queue<Runnable> calls = new ArrayDeque<>();
        subscribers.queue(calls, call);
        Subscribers.run(calls);
    }

    /**
     * Reports when all earlier commands were handled and the other nodes have their events. Nodes that do not respond
     * for more than a second are ignored. Later commands wait. Call this before {@link #close} to lose nothing. An entity
     * of a kind does not wait for other nodes, because they also get its events while it is closed.
     */
    public void flush(Outcome<@Nullable Void> outcome) {
        requireOpen();
        if (commands.hasWaiting()) {
            commands.add(host::flush, outcome);
        } else {
            // Only commands wait for the check after a restart.
            commands.addFirst(host::flush, outcome);
        }
    }

    /** Sets whether commands wait. */
    void hold(boolean holds) {
        commands.hold(holds);
    }

    /** Returns whether nothing would be interrupted by {@link #close}. */
    boolean isIdle() {
        return !commands.isRunning() && !journal.isWriting();
    }

    /** Stops the node. Commands without a result fail, although their events may already be durable. */
    public void close() {
        end(Failure.permanent(0, "entity " + with.id + " of node " + with.messenger.self() + " was closed"),
                !commands.isHeld() && !commands.isRunning());
    }

    private void end(Failure reason, boolean clean) {
        if (!commands.isClosed()) {
            exchange.close();
            try {
                commands.close(reason);
            } finally {
                host.closed(reason, clean);
            }
        }
    }

    private void journalFailed(Failure failure) {
        if (!commands.isClosed()) {
            with.reports.refused(journal.name(), failure.message());
            fail(failure);
        }
    }

    /* This runs between two commands, so that none is confirmed after the events were read. */
    private void diverged(String node, VersionVector deleted) {
        UnmergedEvents<E> unmerged = new UnmergedEvents<>(entity, missing, with.messenger.self(), deleted);
        commands.addFirst(done -> journal.whenDurable(Outcome.then(done, nothing -> unmerged.read(done))),
                new Outcome<List<EventEnvelope<E>>>() {
                    @Override
                    public void succeeded(List<EventEnvelope<E>> events) {
                        String result = events.size() + " of them are of this node";
                        try {
                            if (!events.isEmpty()) {
                                entity.returned(with.id, List.copyOf(events));
                                result += ", and were passed to EventSourced.returned";
                            }
                        } catch (RuntimeException e) {
                            result += ", and EventSourced.returned has thrown " + e;
                        }
                        end(result);
                    }

                    @Override
                    public void failed(Failure failure) {
                        end("Those of this node cannot be read: " + failure.message());
                    }

                    private void end(String result) {
                        if (!commands.isClosed()) {
                            String reason = "it has events that cannot be merged, because their author lacked events "
                                    + "that node " + node + " has deleted. " + result + ". See the manual on backups";
                            with.reports.refused(journal.name(), reason);
                            fail(Failure.permanent(409, "entity " + with.id + " is closed: " + reason));
                        }
                    }
                });
    }

    /** Closes the entity, and tells its listeners why. */
    void fail(Failure reason) {
        if (!commands.isClosed()) {
            try {
                end(reason, false);
            } finally {
                notifyListeners(listener -> listener.closed(reason));
            }
        }
    }
}
