package dev.thalweg.eventgraph;

import java.util.ArrayDeque;

/**
 * Undo and redo of the edits that this replica made since the manager was created, step by step. An undo is a normal
 * edit, which other replicas receive like any other.
 *
 * <p>Edits of other agents are never undone. If they have changed what a step did, only the rest of the step is undone;
 * the undo of a step with nothing left returns an empty change, and the next call undoes the step before it.
 *
 * @param <C> the type of a change
 */
public abstract sealed class UndoManager<C> permits TextUndoManager, ListUndoManager, TableUndoManager {
    /** The default number of steps that can be undone. */
    public static final int DEFAULT_STEPS = 1000;

    private final EventStore store;
    private final int maxSteps;
    private final ArrayDeque<Step> undo = new ArrayDeque<>();
    private final ArrayDeque<Step> redo = new ArrayDeque<>();
    private int captured;
    private boolean open;
    /* The events of this replica that are in no step, and the first one of the running call that makes such, or -1. */
    private final Ranges offStack = new Ranges();
    private int offStackFrom = -1;

    /** Consecutive events of this replica, by sequence number: the edits of a step, or the events that undid it. */
    record Step(int from, int to) {}

    UndoManager(EventStore store, int maxSteps) {
        if (maxSteps < 1) {
            throw new IllegalArgumentException("maxSteps must be at least 1, was " + maxSteps);
        }
        this.store = store;
        this.maxSteps = maxSteps;
        captured = store.ownEvents();
    }

    /** Makes all edits from now on one step, until {@link #endUndoStep}, an undo, a redo or the next call of this method. */
    public final void beginUndoStep() {
        endUndoStep();
        open = true;
    }

    /** Ends the current step, also one of {@link #beginUndoStep}. */
    public final void endUndoStep() {
        open = false;
        stopCapturing();
    }

    /** Runs edits that belong to no step. What could be redone still can, and undo treats them like those of another agent. */
    public final void editWithoutUndo(Runnable edits) {
        if (offStackFrom >= 0) {
            edits.run();
            return;
        }
        int from = store.ownEvents();
        offStackFrom = from;
        try {
            edits.run();
        } finally {
            offStackFrom = -1;
            if (store.ownEvents() > from) {
                offStack.add(from, store.ownEvents() - from);
                captured = captured >= from ? store.ownEvents() : captured;
            }
        }
    }

    /* Returns the number after the last event that a step can have so far. */
    private int recorded() {
        return offStackFrom < 0 ? store.ownEvents() : offStackFrom;
    }

    /**
     * Ends the current step, unless {@link #beginUndoStep} has begun it: later edits become a new one. Clears the redo steps if
     * there were edits.
     */
    public final void stopCapturing() {
        int now = recorded();
        if (now > captured && !open) {
            undo.addLast(new Step(captured, now));
            if (undo.size() > maxSteps) {
                undo.removeFirst();
                forgetBefore(event(undo.getFirst().from()));
            }
            redo.clear();
            captured = now;
        }
    }

    /** Returns whether there is a step to undo. */
    public final boolean canUndo() {
        return !undo.isEmpty() || recorded() > captured;
    }

    /** Returns whether there is a step to redo. */
    public final boolean canRedo() {
        return !redo.isEmpty() && recorded() <= captured;
    }

    /**
     * Undoes what is left of the latest step.
     *
     * @return how the document changed
     */
    public final C undo() {
        return revert(undo, redo);
    }

    /**
     * Redoes the last undone step, unless there were other edits since.
     *
     * @return how the document changed
     */
    public final C redo() {
        return revert(redo, undo);
    }

    /** Returns a point to which {@link #rollBack} can return. */
    public final int savepoint() {
        return store.ownEvents();
    }

    /** Reverts the edits since a {@link #savepoint}. They become no step, and what could be redone still can. */
    public final C rollBack(int savepoint) {
        offStack.removeFrom(savepoint);
        C change = savepoint < store.ownEvents() ? revert(new Step(savepoint, store.ownEvents())) : none();
        if (captured >= savepoint) {
            undo.removeIf(step -> step.from() >= savepoint);
            captured = store.ownEvents();
        }
        return change;
    }

    private C revert(ArrayDeque<Step> from, ArrayDeque<Step> to) {
        if (offStackFrom >= 0) {
            throw new IllegalStateException("undo and redo are not possible during editWithoutUndo");
        }
        endUndoStep();
        C change = from.isEmpty() ? none() : revert(from.removeLast());
        if (store.ownEvents() > captured) {
            to.addLast(new Step(captured, store.ownEvents()));
            captured = store.ownEvents();
        }
        return change;
    }

    /** Returns the local version of one of the replica's own events. */
    final int event(int number) {
        return store.graph().find(store.graph().agents().find(store.agent()), number);
    }

    /** Returns whether one of the replica's own events belongs to no step. */
    final boolean isOffStack(int number) {
        int range = offStack.find(number);
        return range < offStack.size() && offStack.start(range) <= number;
    }

    /** Returns how many events from one on, at most a limit, have the same result of {@link #isOffStack}. */
    final int alike(int number, int limit) {
        int range = offStack.find(number);
        return range == offStack.size() ? limit
                : Math.min(limit, (isOffStack(number) ? offStack.end(range) : offStack.start(range)) - number);
    }

    /** Returns whether undo must keep an event, because another agent has made it or it belongs to no step. */
    final boolean isForeign(EventId event) {
        return !event.agent().equals(store.agent()) || isOffStack(event.sequence());
    }

    /** Returns an empty change. */
    abstract C none();

    /** Reverts the remaining effect of a step. Creates no events if there is none. */
    abstract C revert(Step step);

    /** Discards data that is needed only to undo events before this one. */
    void forgetBefore(int event) {}
}
