package dev.thalweg.dds.tree.internal;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Keeps the values that other clients write to the slots of pending undos, if these {@linkplain Commit#yields yield}. */
final class Overwrites {
    private final Timeline timeline;
    /* The latest write to each slot since the pending commits were last adapted, and its commit. */
    private final Map<@Nullable Place, Step> steps = new HashMap<>();
    private final Map<@Nullable Place, Commit> commits = new HashMap<>();

    Overwrites(Timeline timeline) {
        this.timeline = timeline;
    }

    /** Called for each commit of another client. */
    void received(Commit commit) {
        if (timeline.pending.isEmpty()) {
            clear();
            return;
        }
        for (Step step : commit.steps()) {
            if (step.kind == Step.SET) {
                steps.put(step.target, step);
                commits.put(step.target, commit);
            }
        }
    }

    /**
     * Lets the pending undos write these values instead of older ones, or nothing if their slots have them anyway. The forest
     * must show the trunk.
     *
     * @param edited the nodes in which the user has pending edits, and which therefore return
     * @return whether a commit has changed
     */
    boolean apply(Set<Node> edited) {
        boolean changed = false;
        Map<Place, @Nullable Node> held = new HashMap<>();
        for (Commit commit : timeline.pending) {
            for (Change change : commit.changes) {
                for (int i = change.steps.size() - 1; i >= 0; i--) {
                    Step step = change.steps.get(i);
                    Place slot = step.target;
                    Step theirs = steps.get(slot);
                    Commit other = commits.get(slot);
                    if (slot == null || theirs == null || other == null) {
                        continue;
                    }
                    Node node = step.node;
                    if (commit.yields && other.sequenceNumber > commit.lastRemote && wasPlaced(node)
                            && wasPlaced(theirs.node) && !edited.contains(node)) {
                        node = theirs.node;
                        change.steps.set(i, step.with(node, slot));
                        if (held.getOrDefault(slot, slot.node) == node) {
                            change.steps.remove(i);
                        }
                        changed = true;
                    }
                    held.put(slot, node);
                }
            }
        }
        clear();
        return changed;
    }

    /* False for the value of a pending commit, and of one that has had no effect. */
    private static boolean wasPlaced(@Nullable Node node) {
        return node == null || node.exists() && (node.name == null || node.name.built != node);
    }

    private void clear() {
        steps.clear();
        commits.clear();
    }
}
