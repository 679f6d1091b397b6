package dev.thalweg.dds.tree.internal;

import dev.thalweg.dds.internal.ChannelOperation;
import dev.thalweg.dds.internal.DeletingKernel;
import dev.thalweg.dds.tree.FieldSchema;
import dev.thalweg.dds.tree.NodeSchema;
import dev.thalweg.dds.tree.TreeNode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds the pending commits that put content into nodes which another client has removed, or has moved into a node that
 * this client removes.
 */
final class Removals implements DeletingKernel {
    private final TreeKernel kernel;
    private final Timeline timeline;

    Removals(TreeKernel kernel, Timeline timeline) {
        this.kernel = kernel;
        this.timeline = timeline;
    }

    /*
     * This does not apply the pending commits. They can only fill a removed tree if one of them writes into a node that
     * the tree has without them.
     */
    @Override
    public boolean hasDeleted(int sequenceNumber) {
        if (timeline.end() == timeline.start()) {
            return false;
        }
        Commit commit = timeline.get(timeline.end() - 1);
        boolean removes = false;
        List<Node> placed = new ArrayList<>(0);
        for (Step step : commit.steps()) {
            boolean inner = step.node != null && step.node.value() == null;
            if (inner && step.target != null && !timeline.forest.inDocument(step.target.owner)) {
                // An earlier operation of the same message may have removed the target.
                return true;
            }
            if (inner && step.target != null) {
                placed.add(step.node);
            }
            // Setting a field removes its previous content.
            removes |= step.kind == Step.SET && step.target instanceof Slot slot && !hasOnlyLeaves(slot)
                    || inner && (step.kind == Step.DETACH || step.removedAs != null);
        }
        // The forest shows the view of the commit's author, in which the target may still exist.
        return removes && removesWrittenNode(commit) || hasWrittenNode(movedIntoPendingRemoval(commit))
                || hasWrittenNode(placed) && !movedIntoRemoved(commit).isEmpty();
    }

    @Override
    public boolean hasOverwritten() {
        return timeline.end() > timeline.start() && Overwrites.byLastCommit(timeline);
    }

    /** Returns the nodes that a commit of the trunk has put below a node that a pending commit removes. */
    List<Node> movedIntoPendingRemoval(Commit commit) {
        List<Node> moved = new ArrayList<>(0);
        for (Step step : commit.steps()) {
            Node node = step.node;
            if (step.kind == Step.PLACE && node != null && node.value() == null && isBelowPendingRemoval(node)) {
                moved.add(node);
            }
        }
        return moved;
    }

    /** Returns the nodes that a commit of the trunk has put into a node that the trunk does not show. */
    List<Node> movedIntoRemoved(Commit commit) {
        kernel.showTrunk();
        List<Node> moved = new ArrayList<>(0);
        for (Step step : commit.steps()) {
            if (step.node != null && step.target != null && !timeline.forest.inDocument(step.node)
                    && step.node.climb(null, false) != null) {
                moved.add(step.node);
            }
        }
        return moved;
    }

    private boolean isBelowPendingRemoval(Node node) {
        var _ = written();
        if (timeline.detaching.isEmpty()) {
            return false;
        }
        kernel.showTrunk();
        // Nodes that were moved into each other have no top.
        Place place = node.climb(null, false) == null ? null : node.place;
        for (Node inner = node; place != null && place.node == inner; inner = place.owner, place = inner.place) {
            if (timeline.detaching.contains(place.owner)) {
                return true;
            }
        }
        return false;
    }

    private boolean hasOnlyLeaves(Slot slot) {
        Forest forest = timeline.forest;
        FieldSchema field = forest.fieldOf(slot.owner, slot.key);
        if (field == null) {
            return false;
        }
        for (String name : field.types()) {
            NodeSchema type = forest.schemaOf(name);
            if (type != null && !(type instanceof NodeSchema.LeafNode)) {
                return false;
            }
        }
        return true;
    }

    private boolean removesWrittenNode(Commit commit) {
        kernel.showTrunk();
        List<Node> open = new ArrayList<>();
        for (Name name : commit.revision.names()) {
            if (name.tree != null) {
                open.add(name.tree);
            }
        }
        return hasWrittenNode(open);
    }

    /* Searches subtrees, and empties their list. */
    private boolean hasWrittenNode(List<Node> open) {
        while (!open.isEmpty()) {
            Node node = open.remove(open.size() - 1);
            if (node.value() == null) {
                if (written().contains(node)) {
                    return true;
                }
                open.addAll(node.children());
            }
        }
        return false;
    }

    private Set<Node> written() {
        Set<Node> written = timeline.written;
        if (written == null) {
            written = new HashSet<>();
            timeline.detaching.clear();
            for (Commit commit : timeline.pending) {
                for (Step step : commit.steps()) {
                    if (step.target != null && step.node != null) {
                        written.add(step.target.owner);
                    } else if (step.kind == Step.DETACH && step.node != null && step.node.value() == null) {
                        timeline.detaching.add(step.node);
                    }
                }
            }
            timeline.written = written;
        }
        return written;
    }

    @Override
    public void findDeleted(int sequenceNumber, List<ChannelOperation> pending,
            BiConsumer<ChannelOperation, BooleanSupplier> found) {
        Set<Revision> removing = new HashSet<>();
        List<Node> moved = new ArrayList<>(0);
        for (int i = timeline.after(sequenceNumber - 1); i < timeline.end(); i++) {
            removing.add(timeline.get(i).revision);
            moved.addAll(movedIntoPendingRemoval(timeline.get(i)));
            moved.addAll(movedIntoRemoved(timeline.get(i)));
        }
        // A pending move can bring a node back, but goes to a copy of it that arrives first.
        Set<Node> removed = new HashSet<>();
        for (Node owner : written()) {
            if (isRemovedBy(removing, owner.climb(null, false))) {
                removed.add(owner);
            }
        }
        for (ChannelOperation operation : pending) {
            // The receiver may have made the forest show another view.
            kernel.settle();
            List<Node> lost = new ArrayList<>(0);
            for (Step step : TreeKernel.commitOf(operation).steps()) {
                Place target = step.target;
                Node node = step.node;
                if (target == null || node == null || target.node != node) {
                    continue;
                }
                // A pending move that closes a cycle leaves no top, but will be returned.
                Node top = target.owner.climb(null, false);
                if (top == null ? removed.contains(target.owner) || isInside(node, moved)
                        : top.name == null ? removed.contains(target.owner) || isInside(target.owner, moved)
                                : isRemovedBy(removing, top) || isInside(node, moved)) {
                    lost.add(node);
                }
            }
            if (!lost.isEmpty()) {
                // The commit may move a copy of the node by then.
                found.accept(operation, () -> isAnyMissing(lost) || lacksPlace(operation));
            }
        }
    }

    private static boolean isRemovedBy(Set<Revision> revisions, @Nullable Node top) {
        return top != null && top.name != null && revisions.contains(top.name.revision);
    }

    @Override
    public boolean lacksPlace(ChannelOperation operation) {
        Commit commit = TreeKernel.commitOf(operation);
        kernel.settle();
        for (Step step : commit.undoes > 0 ? List.<Step>of() : commit.steps()) {
            if (step.node != null && step.target != null && isMissing(step.target)) {
                return true;
            }
        }
        return false;
    }

    @Override
    public boolean isPrevented(ChannelOperation operation) {
        for (Change change : TreeKernel.commitOf(operation).changes) {
            for (Node node : change.required) {
                kernel.showTrunk();
                if (!timeline.forest.inDocument(node)) {
                    return true;
                }
            }
        }
        return false;
    }

    private boolean isMissing(Place place) {
        return !place.owner.equals(timeline.forest.top) && kernel.status(place.owner) != TreeNode.Status.IN_DOCUMENT;
    }

    private static boolean isInside(Node node, List<Node> ancestors) {
        for (Node ancestor : ancestors) {
            if (ancestor.equals(node.climb(ancestor, false))) {
                return true;
            }
        }
        return false;
    }

    /* A value that a later edit has replaced is in no place, so the node that had it decides. */
    private boolean isAnyMissing(List<Node> nodes) {
        // The commits can still be pending, and the forest may show a view without them.
        kernel.settle();
        for (Node node : nodes) {
            Place place = node.place;
            if (place == null || isMissing(place)) {
                return true;
            }
        }
        return false;
    }
}
