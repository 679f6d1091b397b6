package dev.thalweg.sync.internal;

import dev.thalweg.eventgraph.UndoManager;
import dev.thalweg.json.JsonValue;
import dev.thalweg.platform.Subscription;
import dev.thalweg.platform.internal.ThrowableCollector;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Makes the edits of an application in a document, undoes them, and reports all changes to listeners.
 *
 * @param <C> the type of a change
 */
public abstract class Editor<C> {
    /** The maximum size of a row or an element, in characters of JSON. An event cannot be sent in parts. */
    public static final int MAX_VALUE = 1_000_000;

    /** Called before each edit; throws an exception to reject it. */
    public Runnable check = () -> {};
    /** Called after each edit, before the listeners. */
    public Runnable edited = () -> {};

    private final List<Listener<C>> listeners = new ArrayList<>();
    private final ArrayDeque<Runnable> notifications = new ArrayDeque<>();
    private boolean notifying;
    /* Created for the first edit, so that it ignores the events of the same agent that were loaded before. */
    private @Nullable UndoManager<C> undo;

    /**
     * Receives changes in the order in which they were made.
     *
     * @param <C> the type of a change
     */
    @FunctionalInterface
    public interface Listener<C> {
        /** Called after a change, with whether this replica made it. */
        void changed(C change, boolean local);
    }

    Editor() {}

    abstract UndoManager<C> newUndoManager();

    abstract boolean isEmpty(C change);

    /** Adds a listener. */
    public final Subscription subscribe(Listener<C> listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    /** Reports a change that another replica has made. */
    public final void merged(C change) {
        mergedAll(List.of(change));
    }

    /** Reports changes that other replicas have made. */
    final void mergedAll(List<C> changes) {
        changes.forEach(change -> enqueue(change, false));
        notifyListeners();
    }

    /** Must be called before each edit. */
    final UndoManager<C> editing() {
        check.run();
        return steps();
    }

    /** Returns the undo manager, with which an application chooses its steps. */
    public final UndoManager<C> steps() {
        if (undo == null) {
            undo = newUndoManager();
        }
        return undo;
    }

    /** Must be called after each edit. Returns whether it has changed the contents. */
    final boolean done(C change) {
        edited.run();
        enqueue(change, true);
        notifyListeners();
        return !isEmpty(change);
    }

    private void enqueue(C change, boolean local) {
        if (isEmpty(change)) {
            return;
        }
        for (Listener<C> listener : listeners) {
            notifications.add(() -> {
                if (listeners.contains(listener)) {
                    listener.changed(change, local);
                }
            });
        }
    }

    /* If a listener edits, the other listeners receive that change after the current one. */
    private void notifyListeners() {
        if (!notifying) {
            notifying = true;
            ThrowableCollector thrown = new ThrowableCollector();
            while (!notifications.isEmpty()) {
                thrown.execute(notifications.removeFirst(), Runnable::run);
            }
            notifying = false;
            thrown.rethrow();
        }
    }

    /** Forgets all steps, because the document was replaced. */
    final void forgetSteps() {
        undo = null;
    }

    /** Ends the current undo step, also one that the application has begun. */
    public final void endUndoStep() {
        if (undo != null) {
            undo.endUndoStep();
        }
    }

    /** Ends the current undo step, unless the application has begun it. */
    public final void stopCapturing() {
        if (undo != null) {
            undo.stopCapturing();
        }
    }

    /** Returns a task that reverts the edits from now on, so that they become no step. */
    public final Runnable savepoint() {
        UndoManager<C> manager = steps();
        int savepoint = manager.savepoint();
        return () -> done(manager.rollBack(savepoint));
    }

    /** Returns whether there is a step to undo. */
    public final boolean canUndo() {
        return undo != null && undo.canUndo();
    }

    /** Returns whether there is a step to redo. */
    public final boolean canRedo() {
        return undo != null && undo.canRedo();
    }

    /** Undoes the latest step of this replica. Returns whether that had an effect. */
    public final boolean undo() {
        endUndoStep();
        return canUndo() && done(editing().undo());
    }

    /** Redoes the last undone step. Returns whether that had an effect. */
    public final boolean redo() {
        endUndoStep();
        return canRedo() && done(editing().redo());
    }

    static void requireSendable(JsonValue value, String what) {
        int length = value.toJson().length();
        if (length > MAX_VALUE) {
            throw new IllegalArgumentException(
                    what + " has " + length + " characters as JSON, the limit is " + MAX_VALUE);
        }
    }
}
