package dev.thalweg.dds.internal;

import dev.thalweg.dds.Listener;
import dev.thalweg.dds.OperationContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The restores that have changed one data structure while this client had it open. All undo stacks ask here, through
 * {@link Undoable}, so that none of them reverts an edit which a restore has reverted already.
 */
public final class Restores {
    /**
     * Adds a restore of this client's user to an undo stack. It receives each operation before that is applied, and the
     * commit of a tree afterwards.
     */
    public @Nullable Listener<Object> recorder;
    /** Whether the edit that is being submitted only removes what both an undo and a restore have brought back. */
    public boolean repairing;
    /**
     * If the edit that is being submitted is an undo or a redo, the sequence number of the edit from which it has started;
     * otherwise 0. In a string or a matrix, it is {@link Integer#MAX_VALUE} if that edit is pending. A store keeps it, so
     * that the edit can be repaired after the document has been opened again.
     */
    public int undoes;
    /** Does what {@link Restore.Author#whenCaughtUp} does. A container sets it before it applies a remote operation. */
    public Listener<Runnable> whenCaughtUp = task -> {};
    /* Oldest first. */
    final List<Restore> all = new ArrayList<>(0);

    /** Called before each operation of a client that makes a restore. */
    public void receiving(Restore.Author author, OperationContext context) {
        if (by(context.clientId()) == null) {
            int from = author.point();
            for (Restore earlier : all) {
                // The point may have what an earlier restore had brought back, and what its undo has removed again.
                if (earlier.undone() && earlier.to < author.point()) {
                    from = Math.min(from, earlier.from);
                }
            }
            all.add(new Restore(author, context, from));
        }
    }

    /** Returns the latest restore, or null if there was none. */
    public @Nullable Restore latest() {
        return all.isEmpty() ? null : all.get(all.size() - 1);
    }

    /** Returns the restore to which the present operation of a client belongs, or null if it is an ordinary edit. */
    public @Nullable Restore by(String clientId) {
        Restore latest = latest();
        return latest != null && latest.clientId.equals(clientId) ? latest : null;
    }

    /**
     * Returns what the present operation of another client may have brought back a second time: its restore, or else
     * one that stands for the undo of a restore by another tab, while this client's undo of it is pending; or null.
     */
    public @Nullable Restore doubling(OperationContext context) {
        Restore found = by(context.clientId());
        for (int i = 0; found == null && i < all.size(); i++) {
            Restore each = all.get(i);
            if (each.undone() && Objects.requireNonNull(each.latest).isPending()
                    && each.author.isSameUser(context.clientId())) {
                found = new Restore(each.author, context, each.sequenceNumber - 1);
                found.assumed = true;
            }
        }
        return found;
    }

    /** Returns whether the state at a sequence number has the effect of an edit, which restores may have reverted. */
    public boolean includes(int state, Undoable edit) {
        int at = state;
        for (int i = all.size() - 1; i >= 0 && !all.get(i).isConcurrentTo(edit.sequenceNumber); i--) {
            if (all.get(i).to < at && !all.get(i).undone()) {
                at = all.get(i).author.point();
            }
        }
        return !edit.rolledBack && edit.sequenceNumber <= at;
    }

    /** Passes an operation or commit to the recorder if it belongs to a restore of this client's user. */
    public void record(Object edit, String clientId) {
        Restore restore = by(clientId);
        if (recorder != null && restore != null && restore.author.own()) {
            recorder.on(edit);
        }
    }

    /**
     * Called for each operation of another client that changes the content.
     *
     * @param recorded the state of the operation's undo, or null if it has none
     */
    public void received(String clientId, @Nullable Undoable recorded) {
        Restore restore = by(clientId);
        if (restore == null) {
            // Each tab of a user has the step, and only one of them may undo it.
            Restore latest = latest();
            if (latest != null && latest.author.isSameUser(clientId)) {
                all.forEach(each -> each.contested = true);
            }
        } else if (recorded != null) {
            recorded.restore = restore;
        }
    }

    /** Submits one edit with a value of {@link #undoes}. */
    public void undoing(int sequenceNumber, Runnable edit) {
        undoes = sequenceNumber;
        try {
            edit.run();
        } finally {
            undoes = 0;
        }
    }

    /** Makes edits that no undo stack records. */
    public void repair(Runnable edit) {
        repairing = true;
        try {
            edit.run();
        } finally {
            repairing = false;
        }
    }
}
