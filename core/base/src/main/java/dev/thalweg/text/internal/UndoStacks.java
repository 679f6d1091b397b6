package dev.thalweg.text.internal;

import dev.thalweg.text.TextUndo;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The steps of a {@link TextUndo}, unless its text shares a {@link DocumentUndo}. */
final class UndoStacks implements TextUndo {
    private static final int MAX_STEPS = 100;

    private final AbstractText text;
    private final ArrayDeque<List<UndoPart>> undo = new ArrayDeque<>();
    private final ArrayDeque<List<UndoPart>> redo = new ArrayDeque<>();
    /* The redo stack that the edit `clearing` has cleared. It returns if that edit is rolled back. */
    private final ArrayDeque<List<UndoPart>> cleared = new ArrayDeque<>();
    private @Nullable UndoPart clearing;
    private boolean capturing;
    /* What the parts of the latest step have in common, or null if they are edits of the editor. */
    private @Nullable Object cause;
    private boolean closed;
    private Object group = new Object();

    UndoStacks(AbstractText text) {
        this.text = text;
    }

    /** Adds a part. It begins a step if its cause is another one than that of the previous part. */
    void add(UndoPart part, @Nullable Object partCause) {
        capturing &= Objects.equals(cause, partCause);
        cause = partCause;
        // The steps that a restore blocks stay below it, because they return when it is undone.
        forgetRolledBack(partCause == null);
        if (!redo.isEmpty()) {
            clear(cleared);
            move(redo, cleared);
            clearing = part;
        }
        if (!capturing) {
            capturing = true;
            undo.addLast(new ArrayList<>());
            if (undo.size() > MAX_STEPS) {
                undo.removeFirst().forEach(UndoPart::discard);
            }
        }
        undo.getLast().add(part);
    }

    /** Returns an object that is the same until the current step ends. */
    Object group() {
        return group;
    }

    @Override
    public boolean canUndo() {
        return canRevert(false);
    }

    @Override
    public boolean canRedo() {
        return canRevert(true);
    }

    @Override
    public void stopCapturing() {
        capturing = false;
        group = new Object();
    }

    @Override
    public boolean undo() {
        return revert(false);
    }

    @Override
    public boolean redo() {
        return revert(true);
    }

    @Override
    public void close() {
        closed = true;
        text.forget(this);
        clear(undo);
        clear(redo);
        clear(cleared);
    }

    private void forgetRolledBack(boolean withBlocked) {
        forgetRolledBack(undo, withBlocked);
        if (clearing != null && clearing.rolledBack()) {
            move(cleared, redo);
            clearing = null;
        }
        forgetRolledBack(redo, withBlocked);
    }

    /* A rejected edit can also be below others. It has nothing to revert, and is removed when it gets to the top. */
    private void forgetRolledBack(ArrayDeque<List<UndoPart>> stack, boolean withBlocked) {
        while (!stack.isEmpty()) {
            List<UndoPart> step = stack.getLast();
            // The step that is being undone can be empty.
            UndoPart last = step.isEmpty() ? null : step.get(step.size() - 1);
            if (last == null || !last.rolledBack() && !(withBlocked && last.blocked())) {
                break;
            }
            step.remove(step.size() - 1).discard();
            if (step.isEmpty()) {
                stack.removeLast();
                capturing = false;
            }
        }
    }

    private boolean canRevert(boolean again) {
        forgetRolledBack(true);
        DocumentUndo shared = text.sharedUndo();
        return shared != null ? !closed && shared.canRevert(again) : !(again ? redo : undo).isEmpty();
    }

    private boolean revert(boolean again) {
        DocumentUndo shared = text.sharedUndo();
        boolean[] done = {false};
        boolean edited = text.edit(this, () -> {
            stopCapturing();
            if (canRevert(again)) {
                if (shared != null) {
                    done[0] = shared.revert(again);
                } else {
                    revertLast(again ? redo : undo, again ? undo : redo);
                }
            }
        });
        return edited || done[0];
    }

    /* If a part is refused, it stays in its step with those before it. */
    private void revertLast(ArrayDeque<List<UndoPart>> from, ArrayDeque<List<UndoPart>> to) {
        List<UndoPart> step = from.getLast();
        List<UndoPart> inverse = new ArrayList<>();
        try {
            while (!step.isEmpty()) {
                UndoPart reverted = step.get(step.size() - 1).revert();
                step.remove(step.size() - 1).discard();
                if (reverted != null) {
                    inverse.add(reverted);
                }
            }
            from.removeLast();
        } finally {
            if (text.isEdited() && !inverse.isEmpty()) {
                to.addLast(inverse);
            } else {
                inverse.forEach(UndoPart::discard);
            }
        }
    }

    private static void move(ArrayDeque<List<UndoPart>> from, ArrayDeque<List<UndoPart>> to) {
        while (!from.isEmpty()) {
            to.addLast(from.removeFirst());
        }
    }

    private static void clear(ArrayDeque<List<UndoPart>> steps) {
        while (!steps.isEmpty()) {
            steps.removeLast().forEach(UndoPart::discard);
        }
    }
}
