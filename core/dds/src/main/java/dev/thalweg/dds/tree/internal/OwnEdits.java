package dev.thalweg.dds.tree.internal;

import dev.thalweg.dds.Listener;
import dev.thalweg.json.JsonObject;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Runs this client's edits of a tree, makes commits of them, and submits these. */
final class OwnEdits {
    /** Null unless an edit is running, or a commit is open. */
    @Nullable
    Editor editor;
    /** The commit to which further edits can be added. The forest shows its edits, but the timeline lacks it. */
    @Nullable
    Commit open;
    /** The applied commit that the channel has not accepted yet. */
    @Nullable
    Commit submitting;
    /** See {@link TreeKernel#createNext}. */
    boolean createsNext;
    private final TreeKernel kernel;
    /* Whether the commit of the editor is no step of undo. */
    private boolean offStack;

    OwnEdits(TreeKernel kernel) {
        this.kernel = kernel;
    }

    /** See {@link TreeKernel#edit}. */
    @Nullable
    Commit edit(Listener<Editor> edits) {
        finish();
        if (editor != null) {
            add(editor, edits);
            return null;
        }
        prepare();
        Commit first = kernel.showsInitial() ? newCommit() : null;
        Commit commit = newCommit();
        Editor running = run(commit, edits);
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

    /** See {@link TreeKernel#join}. */
    @Nullable
    Commit join(Listener<Editor> edits) {
        if (editor != null) {
            add(editor, edits);
            return null;
        }
        prepare();
        Commit commit = newCommit();
        Editor running = run(commit, edits);
        if (!running.isEmpty()) {
            editor = running;
            open = commit;
            made(commit);
        }
        return open;
    }

    private void add(Editor running, Listener<Editor> edits) {
        if (!offStack && kernel.host().offStack()) {
            throw new IllegalStateException(
                    "a transaction of a tree is undone as a whole, so editWithoutUndo cannot edit that tree during it");
        }
        running.run(edits);
    }

    /** Lets the channel submit the open commit, unless one of its edits is running. */
    void finish() {
        if (open != null && !kernel.editing()) {
            kernel.host().submitHeld();
        }
    }

    /** Submits the open commit. */
    void close() {
        Commit commit = Objects.requireNonNull(open);
        Objects.requireNonNull(editor).finish(commit);
        open = null;
        editor = null;
        try {
            submit(commit);
        } catch (RuntimeException e) {
            // Listeners have seen its edits, so they must see that these are gone.
            Log log = new Log();
            kernel.timeline.forest.apply(commit.changes.get(0), false, log);
            kernel.host().changing();
            kernel.timeline.forest.revert(log, 0);
            commit.rollBack();
            kernel.host().refused(new TreeOperation(JsonObject.EMPTY, commit));
            throw e;
        }
        if (kernel.retention.retained.contains(commit)) {
            Inverse.of(commit);
        }
    }

    private void prepare() {
        kernel.summaries.requireEditable();
        kernel.pending.lazy.finish();
        kernel.settle();
        kernel.tidy();
    }

    private Editor run(Commit commit, Listener<Editor> edits) {
        Editor running = new Editor(kernel.timeline.forest, kernel.contents, kernel.duplicates, commit.revision);
        offStack = kernel.host().offStack();
        commit.offStack = offStack;
        editor = running;
        try {
            running.run(edits);
        } finally {
            editor = null;
        }
        return running;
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
        if (commit.offStack) {
            kernel.duplicates.madeOffStack(commit);
        }
    }
}
