package dev.thalweg.dds.tree.internal;

import dev.thalweg.dds.Handle;
import dev.thalweg.dds.internal.Effects;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds what a commit takes out of the document, by comparing the states before and after it. */
final class CommitEffects {
    private final Forest forest;
    private final Commit commit;
    private final Effects effects;
    /* The nodes of the document that the commit removes or replaces, and those that it moves. */
    private final Set<Node> removed = new HashSet<>();
    private final List<Node> moved = new ArrayList<>();

    /* The forest must show the state before the commit. `gone` has what earlier pending commits have removed. */
    private CommitEffects(Forest forest, Commit commit, Effects effects, Set<@Nullable Node> gone) {
        this.forest = forest;
        this.commit = commit;
        this.effects = effects;
        for (Step step : steps(commit)) {
            Node taken = step.removes();
            if (taken != null && (forest.inDocument(taken) || isIn(gone, taken))) {
                removed.add(taken);
            }
            if (step.node != null && step.node != taken
                    && (forest.inDocument(step.node) || step.moves() && isIn(gone, step.node))) {
                moved.add(step.node);
            }
        }
    }

    /* Such a removal is not checked for a node that has left it again, so the commit that takes the node out must be. */
    private static boolean isIn(Set<@Nullable Node> gone, Node node) {
        return node.placed() && gone.contains(node.climb(null, false));
    }

    /** Reports the effects of the last commit of the trunk. */
    static void ofReceived(Timeline timeline, Commit commit, Effects effects) {
        if (effects.isLate() && mayDestroy(commit, effects)) {
            timeline.showTrunk(timeline.end() - 1);
            CommitEffects found = new CommitEffects(timeline.forest, commit, effects, new HashSet<>());
            timeline.showTrunk(timeline.end());
            if (!found.strands()) {
                found.reportRemovals();
            }
        }
        reportWrites(commit, effects);
    }

    /**
     * Reports the effects of pending commits. The forest must show the trunk, and does so afterwards.
     *
     * @param reconciled whether those that {@linkplain Commit#yields yield} have been adapted to the trunk
     */
    static void ofPending(Timeline timeline, List<Effects.Of> pending, boolean reconciled) {
        List<CommitEffects> applied = new ArrayList<>();
        Set<@Nullable Node> gone = new HashSet<>();
        for (Effects.Of each : pending) {
            CommitEffects found = new CommitEffects(timeline.forest, TreeKernel.commitOf(each.operation()),
                    each.effects(), gone);
            timeline.push(found.commit, Commit.TRUNK);
            if (found.strands() || found.isTooDeep()) {
                timeline.pop();
            } else {
                applied.add(found);
                gone.addAll(found.removed);
            }
        }
        // Only now is it known which nodes a later undo brings back.
        for (CommitEffects found : applied) {
            if (reconciled || !found.commit.yields) {
                found.reportRemovals();
            }
            // The fields of an object that a form creates are merged into that of another client.
            if (!found.commit.creates) {
                reportWrites(found.commit, found.effects);
            }
        }
        timeline.showTrunk(timeline.end());
    }

    /** Returns the nodes that an applied commit has removed, and the slots in which it has replaced one. */
    static List<Object> targets(Commit commit) {
        List<Object> targets = new ArrayList<>();
        for (Step step : steps(commit)) {
            Object subject = step.subject();
            if (subject != null && step.kind != Step.PLACE && hasContent(step.name.tree)) {
                targets.add(subject);
            }
        }
        return targets;
    }

    /* Of concurrent initializations, the first one counts. */
    private static List<Step> steps(Commit commit) {
        return commit.revertible() && commit.droppedAt == Commit.NEVER ? commit.steps() : List.of();
    }

    /* Changing the view takes time, and typing in a form needs none. The forest shows the view of the commit's author. */
    private static boolean mayDestroy(Commit commit, Effects effects) {
        for (Step step : steps(commit)) {
            if (step.kind == Step.DETACH || step.moves() || step.target instanceof Slot slot
                    && (effects.isUnseen(slot) || hasContent(step.name.tree))) {
                return true;
            }
        }
        return false;
    }

    private static boolean hasContent(@Nullable Node node) {
        return node != null && (node.value() == null || Handle.read(node.value()) != null);
    }

    private static void reportWrites(Commit commit, Effects effects) {
        for (Step step : steps(commit)) {
            if (step.target != null && step.kind != Step.NAME_CELL) {
                effects.writes(step.target, step.node == null ? null : valueOf(step.node));
            }
        }
    }

    private static JsonValue valueOf(Node node) {
        JsonValue value = node.value();
        return value == null ? JsonObject.EMPTY : value;
    }

    /* Reports and returns whether a moved node has left the document with something that the commit does not remove. */
    private boolean strands() {
        // No undo could bring back removed nodes that form a cycle.
        boolean strands = !commit.crossed.isEmpty() || !commit.movesInCycle().isEmpty();
        for (Node node : moved) {
            Node top = node.climb(null, false);
            strands |= top != forest.top && !removed.contains(top);
        }
        if (strands) {
            effects.strands();
        }
        return strands;
    }

    /* Reports and returns whether the moves of others have taken a target to where no client would read the operation. */
    private boolean isTooDeep() {
        for (Step step : steps(commit)) {
            Place place = step.target != null || step.node == null ? step.target : step.node.place;
            if (place != null && Depth.of(place.owner) > Depth.MAX) {
                effects.strands();
                return true;
            }
        }
        return false;
    }

    private void reportRemovals() {
        List<Node> open = new ArrayList<>();
        for (Node node : removed) {
            Place place = node.place;
            if (place == null || node.placed()) {
                continue;
            } else if (place instanceof Slot && node.value() == null) {
                open.add(node);
                continue;
            }
            // A move of the removed node itself is not lost, and its cell tells nothing else.
            effects.replaces(place instanceof Slot ? place : node, node.value());
            if (node.value() == null) {
                open.addAll(node.children());
            }
        }
        while (!open.isEmpty()) {
            Node node = open.remove(open.size() - 1);
            if (node.place != null) {
                effects.removes(node.place, valueOf(node));
            }
            if (node.value() == null) {
                open.addAll(node.children());
            }
        }
    }
}
