package dev.thalweg.dds.tree.internal;

import dev.thalweg.dds.ChannelOperation;
import dev.thalweg.dds.internal.DeletingKernel;
import dev.thalweg.dds.tree.TreeNode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;

/** Finds the pending commits that put content into nodes which another client has removed. */
final class Removals implements DeletingKernel {
    private final TreeKernel kernel;
    private final Timeline timeline;

    Removals(TreeKernel kernel, Timeline timeline) {
        this.kernel = kernel;
        this.timeline = timeline;
    }

    @Override
    public boolean hasDeleted(int sequenceNumber) {
        if (timeline.end() > timeline.start()) {
            for (Change change : timeline.get(timeline.end() - 1).changes) {
                for (Step step : change.steps) {
                    // Setting a field removes its previous content.
                    if (step.kind == Step.DETACH || step.kind == Step.SET || step.removedAs != null) {
                        return true;
                    }
                }
            }
        }
        return false;
    }

    @Override
    public void findDeleted(int sequenceNumber, List<ChannelOperation> pending,
            BiConsumer<ChannelOperation, BooleanSupplier> found) {
        Set<Revision> removing = new HashSet<>();
        for (int i = timeline.after(sequenceNumber - 1); i < timeline.end(); i++) {
            removing.add(timeline.get(i).revision);
        }
        for (ChannelOperation operation : pending) {
            // The receiver may have made the forest show another view.
            kernel.settle();
            List<Node> lost = new ArrayList<>(0);
            for (Change change : TreeKernel.commitOf(operation).changes) {
                for (Step step : change.steps) {
                    Place target = step.target;
                    Node node = step.node;
                    Node top = target == null || node == null || target.node != node ? null
                            : target.owner.climb(null, false);
                    if (node != null && top != null && top.name != null && removing.contains(top.name.revision)) {
                        lost.add(node);
                    }
                }
            }
            if (!lost.isEmpty()) {
                found.accept(operation, () -> isAnyMissing(lost));
            }
        }
    }

    /* A value that a later edit has replaced is in no place, so the node that had it decides. */
    private boolean isAnyMissing(List<Node> nodes) {
        for (Node node : nodes) {
            Place place = node.place;
            if (place == null || !place.owner.equals(timeline.forest.top)
                    && kernel.status(place.owner) != TreeNode.Status.IN_DOCUMENT) {
                return true;
            }
        }
        return false;
    }
}
