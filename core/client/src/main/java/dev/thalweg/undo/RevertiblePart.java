package dev.thalweg.undo;

import dev.thalweg.dds.internal.EditContext;
import dev.thalweg.dds.internal.Undoable;
import dev.thalweg.undo.UndoOutcome.Reason;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A part for which undo and redo are the same: each reverts the previous operation.
 *
 * @param <R> the structure's revertible
 */
abstract class RevertiblePart<R> extends Part {
    R last;
    /* Kept until the next undo or redo, because the transaction that has replaced it may be rolled back. */
    @Nullable
    R replaced;
    private final Function<R, Undoable> undoable;
    private final Consumer<R> discard;

    RevertiblePart(Tracker<?> tracker, String what, R first, Function<R, Undoable> undoable, Consumer<R> discard) {
        super(tracker, what);
        last = first;
        this.undoable = undoable;
        this.discard = discard;
    }

    /** Reverts an operation, and passes on the revertible of the new operation if there is one. */
    abstract void revert(R revertible, Consumer<R> next);

    /** Called if that has made no operation. A redo must not revert the edit that an undo has skipped. */
    void skipped(Reason reason) {
        discard.accept(last);
    }

    @Override
    final boolean isBlocked() {
        return undoable.apply(last).blocked();
    }

    @Override
    final @Nullable Reason revert(List<Runnable> back) {
        discardReplaced();
        R reverted = last;
        boolean yielded = tracker.currentEdit.with(EditContext.YIELDING, () -> revert(reverted, next -> {
            replaced = reverted;
            last = next;
            back.add(() -> {
                discard.accept(next);
                last = reverted;
                replaced = null;
            });
        }));
        if (replaced != null) {
            return null;
        }
        Reason reason = yielded ? Reason.OVERWRITTEN : Reason.GONE;
        skipped(reason);
        return reason;
    }

    @Override
    final @Nullable Reason reapply(List<Runnable> back) {
        return revert(back);
    }

    @Override
    final void forget() {
        discardReplaced();
        discard.accept(last);
    }

    private void discardReplaced() {
        if (replaced != null) {
            discard.accept(replaced);
            replaced = null;
        }
    }
}
