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
    /** Whether an editor has undone the edit from its own stack. */
    public boolean undoneInEditor;
    /** While it is pending: the undo or redo of the restore before it. */
    @Nullable
    Undoable previous;
    int sequenceNumber = Integer.MAX_VALUE;
    private final Restores restores;
    /* The number of restores that had arrived when the edit was made. */
    private final int known;
    /* The edit that it undoes or redoes. */
    private @Nullable Undoable reverted;

    /** Creates the state of an edit that has not been sequenced. */
    public Undoable(Restores restores) {
        this.restores = restores;
        known = restores.all.size();
    }

    /** Returns whether the edit must not be reverted, because an editor or a restore that is in effect has done so. */
    public boolean blocked() {
        boolean later = false;
        for (int i = 0; i < restores.all.size(); i++) {
            Restore each = restores.all.get(i);
            // An undo and a redo that the restore has not seen cancel out.
            Undoable edit = this;
            while (edit.known <= i && each.isConcurrentTo(edit.sequenceNumber) && edit.reverted != null
                    && each.isConcurrentTo(edit.reverted.sequenceNumber) && edit.reverted.reverted != null) {
                edit = edit.reverted.reverted;
            }
            if (each == restore ? each.contested
                    : !each.undone() && (later && !each.isPartial() || each.reverts(edit.sequenceNumber))) {
                return true;
            }
            later |= each == restore;
        }
        return undoneInEditor;
    }

    /**
     * Returns the value of {@link EditContext#undoes} for the edit that reverts this one: its sequence number, or else that of
     * the latest acknowledged one that it undoes or redoes.
     */
    public int start() {
        Undoable edit = this;
        while (edit != null && edit.sequenceNumber == Integer.MAX_VALUE) {
            edit = edit.reverted;
        }
        return edit != null ? edit.sequenceNumber : restore != null ? restore.sequenceNumber : Integer.MAX_VALUE;
    }

    /** Returns whether the restores after a {@link Restores#count} have had the effect of reverting this edit. */
    public boolean isReverted(int count) {
        boolean found = false;
        // Two restores can overlap in any way, so the later one wins.
        for (int i = count; restore != null && i < restores.all.size(); i++) {
            found |= restores.all.get(i).reverts(start());
        }
        // Reverting an edit together with its undo has no effect.
        for (Undoable edit = this; restore == null && edit != null; edit = edit.reverted) {
            found ^= restores.haveReverted(edit.sequenceNumber, count);
        }
        return found;
    }

    /** Called when the edit has been made, if it undoes or redoes another one. */
    public void reverts(Undoable reverted) {
        this.reverted = reverted;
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

    /** Returns the relation of a revertible edit. */
    public static Undoable of(Owner edit) {
        return edit.undoable();
    }

    /** The superclass of the edits that applications can revert. */
    public abstract static class Owner {
        /** See {@link Undoable#of}. */
        protected abstract Undoable undoable();
    }
}
