package dev.thalweg.dds.tree.internal;

import dev.thalweg.dds.Listener;
import org.jspecify.annotations.Nullable;

/** Runs this client's edits of a tree, makes commits of them, and submits these. */
final class OwnEdits {
    /** Null unless a transaction is running. */
    @Nullable
    Editor editor;
    /** The applied commit that the channel has not accepted yet. */
    @Nullable
    Commit submitting;
    /** See {@link TreeKernel#createNext}. */
    boolean createsNext;
    private final TreeKernel kernel;

    OwnEdits(TreeKernel kernel) {
        this.kernel = kernel;
    }

    /** See {@link TreeKernel#edit}. */
    @Nullable
    Commit edit(Listener<Editor> edits) {
        if (editor != null) {
            editor.run(edits);
            return null;
        }
        kernel.summaries.requireEditable();
        kernel.pending.late.finish();
        kernel.settle();
        kernel.tidy();
        Commit first = kernel.showsInitial() ? newCommit() : null;
        Commit commit = newCommit();
        Editor running = new Editor(kernel.timeline.forest, kernel.contents, kernel.duplicates, commit.revision);
        editor = running;
        try {
            running.run(edits);
        } finally {
            editor = null;
        }
        running.finish(commit);
        made(commit);
        if (commit.changes.isEmpty()) {
            return null;
        }
        if (first != null && !running.initializes) {
            first.changes = kernel.initial.store(first.revision);
            submit(first);
        }
        submit(commit);
        return commit;
    }

    private Commit newCommit() {
        return new Commit(kernel.timeline.revisions.generate(), kernel.host().reference());
    }

    /** Notes the state of the channel in a commit that this client makes or restores. */
    void made(Commit commit) {
        commit.undoes = kernel.host().context().undoes();
        commit.restores = kernel.host().restores().count();
        commit.received = kernel.duplicates.overwrites.received;
        // An upgrade of the schema can come first.
        if (createsNext && commit.revertible()) {
            createsNext = false;
            commit.yields = true;
            commit.creates = true;
        }
    }

    private void submit(Commit commit) {
        if (kernel.followsParents()) {
            Parents.noteOrigins(kernel.timeline.forest, commit);
        }
        TreeOperation operation = kernel.codec.encode(commit, ChangeWriter.Purpose.EDIT);
        commit.firstOrder = commit.revision.order;
        kernel.pending.add(commit);
        submitting = commit;
        try {
            kernel.host().submit(operation);
        } catch (IllegalArgumentException e) {
            throw submitting == commit ? operation.explain(e) : e;
        } finally {
            if (submitting == commit) {
                submitting = null;
                kernel.timeline.rollback();
            }
        }
    }
}
