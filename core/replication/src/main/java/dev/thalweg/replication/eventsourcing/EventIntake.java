package dev.thalweg.replication.eventsourcing;

import dev.thalweg.crdt.VersionVector;
import dev.thalweg.crdt.internal.HybridClock;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Adds the events and base states of other nodes to an entity, each when its dependencies are there. */
final class EventIntake<E, S> {
    /*
     * An event that is concurrent with folded ones needs a history that starts earlier, which is read from the journal.
     * That and the adoption of a base state replace the history, so they run between two commands, and other events wait.
     */
    private final EventSourced<?, E, S> entity;
    private final ReplicatedEntity.Parameters with;
    private final EntityJournal<E, S> journal;
    private final CommandQueue commands;
    private final Owner owner;
    private final List<Outcome<@Nullable Void>> waiting = new ArrayList<>();
    private PendingEvents<Received<E>> pending;
    private int replacements;
    private int forgotten;

    /** The entity. */
    interface Owner {
        /** Returns the replica id for a snapshot. */
        String replica();

        /** Called after events were added. */
        void changed();

        /** Closes the entity. */
        void fail(Failure reason);

        /** Returns the events that a node cannot merge, given those that it has deleted, and then closes the entity. */
        void diverged(String node, VersionVector deleted);
    }

    private record Received<E>(E event, JsonObject record) {}

    EventIntake(EventSourced<?, E, S> entity, ReplicatedEntity.Parameters with, EntityJournal<E, S> journal,
            CommandQueue commands, Owner owner) {
        this.entity = entity;
        this.with = with;
        this.journal = journal;
        this.commands = commands;
        this.owner = owner;
        pending = new PendingEvents<>(with.options().maxWaiting());
    }

    /** Returns the last event of each replica that this node has in any form. */
    VersionVector received() {
        return pending.addedTo(journal.history().seen());
    }

    /** Drops the events whose dependencies are missing. */
    void forgetPending() {
        forgotten++;
        pending = new PendingEvents<>(with.options().maxWaiting());
    }

    /** Returns the number of calls to {@link #forgetPending}. */
    int forgotten() {
        return forgotten;
    }

    /**
     * Keeps an event for the next {@link #drain}.
     *
     * @return false if it cannot be merged, because it is concurrent with deleted events
     */
    boolean add(JsonValue json) throws ProtocolException {
        EventEnvelope<JsonValue> event = EventEnvelope.read(json);
        if (journal.history().seen().contains(event.dot())) {
            return true;
        }
        if (!event.seen().covers(journal.deleted())) {
            return false;
        }
        HybridClock.of(event.dot().replica(), with.options().maxDrift()).witness(event.stamp(), with.timers().now());
        Received<E> received = new Received<>(Records.readEvent(entity, event.event()), (JsonObject) json);
        if (!pending.add(event.with(received))) {
            drain();
            if (!pending.add(event.with(received))) {
                throw new ProtocolException(
                        "too many events have missing dependencies, the limit is " + with.options().maxWaiting());
            }
        }
        return true;
    }

    /** Applies and persists the events whose dependencies are there. */
    void drain() {
        if (replacements > 0 || commands.isClosed()) {
            return;
        }
        History<E, S> history = journal.history();
        List<JsonObject> records = new ArrayList<>();
        EventEnvelope<Received<E>> late = null;
        for (var event = pending.next(history.seen()); event != null; event = pending.next(history.seen())) {
            if (event.seen().covers(history.folded())) {
                records.add(event.event().record);
                history.add(event.with(event.event().event), journal.version() + records.size());
                journal.witness(event.stamp());
            } else if (event.seen().covers(journal.deleted())) {
                late = event;
                pending.add(late);
                break;
            }
        }
        if (!records.isEmpty()) {
            journal.write(records, history.seen(), Outcome.ignored());
        }
        if (late != null) {
            VersionVector limit = late.seen();
            replaceHistory(done -> journal.load(limit, done));
        }
        if (!records.isEmpty()) {
            owner.changed();
        }
    }

    /** Continues from another node's base state, if that has all events of this node and further ones. */
    void adopt(BaseState<S> base) {
        if (!isBehind(base)) {
            return;
        }
        replaceHistory(done -> {
            if (isBehind(base)) {
                journal.adopt(base, owner.replica(), done);
            } else {
                done.succeeded(null);
            }
        });
    }

    private boolean isBehind(BaseState<S> base) {
        return journal.history().seen().compare(base.known()) == VersionVector.Order.BEFORE;
    }

    /** Returns whether the history is about to be replaced, and must not be folded. */
    boolean isReplacing() {
        return replacements > 0;
    }

    private void replaceHistory(Consumer<Outcome<@Nullable Void>> task) {
        replacements++;
        commands.addFirst(done -> journal.whenDurable(Outcome.then(done, nothing -> task.accept(done))),
                new Outcome<@Nullable Void>() {
                    @Override
                    public void succeeded(@Nullable Void nothing) {
                        replacements--;
                        VersionVector before = journal.history().seen();
                        drain();
                        resume();
                        if (before.equals(journal.history().seen())) {
                            owner.changed();
                        }
                    }

                    @Override
                    public void failed(Failure failure) {
                        replacements--;
                        owner.fail(failure);
                        resume();
                    }
                });
    }

    private void resume() {
        List<Outcome<@Nullable Void>> callers = List.copyOf(waiting);
        waiting.clear();
        callers.forEach(this::whenStored);
    }

    /** Reports when all events so far are durable, except for those whose dependencies are missing. */
    void whenStored(Outcome<@Nullable Void> outcome) {
        if (replacements > 0) {
            waiting.add(outcome);
        } else {
            journal.whenDurable(outcome);
        }
    }
}
