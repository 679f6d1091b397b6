package dev.thalweg.dds.internal;

import org.jspecify.annotations.Nullable;

/** The relation of an edit on an undo stack to the {@link Restores} of its data structure. */
public final class Undoable {
    /** The restore that the edit is, undoes or redoes. */
    @Nullable
    Restore restore;
    /** Whether it undoes that restore. */
    boolean undoes;
    boolean rolledBack;
    /** While it is pending: the undo or redo of the restore before it. */
    @Nullable
    Undoable previous;
    private final Restores restores;
    private int sequenceNumber = Integer.MAX_VALUE;

    /** Creates the state of an edit that has not been sequenced. */
    public Undoable(Restores restores) {
        this.restores = restores;
    }

    /** Returns whether the edit must not be reverted, because a restore that is in effect has done so. */
    public boolean blocked() {
        boolean later = false;
        for (Restore each : restores.all) {
            if (each == restore ? each.contested : !each.undone() && (later || each.reverts(sequenceNumber))) {
                return true;
            }
            later |= each == restore;
        }
        return false;
    }

    /** Called when the edit has been made, if it undoes or redoes another one. */
    public void reverts(Undoable reverted) {
        restore = reverted.restore;
        if (restore != null) {
            undoes = !reverted.undoes;
            previous = restore.latest;
            restore.latest = this;
        }
    }

    /** Called when the edit has been acknowledged. */
    public void sequenced(int at) {
        sequenceNumber = at;
        previous = null;
    }

    /** Called when the edit has been rolled back or withdrawn. */
    public void rolledBack() {
        rolledBack = true;
    }
}
