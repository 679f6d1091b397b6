package dev.thalweg.undo;

import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.internal.CurrentEdit;
import dev.thalweg.dds.internal.OperationObserver;
import dev.thalweg.dds.internal.Restores;
import dev.thalweg.dds.internal.WithdrawalObserver;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Records the edits of one channel for an {@link UndoRedoStackManager}. Pending operations are queued in the order of
 * submission, in which they are also acknowledged.
 *
 * @param <O> the operations
 */
abstract class Tracker<O> implements OperationObserver<O>, WithdrawalObserver {
    final UndoRedoStackManager manager;
    final SharedObject<? extends O, ?> channel;
    final Restores restores;
    final CurrentEdit currentEdit;
    private final ArrayDeque<PendingEdit> pendingEdits = new ArrayDeque<>();
    /* Includes those of them that undo, redo or repair something. */
    private final ArrayDeque<PendingEdit> reverts = new ArrayDeque<>();
    boolean closed;
    /** The client id of the last remote operation. */
    String lastRemoteClient = "";
    /** The client id under which this client's last operation was sequenced. */
    String localClient = "";
    private @Nullable PendingEdit nextEdit;
    /* The record of the operation of a restore that is being applied. */
    private @Nullable PendingEdit restoreEdit;

    /** A pending operation, and the actions when it is acknowledged or rolled back. */
    static class PendingEdit {
        @Nullable
        Object operation;
        /** Whether the operation has been sequenced, rolled back or dropped. */
        boolean done;
        /** The part that the operation adds, undoes or redoes. */
        @Nullable
        Part part;
        /* The operation in the channel, which a withdrawal can replace. */
        private @Nullable Object current;
        private boolean withdrawing;

        /** Called when the operation is submitted. */
        void submitted(Object operation) {
            this.operation = operation;
        }

        /** Called when the operation has been sequenced or dropped. */
        void completed() {}

        /** Called when the operation has been rolled back. */
        void rolledBack() {}

        /** Called when the operation is about to be withdrawn. */
        void withdrawing() {}

        /** See {@link WithdrawalObserver#correction}. */
        @Nullable
        Correction correction() {
            return null;
        }

        /** Called when the operation has been withdrawn. Later ones may still be pending. */
        void withdrawn() {
            completed();
        }
    }

    Tracker(UndoRedoStackManager manager, SharedObject<? extends O, ?> channel) {
        this.manager = manager;
        this.channel = channel;
        restores = ChannelDriver.restores(channel);
        currentEdit = ChannelDriver.currentEdit(channel);
    }

    /** Records how to undo an operation of the application. */
    abstract PendingEdit record(O operation);

    /** Processes a remote operation. The revertibles of strings, matrices and trees follow these by themselves. */
    void remote(O operation) {}

    /**
     * Returns whether an operation of a restore can be recorded like one that this client makes now. Pending operations
     * can prevent that, also those from a store, which no tracker has seen.
     */
    boolean canRecord(O operation) {
        return true;
    }

    /** Lets acknowledged writes supersede earlier ones, if their acknowledgement has not done so. */
    void compact() {}

    /** Returns the step for the operation that is being made. */
    final Step step() {
        Object call = currentEdit.call();
        return call == null || manager.inTransaction() ? manager.step() : manager.step(call);
    }

    /** Adds an operation of a restore to the step of that, before it is applied. */
    @SuppressWarnings("unchecked") // The channel passes its own operations.
    void recordRestore(Object edit) {
        O operation = (O) edit;
        if (canRecord(operation)) {
            inRestoreStep(() -> {
                restoreEdit = record(operation);
                restoreEdit.submitted(operation);
            });
        }
    }

    /** Runs a task for which the manager's step is that of the latest restore. */
    final void inRestoreStep(Runnable record) {
        manager.recordRestore(restorer(), record);
    }

    /** Returns the id of the client that has made the latest restore. */
    final String restorer() {
        return Objects.requireNonNull(restores.latest()).clientId;
    }

    /** Returns whether an operation of this client is pending. */
    final boolean hasPendingEdits() {
        return oldest() != null;
    }

    /** Runs an edit of undo or redo, which is not recorded as a step. */
    final void perform(PendingEdit pendingEdit, Runnable edit) {
        nextEdit = pendingEdit;
        try {
            edit.run();
        } finally {
            nextEdit = null;
        }
    }

    @Override
    public final void making(O operation) {
        PendingEdit edit = nextEdit;
        // Listeners run during the submission. Their edits are ordinary edits of the application.
        nextEdit = null;
        boolean reverting = edit != null || manager.applying != null;
        if (edit == null) {
            edit = record(operation);
        }
        if (edit.part == null) {
            edit.part = manager.applying;
        }
        edit.current = operation;
        edit.submitted(operation);
        pendingEdits.addLast(edit);
        if (reverting) {
            reverts.addLast(edit);
        }
    }

    @Override
    public final void sequenced(O operation, String clientId, boolean own) {
        if (!own) {
            lastRemoteClient = clientId;
            PendingEdit recorded = restoreEdit;
            restoreEdit = null;
            if (recorded == null) {
                remote(operation);
            } else {
                made(operation);
                recorded.done = true;
                recorded.completed();
            }
            received();
            return;
        }
        localClient = clientId;
        PendingEdit oldest = oldest();
        if (oldest != null && oldest.current == operation) {
            pendingEdits.removeFirst();
            oldest.done = true;
            forgetDoneReverts();
            oldest.completed();
        } else {
            untracked(operation);
        }
    }

    /** Called when an operation is acknowledged that was pending before the channel was tracked, as after a reload. */
    void untracked(O operation) {}

    /** Called when such an operation is withdrawn instead. */
    void untrackedWithdrawn(Object operation) {}

    /** Called after each remote operation, which may have blocked steps. */
    final void received() {
        if (restores.latest() != null) {
            manager.tell();
        }
    }

    @Override
    public final void rolledBack(O operation) {
        PendingEdit newest = pendingEdits.peekLast();
        if (newest != null && newest.current == operation) {
            pendingEdits.removeLast();
            newest.done = true;
            newest.rolledBack();
        }
    }

    @Override
    public final void dropped(O operation) {
        if (manager.finishWithdrawal()) {
            return;
        }
        for (PendingEdit edit : pendingEdits) {
            if (edit.current == operation && !edit.done) {
                edit.done = true;
                edit.completed();
                return;
            }
        }
    }

    /** Ends the withdrawn edits, newest first, because each may have built on the ones before it. */
    final void finishWithdrawal() {
        List<PendingEdit> edits = new ArrayList<>(pendingEdits);
        pendingEdits.clear();
        for (int i = edits.size() - 1; i >= 0; i--) {
            PendingEdit edit = edits.get(i);
            if (edit.withdrawing && !edit.done) {
                edit.done = true;
                edit.withdrawn();
            } else {
                pendingEdits.addFirst(edit);
            }
        }
    }

    @Override
    public final List<Object> withdrawing(Object operation) {
        manager.withdrawing.add(this);
        List<Object> reverting = new ArrayList<>();
        Part part = null;
        boolean tracked = false;
        for (PendingEdit edit : pendingEdits) {
            if (edit.current == operation && !edit.done) {
                tracked = true;
                edit.withdrawing = true;
                edit.withdrawing();
                part = edit.part;
            } else if (part != null && edit.part == part && edit.current != null) {
                reverting.add(edit.current);
            }
        }
        if (part != null) {
            part.withdrawn = true;
        } else if (!tracked) {
            untrackedWithdrawn(operation);
        }
        return reverting;
    }

    @Override
    public final @Nullable Correction correction(Object operation) {
        for (PendingEdit edit : reverts) {
            if (edit.current == operation && !edit.done) {
                return edit.correction();
            }
        }
        return null;
    }

    @Override
    public final boolean isReverting() {
        forgetDoneReverts();
        return !reverts.isEmpty();
    }

    private void forgetDoneReverts() {
        while (!reverts.isEmpty() && reverts.getFirst().done) {
            reverts.removeFirst();
        }
    }

    @Override
    public final void replaced(Object operation, Object replacement) {
        for (PendingEdit edit : pendingEdits) {
            if (edit.current == operation) {
                edit.current = replacement;
            }
        }
    }

    private @Nullable PendingEdit oldest() {
        PendingEdit oldest = pendingEdits.peekFirst();
        while (oldest != null && oldest.done) {
            pendingEdits.removeFirst();
            oldest = pendingEdits.peekFirst();
        }
        return oldest;
    }
}
