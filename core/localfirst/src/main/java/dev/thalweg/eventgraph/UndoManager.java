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

    /** Ends the current step: later edits become a new one. Clears the redo steps if there were edits. */
    public final void stopCapturing() {
        int now = store.ownEvents();
        if (now > captured) {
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
        return !undo.isEmpty() || store.ownEvents() > captured;
    }

    /** Returns whether there is a step to redo. */
    public final boolean canRedo() {
        return !redo.isEmpty() && store.ownEvents() == captured;
    }

    /**
     * Undoes what is left of the latest step.
     *
     * @return how the document changed
     */
    public final C undo() {
        stopCapturing();
        return revert(undo, redo);
    }

    /**
     * Redoes the last undone step, unless there were other edits since.
     *
     * @return how the document changed
     */
    public final C redo() {
        stopCapturing();
        return revert(redo, undo);
    }

    /** Returns a point to which {@link #rollBack} can return. */
    public final int savepoint() {
        return store.ownEvents();
    }

    /** Reverts the edits since a {@link #savepoint}. They become no step, and what could be redone still can. */
    public final C rollBack(int savepoint) {
        C change = savepoint < store.ownEvents() ? revert(new Step(savepoint, store.ownEvents())) : none();
        if (captured >= savepoint) {
            undo.removeIf(step -> step.from() >= savepoint);
            captured = store.ownEvents();
        }
        return change;
    }

    private C revert(ArrayDeque<Step> from, ArrayDeque<Step> to) {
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

    /** Returns an empty change. */
    abstract C none();

    /** Reverts the remaining effect of a step. Creates no events if there is none. */
    abstract C revert(Step step);

    /** Discards data that is needed only to undo events before this one. */
    void forgetBefore(int event) {}
}
