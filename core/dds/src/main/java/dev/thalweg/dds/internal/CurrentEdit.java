package dev.thalweg.dds.internal;

/** Has the {@link EditContext} of one data structure while an edit is made. */
public final class CurrentEdit {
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
