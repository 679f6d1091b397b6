package dev.thalweg.dds.tree;

import dev.thalweg.platform.Subscription;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/** Undo and redo of the edits that this client makes in a tree; see {@link SharedTree#history}. */
public final class TreeHistory implements AutoCloseable {
    private final ArrayDeque<TreeCommit> undo = new ArrayDeque<>();
    private final ArrayDeque<TreeCommit> redo = new ArrayDeque<>();
    /* The redo stack that the edit `clearing` has cleared. It returns if that edit is rolled back. */
    private final ArrayDeque<TreeCommit> cleared = new ArrayDeque<>();
    private @Nullable TreeCommit clearing;
    private final int limit;
    private final Subscription subscription;

    TreeHistory(SharedTree tree, int limit) {
        this.limit = limit;
        subscription = tree.subscribe(event -> {
            if (event instanceof TreeEvent.Committed committed) {
                add(committed.commit());
            }
        });
    }

    /** Returns whether there is an edit to undo. */
    public boolean canUndo() {
        return newest(undo) != null;
    }

    /** Returns whether there is an undone edit. A new edit of this client discards them, unless it is rolled back. */
    public boolean canRedo() {
        restoreRedo();
        return newest(redo) != null;
    }

    /**
     * Undoes the latest edit or transaction, as {@link TreeCommit#revert} does.
     *
     * @return false if there is none
     */
    public boolean undo() {
        return revert(undo);
    }

    /**
     * Reverts the latest undo.
     *
     * @return false if there is none
     */
    public boolean redo() {
        restoreRedo();
        return revert(redo);
    }

    /** Forgets all edits and records no further ones. */
    @Override
    public void close() {
        subscription.cancel();
        clear(undo);
        clear(redo);
        clear(cleared);
    }

    private void add(TreeCommit commit) {
        if (!commit.revertible() || commit.offStack()) {
            return;
        }
        commit.retain();
        restoreRedo();
        if (commit.kind() != TreeCommit.Kind.EDIT) {
            clear(cleared);
        } else if (!redo.isEmpty()) {
            clear(cleared);
            move(redo, cleared);
            clearing = commit;
        }
        ArrayDeque<TreeCommit> stack = commit.kind() == TreeCommit.Kind.UNDO ? redo : undo;
        stack.addLast(commit);
        if (stack.size() > limit) {
            stack.removeFirst().release();
            clear(cleared);
        }
    }

    private void restoreRedo() {
        if (clearing != null && clearing.rolledBack()) {
            move(cleared, redo);
            clearing = null;
        }
    }

    private static void move(ArrayDeque<TreeCommit> from, ArrayDeque<TreeCommit> to) {
        while (!from.isEmpty()) {
            to.addLast(from.removeFirst());
        }
    }

    private static boolean revert(ArrayDeque<TreeCommit> stack) {
        TreeCommit commit = newest(stack);
        if (commit == null) {
            return false;
        }
        // Listeners of the new commit must see the stack without this one, but a refused undo must not lose it.
        stack.removeLast();
        int before = commit.reverts();
        try {
            commit.revert();
        } finally {
            if (commit.reverts() == before) {
                stack.addLast(commit);
            } else {
                commit.release();
            }
        }
        return true;
    }

    private static @Nullable TreeCommit newest(ArrayDeque<TreeCommit> stack) {
        while (!stack.isEmpty() && (!stack.getLast().revertible() || stack.getLast().undoable().blocked())) {
            stack.removeLast().release();
        }
        return stack.peekLast();
    }

    private static void clear(ArrayDeque<TreeCommit> stack) {
        while (!stack.isEmpty()) {
            stack.removeLast().release();
        }
    }
}
