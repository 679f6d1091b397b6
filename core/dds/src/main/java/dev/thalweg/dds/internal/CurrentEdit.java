package dev.thalweg.dds.internal;

import dev.thalweg.platform.Subscription;
import org.jspecify.annotations.Nullable;

/** Has the {@link EditContext} of one data structure while an edit is made, and connects that edit to undo. */
public final class CurrentEdit {
    /** The subscription of the undo manager that records the edits. */
    public @Nullable Subscription recording;
    private @Nullable Object call;
    private EditContext context = EditContext.ORDINARY;
    /* A count, so that each of several nested calls can tell whether it has grown. */
    private int keptValues;

    /** Returns why the present edit is made. */
    public EditContext context() {
        return context;
    }

    /** Makes an edit in a context, and then restores the previous one. Returns whether the edit has {@link #yielded}. */
    public boolean with(EditContext next, Runnable edit) {
        EditContext previous = context;
        int keptBefore = keptValues;
        context = next;
        try {
            edit.run();
        } finally {
            context = previous;
        }
        return keptValues != keptBefore;
    }

    /** Returns what the operations of the running call have in common, or null if that makes only one. */
    public @Nullable Object call() {
        return call;
    }

    /** Makes edits that are one undo step. They are no transaction, because the size of a batch is limited. */
    public void inOneStep(Runnable edits) {
        Object outer = call;
        call = outer == null ? new Object() : outer;
        try {
            edits.run();
        } finally {
            call = outer;
        }
    }

    /** Submits one operation in the present context, but with a value of {@link EditContext#undoes}. */
    public void undoing(int sequenceNumber, Runnable edit) {
        with(context.undoing(sequenceNumber), edit);
    }

    /** Called when an undo or a redo keeps a value that has been written since. */
    public void yielded() {
        keptValues++;
    }

    /** Returns what the submitted operation undoes, and forgets it: listeners run next, and their edits are no undos. */
    public int takeUndoes() {
        int undoes = context.undoes();
        context = context.undoing(0);
        return undoes;
    }
}
