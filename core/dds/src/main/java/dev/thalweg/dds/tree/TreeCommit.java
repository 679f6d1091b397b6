package dev.thalweg.dds.tree;

import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.internal.Undoable;
import dev.thalweg.dds.tree.internal.Commit;
import org.jspecify.annotations.Nullable;

/**
 * An edit or a transaction of this client. To undo it later, call {@link #retain} in the listener that receives it.
 * {@link TreeHistory} does that for most applications.
 */
public final class TreeCommit extends Commit.Owner {
    /** Why a commit was made. */
    public enum Kind {
        /** An edit or a transaction. */
        EDIT,
        /** It reverts an edit or a redo. */
        UNDO,
        /** It reverts an undo. */
        REDO
    }

    private final SharedTree tree;
    private final Commit commit;
    private final Kind kind;
    private final Undoable undoable;
    private boolean announced;
    private int retained;
    private int reverts;

    TreeCommit(SharedTree tree, Commit commit, Kind kind) {
        this.tree = tree;
        this.commit = commit;
        this.kind = kind;
        undoable = new Undoable(ChannelDriver.restores(tree));
        commit.undoable = undoable;
    }

    @Override
    protected Undoable undoable() {
        return undoable;
    }

    /** Returns whether the application has kept this edit off all undo stacks. Not API. */
    public boolean offStack() {
        return commit.offStack && kind == Kind.EDIT;
    }

    @Override
    protected @Nullable Commit unshared() {
        return retained == 1 ? commit : null;
    }

    boolean rolledBack() {
        return commit.rolledBack();
    }

    /** Returns why the commit was made. */
    public Kind kind() {
        return kind;
    }

    /**
     * Keeps what is needed to revert the commit until {@link #release} has been called as often as this method. That
     * includes all nodes that any client removes from now on.
     *
     * @throws IllegalStateException if the commit is not {@link #revertible}
     */
    public void retain() {
        requireRevertible();
        if (retained++ == 0) {
            tree.kernel.retain(commit);
        }
    }

    /** Takes back one call of {@link #retain}. Does nothing if there is none. */
    public void release() {
        if (retained > 0 && --retained == 0) {
            tree.kernel.release(commit);
        }
    }

    /** Returns whether the commit is retained or listeners are being notified of it, and it was not rolled back. */
    public boolean revertible() {
        return (!announced || retained > 0) && !commit.rolledBack();
    }

    /**
     * Makes a new commit with the opposite effect: removes inserted nodes, and puts removed, moved and replaced nodes
     * back where they were. Changes that other clients have made inside these nodes stay. A node does not return if
     * the tree has another one with its identifier, and does not move back into a removed array. Nothing happens if a
     * restore has reverted the commit.
     *
     * @throws IllegalStateException if the commit is not {@link #revertible}, during a transaction, or if the channel
     *                               does not accept edits
     */
    public void revert() {
        requireRevertible();
        if (!undoable.blocked()) {
            tree.revert(commit, kind == Kind.UNDO ? Kind.REDO : Kind.UNDO, () -> reverts++);
        }
    }

    /** Returns how often the commit was reverted. */
    int reverts() {
        return reverts;
    }

    void announced() {
        announced = true;
    }

    private void requireRevertible() {
        if (!revertible()) {
            throw new IllegalStateException(commit.rolledBack() ? "the commit was rolled back"
                    : "the commit is not retained: call retain() in the listener that receives it");
        }
    }
}
