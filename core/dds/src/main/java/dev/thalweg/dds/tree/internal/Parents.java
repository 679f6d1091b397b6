package dev.thalweg.dds.tree.internal;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Compares three parents of each element that some commits move or remove: the one that their author saw, the present
 * one, and the one after all of them. The forest must show the state to which they are about to be applied.
 */
/*
 * Ada drags a card from "To do" to "Doing" and back, while Bob drags it to "Done". She saw it in "To do" and leaves it
 * there, so both her steps leave it out. With only her first drag, the three parents differ, and that drag is late.
 */
final class Parents {
    /**
     * Where the author of a commit saw an element.
     *
     * @param parent null if it was removed
     * @param shown  whether it was in the document
     */
    record Origin(@Nullable Node parent, @Nullable Place place, boolean shown) {}

    /** The steps of one element. */
    static final class Path {
        final Node node;
        final List<Commit> commits = new ArrayList<>(1);
        /** Where the last step puts it, or null if that removes it. */
        @Nullable
        Place last;
        private final Origin origin;
        /* Whether all steps are those of undos that keep what others have done. */
        private boolean yields = true;

        Path(Node node, Origin origin) {
            this.node = node;
            this.origin = origin;
        }
    }

    /** The elements whose steps would take back what another user has done. */
    final List<Path> late = new ArrayList<>();
    /** The elements whose steps were meant to leave them in a parent that they no longer have. */
    final List<Path> leftOut = new ArrayList<>();
    /** Whether another user has taken any element elsewhere, so that its author's further steps can decide. */
    boolean overtaken;

    private final TreeKernel kernel;
    private final Forest forest;
    /* The identities of the elements that the commits insert. */
    private final Set<String> inserted = new HashSet<>();
    /* The elements that undos bring back, by their identities. */
    private final Map<String, Node> returned = new HashMap<>();
    /* The nodes that the commits put somewhere. Their content is in the document again, even after a removal by others. */
    private final Set<@Nullable Node> placed = new HashSet<>();

    Parents(TreeKernel kernel, Iterable<Commit> commits) {
        this.kernel = kernel;
        forest = kernel.timeline.forest;
        Map<Node, Path> paths = new LinkedHashMap<>();
        for (Commit commit : commits) {
            for (Step step : CommitEffects.steps(commit)) {
                Node node = step.node;
                Origin origin = commit.origins.get(node);
                if (step.target != null) {
                    placed.add(node);
                    inserted.add(kernel.reinsertions.identityOfNew(step));
                }
                if (node != null && origin != null && node.exists() && changesParent(step)) {
                    Path path = paths.computeIfAbsent(node, absent -> new Path(node, origin));
                    if (origin.parent == null && step.target != null) {
                        returned.put(kernel.duplicates.identity(node), node);
                    }
                    path.commits.add(commit);
                    path.last = step.removedAs == null ? step.target : null;
                    path.yields &= commit.yields && commit.undoes > 0;
                }
            }
        }
        paths.values().forEach(this::compare);
    }

    /** Notes the origins of a commit. The forest must show the view of its author, without the commit. */
    static void noteOrigins(Forest forest, Commit commit) {
        for (Step step : commit.steps()) {
            Node node = step.node;
            if (node != null && changesParent(step) && node.exists()) {
                commit.origins = commit.origins.isEmpty() ? new HashMap<>() : commit.origins;
                commit.origins.put(node,
                        new Origin(node.above(), node.placed() ? node.place : null, forest.inDocument(node)));
            }
        }
    }

    /** Does the same for a commit that has just been applied to that view. */
    static void noteOriginsOfLast(Timeline timeline, Commit commit) {
        for (Step step : commit.steps()) {
            if (changesParent(step)) {
                timeline.pop();
                noteOrigins(timeline.forest, commit);
                timeline.push(commit, commit.reference);
                return;
            }
        }
    }

    private static boolean changesParent(Step step) {
        return step.kind == Step.DETACH || step.moves();
    }

    /** Drops the steps of the elements that are left out, and returns whether there are any. */
    boolean leaveOut() {
        Set<@Nullable Node> nodes = new HashSet<>();
        Set<Commit> commits = new HashSet<>();
        for (Path path : leftOut) {
            nodes.add(path.node);
            commits.addAll(path.commits);
        }
        for (Commit commit : commits) {
            commit.changes.forEach(change -> change.steps.removeIf(step -> nodes.contains(step.node)));
            commit.origins.keySet().removeAll(nodes);
        }
        return !nodes.isEmpty();
    }

    private void compare(Path path) {
        Node node = path.node;
        Node seen = path.origin.parent;
        Node present = node.above();
        Node wanted = path.last == null ? null : path.last.owner;
        Node top = node.climb(null, false);
        // Another user has removed it together with its parent.
        boolean hidden = present != null && present == seen && path.origin.shown && top != null && top != forest.top
                && !placed.contains(top);
        boolean taken = hidden || present != seen;
        String identity = kernel.duplicates.identity(node);
        overtaken |= present != seen || hidden && (wanted != null || !identity.isEmpty());
        if (!identity.isEmpty() && (inserted.contains(identity) || returned.getOrDefault(identity, node) != node)) {
            // It is dragged by inserting a copy, or that is undone. Leaving out the removal would double it.
            if (taken) {
                late.add(path);
            }
        } else if (path.last != null && path.last == path.origin.place) {
            // The steps cancel out, so another order counts, too.
            if (taken || node.place != path.last) {
                leftOut.add(path);
            }
        } else if (taken && wanted == null && (hidden || present == null) && path.commits.size() > 1) {
            // It is removed already, and the steps before its removal would bring it back for a while.
            leftOut.add(path);
        } else if (hidden ? wanted == null || wanted == seen : present == seen || present == wanted) {
            return;
        } else if (wanted == seen) {
            leftOut.add(path);
        } else if (!path.yields || wanted == null) {
            late.add(path);
        } else if (!isBelowRemoval(path)) {
            leftOut.add(path);
        }
    }

    /* Such an element would be lost if its undo left it where it is. */
    private static boolean isBelowRemoval(Path path) {
        for (Commit commit : path.commits) {
            for (Step step : commit.steps()) {
                Node removed = step.removes();
                if (removed != null && removed != path.node && removed.contains(path.node)) {
                    return true;
                }
            }
        }
        return false;
    }
}
