package dev.thalweg.undo;

import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.internal.ChannelOperation;
import dev.thalweg.dds.internal.OperationObserver;
import dev.thalweg.dds.internal.Undoable;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeCommit;
import dev.thalweg.dds.tree.TreeEvent;
import dev.thalweg.dds.tree.internal.Commit;
import dev.thalweg.dds.tree.internal.Compaction;
import dev.thalweg.platform.Subscription;
import dev.thalweg.undo.UndoOutcome.Reason;
import java.util.ArrayDeque;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Records the commits of a tree. Undo and redo are the same: each reverts the previous commit of its part. The commits
 * come from the tree's events, because its operations are replaced when they are resubmitted.
 */
final class TreeTracker extends Tracker<ChannelOperation> {
    private final SharedTree tree;
    /* The step of the latest commit. Only the commits of this step can still be rolled back. */
    private @Nullable Step latest;
    /* Receives the undo or redo that is being committed. */
    private @Nullable Consumer<TreeCommit> reverting;
    /* The parts of steps that compact, until they have been acknowledged and passed to the compaction. */
    private final ArrayDeque<Recorded> uncompacted = new ArrayDeque<>();
    private final Compaction<Part> compaction;
    private @Nullable Step compacted;

    private record Recorded(Step step, TreePart part) {}

    TreeTracker(UndoRedoStackManager manager, SharedTree tree) {
        super(manager, tree);
        this.tree = tree;
        compaction = new Compaction<>(tree);
    }

    Subscription start() {
        Subscription rollbacks = ChannelDriver.observe(tree, new Rollbacks());
        Subscription commits = tree.subscribe(event -> {
            if (event instanceof TreeEvent.Committed committed && committed.commit().revertible()
                    && !committed.commit().offStack()) {
                add(committed.commit());
            }
        });
        return () -> {
            rollbacks.cancel();
            commits.cancel();
        };
    }

    @Override
    PendingEdit record(ChannelOperation operation) {
        return new PendingEdit();
    }

    @Override
    void recordRestore(Object edit) {
        if (edit instanceof TreeCommit commit) {
            inRestoreStep(() -> add(commit));
        }
    }

    private void add(TreeCommit commit) {
        commit.retain();
        Consumer<TreeCommit> next = reverting;
        if (next != null && commit.kind() != TreeCommit.Kind.EDIT) {
            reverting = null;
            next.accept(commit);
        } else {
            Step step = manager.step();
            TreePart part = new TreePart(commit);
            step.parts.add(part);
            latest = step;
            // A restore is recorded while the tree shows the view of its author, and a compaction would show this client's.
            if (!step.restore) {
                compact();
            }
            if (step.compacts) {
                uncompacted.addLast(new Recorded(step, part));
            }
        }
    }

    /* Runs with the next own commit or undo. These need this client's view anyway, which an acknowledgement does not. */
    @Override
    void compact() {
        for (Recorded next = uncompacted.peekFirst(); next != null; next = uncompacted.peekFirst()) {
            Step step = next.step;
            if (step != compacted) {
                compaction.clear();
                compacted = step;
            }
            if (step.compacts && !next.part.isWithdrawn()
                    && !compaction.add(Commit.unshared(next.part.last), next.part, step::supersede)) {
                return;
            }
            uncompacted.removeFirst();
        }
    }

    private final class Rollbacks implements OperationObserver<ChannelOperation> {
        @Override
        public void making(ChannelOperation operation) {}

        @Override
        public void sequenced(ChannelOperation operation, String clientId, boolean own) {
            if (!own) {
                received();
            }
        }

        @Override
        public void dropped(ChannelOperation operation) {
            if (!manager.finishWithdrawal()) {
                manager.removeWithdrawn();
            }
        }

        @Override
        public void rolledBack(ChannelOperation operation) {
            Step step = latest;
            for (int i = step == null ? -1 : step.parts.size() - 1; step != null && i >= 0; i--) {
                // A part that has replaced a commit is restored by the undo or redo that fails.
                if (step.parts.get(i) instanceof TreePart part && part.replaced == null && !part.last.revertible()) {
                    part.forget();
                    manager.removePart(step, part);
                    return;
                }
            }
        }
    }

    private final class TreePart extends RevertiblePart<TreeCommit> {
        private boolean overwritten;

        TreePart(TreeCommit first) {
            super(TreeTracker.this, "nodes", first, Undoable::of, TreeCommit::release);
        }

        @Override
        void revert(TreeCommit commit, Consumer<TreeCommit> next) {
            reverting = next;
            try {
                if (commit.revertible() && !overwritten) {
                    commit.revert();
                }
            } finally {
                reverting = null;
            }
        }

        @Override
        void skipped(Reason reason) {
            // A schema change of another client may have dropped the edit. If released, it would count as withdrawn.
            overwritten |= reason == Reason.OVERWRITTEN;
        }

        @Override
        boolean isWithdrawn() {
            return !last.revertible();
        }
    }
}
