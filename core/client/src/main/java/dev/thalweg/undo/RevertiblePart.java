package dev.thalweg.undo;

import dev.thalweg.dds.internal.Undoable;
import dev.thalweg.undo.UndoOutcome.Reason;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A part for which undo and redo are the same: each reverts the previous operation.
 *
 * @param <R> the structure's revertible
 */
abstract class RevertiblePart<R> extends Part {
    private R last;
    /* Kept until the next undo or redo, because the transaction that has replaced it may be rolled back. */
    private @Nullable R replaced;

    RevertiblePart(Tracker<?> tracker, String what, R first) {
        super(tracker, what);
        last = first;
    }

    /** Reverts an operation, and passes on the revertible of the new operation if there is one. */
    abstract void revert(R revertible, Consumer<R> next);

    abstract void discard(R revertible);

    abstract Undoable undoable(R revertible);

    @Override
    final boolean isBlocked() {
        return undoable(last).blocked();
    }

    @Override
    final @Nullable Reason revert(List<Runnable> back) {
        discardReplaced();
        R reverted = last;
        revert(reverted, next -> {
            replaced = reverted;
            last = next;
            back.add(() -> {
                discard(next);
                last = reverted;
                replaced = null;
            });
        });
        if (replaced != null) {
            return null;
        }
        // Otherwise a redo would revert the edit that this undo has skipped.
        discard(reverted);
        return Reason.GONE;
    }

    @Override
    final @Nullable Reason reapply(List<Runnable> back) {
        return revert(back);
    }

    @Override
    final void forget() {
        discardReplaced();
        discard(last);
    }

    private void discardReplaced() {
        if (replaced != null) {
            discard(replaced);
            replaced = null;
        }
    }
}
