package dev.thalweg.dds.tree.internal;

import dev.thalweg.dds.ChannelOperation;
import dev.thalweg.dds.internal.Withdrawal;
import dev.thalweg.dds.tree.TreeEvent;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The withdrawal of a tree. Commits have no positions, so a later one stays with its nodes if {@link Repetition} finds
 * everything that it refers to. The forest must show the trunk and all pending commits.
 */
final class TreeWithdrawal extends Withdrawal<ChannelOperation, TreeEvent> {
    private final TreeKernel kernel;
    private final Timeline timeline;
    private final Repetition repetition;
    private final Map<Cell, @Nullable Cell> anchors = new HashMap<>();
    /* The cell before each pending one, as the user has seen them. */
    private final Map<Cell, Cell> previous = new HashMap<>();
    private boolean schemaLost;

    TreeWithdrawal(TreeKernel kernel, Timeline timeline, Repetition repetition) {
        super(kernel);
        this.kernel = kernel;
        this.timeline = timeline;
        this.repetition = repetition;
        timeline.showTrunk(timeline.end());
        timeline.pending.forEach(commit -> timeline.push(commit, Commit.TRUNK));
        for (Commit commit : timeline.pending) {
            for (Change change : commit.changes) {
                for (Change.NewCell created : change.cells) {
                    int position = Cells.before(created.cell(), false);
                    if (position > 0) {
                        previous.put(created.cell(), created.cell().owner.cells().at(position - 1));
                    }
                }
            }
        }
    }

    @Override
    protected List<TreeEvent> setAside(ChannelOperation operation) {
        timeline.rollback();
        return List.of();
    }

    @Override
    protected @Nullable ChannelOperation again(ChannelOperation operation) {
        Commit commit = TreeKernel.commitOf(operation);
        if (Commit.changesSchema(commit.changes)) {
            return schemaLost ? null : operation;
        }
        for (Change change : commit.changes) {
            // Kept cells can be between a withdrawn one and the cell after which that was made.
            for (Change.NewCell created : change.cells) {
                Cell anchor = created.anchor();
                if (anchors.containsKey(anchor)) {
                    while (anchor != null && anchor.block == null) {
                        anchor = previous.get(anchor);
                    }
                    anchors.put(created.anchor(), anchor);
                }
            }
            repetition.validate(commit, change, anchors);
        }
        return commit.refusal != null || commit.reverts != null && commit.reverts.rolledBack ? null : operation;
    }

    @Override
    protected List<TreeEvent> putBack(ChannelOperation operation) {
        timeline.pending.addLast(TreeKernel.commitOf(operation));
        timeline.push(TreeKernel.commitOf(operation), Commit.TRUNK);
        return List.of();
    }

    @Override
    protected void discard(ChannelOperation operation) {
        Commit commit = TreeKernel.commitOf(operation);
        schemaLost |= Commit.changesSchema(commit.changes);
        commit.changes.forEach(change -> Repetition.skipCells(change, anchors));
        commit.rollBack();
        Repetition.discard(commit, null);
    }

    /* The tree finds its events by comparing. */
    @Override
    protected List<TreeEvent> finished(List<TreeEvent> all) {
        kernel.encodePending();
        timeline.pending.forEach(Inverse::renew);
        return all;
    }
}
