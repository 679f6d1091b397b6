package dev.thalweg.undo;

import dev.thalweg.dds.internal.Undoable;
import dev.thalweg.dds.string.Revertible;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.string.StringOperation;
import dev.thalweg.text.internal.DocumentUndo;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Records the edits of a string, in the steps of its editors. These can also use the stacks of the manager. */
final class StringTracker extends Tracker<StringOperation> implements DocumentUndo {
    private final boolean shared;
    /* Whether the next operation is an edit with an origin, and its group. */
    private boolean fromEditor;
    private @Nullable Object group;

    StringTracker(UndoRedoStackManager manager, SharedString string, boolean shared) {
        super(manager, string);
        this.shared = shared;
    }

    @Override
    public boolean isShared() {
        return shared;
    }

    @Override
    PendingEdit record(StringOperation operation) {
        boolean grouped = fromEditor && !manager.inTransaction();
        // Listeners run during the submission. Their edits are ordinary edits of the application.
        fromEditor = false;
        if ((grouped && group == null) || operation.movesAnchor() || currentEdit.context().editorUndoes()
                || manager.offStack()) {
            return new PendingEdit();
        }
        Step step = grouped && group != null ? manager.step(group) : step();
        return new PendingPart(step, new StringPart(operation.revertible()));
    }

    @Override
    public void record(@Nullable Object editGroup, Runnable edit) {
        fromEditor = true;
        group = editGroup;
        try {
            edit.run();
        } finally {
            fromEditor = false;
        }
    }

    @Override
    public boolean canRevert(boolean redo) {
        return manager.editorStep(redo) != null;
    }

    @Override
    public boolean revert(boolean redo) {
        return manager.moveEditorStep(redo).done() > 0;
    }

    private final class StringPart extends RevertiblePart<Revertible> {
        StringPart(Revertible first) {
            super(StringTracker.this, "text", first, Undoable::of, Revertible::discard);
        }

        @Override
        void revert(Revertible revertible, Consumer<Revertible> next) {
            perform(new PendingEdit() {
                @Override
                void submitted(Object operation) {
                    super.submitted(operation);
                    next.accept(((StringOperation) operation).revertible());
                }
            }, revertible::revert);
        }
    }
}
