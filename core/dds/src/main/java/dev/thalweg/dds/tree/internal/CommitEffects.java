package dev.thalweg.dds.tree.internal;

import dev.thalweg.dds.Handle;
import dev.thalweg.dds.internal.Effects;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds what a commit takes out of the document, by comparing the states before and after it. */
final class CommitEffects {
    private final Forest forest;
    private final Duplicates duplicates;
    private final Commit commit;
    private final Effects effects;
    /* The nodes of the document that the commit removes or replaces, and those that it moves. */
    private final Set<Node> removed = new HashSet<>();
    private final List<Node> moved = new ArrayList<>();

    /* The forest must show the state before the commit. `gone` has what earlier pending commits have removed. */
    private CommitEffects(TreeKernel kernel, Commit commit, Effects effects, Set<@Nullable Node> gone) {
        forest = kernel.timeline.forest;
        duplicates = kernel.duplicates;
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
    static void ofReceived(TreeKernel kernel, Commit commit, Effects effects) {
        Timeline timeline = kernel.timeline;
        if (effects.isLate() && (mayDestroy(commit, effects) || kernel.reinsertions.inserts(commit))) {
            timeline.showTrunk(timeline.end() - 1);
            CommitEffects found = new CommitEffects(kernel, commit, effects, new HashSet<>());
            boolean overtaken = new Parents(kernel, List.of(commit)).overtaken;
            // All commits of a batch have one reference sequence number.
            kernel.reinsertions.before(commit, List.of(commit.revision.session, commit.reference));
            timeline.showTrunk(timeline.end());
            // Only its author can leave an element out, or knows the later steps.
            if (kernel.reinsertions.after(commit) || overtaken) {
                effects.strands();
            } else if (!found.strands()) {
                found.reportRemovals();
            }
            commit.origins = Collections.emptyMap();
        }
        reportWrites(commit, effects);
    }

    /**
     * Reports the effects of pending commits. The forest must show the trunk, and does so afterwards.
     *
     * @param reconciled whether those that {@linkplain Commit#yields yield} have been adapted to the trunk
     */
    static void ofPending(TreeKernel kernel, List<Effects.Of> pending, boolean reconciled) {
        Timeline timeline = kernel.timeline;
        List<CommitEffects> applied = new ArrayList<>();
        Set<@Nullable Node> gone = new HashSet<>();
        Reinsertions reinsertions = new Reinsertions(timeline.forest, kernel.duplicates);
        Set<Commit> late = reportParents(kernel, pending);
        for (Effects.Of each : pending) {
            CommitEffects found = new CommitEffects(kernel, TreeKernel.commitOf(each.operation()), each.effects(),
                    gone);
            reinsertions.before(found.commit, found.commit.batch);
            timeline.push(found.commit, Commit.TRUNK);
            if (reinsertions.after(found.commit) && found.effects.isLate() && late.add(found.commit)) {
                found.effects.strands();
            }
            if (late.contains(found.commit) || found.strands() || found.isTooDeep()) {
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

    /* Reports and returns the commits with a step for an element whose parent another user has decided. */
    private static Set<Commit> reportParents(TreeKernel kernel, List<Effects.Of> pending) {
        Forest forest = kernel.timeline.forest;
        Map<Commit, Effects> commits = new LinkedHashMap<>();
        pending.forEach(each -> commits.put(TreeKernel.commitOf(each.operation()), each.effects()));
        Set<Commit> late = new HashSet<>();
        for (Parents.Path path : new Parents(kernel, commits.keySet()).late) {
            Place place = path.node.place;
            for (Commit commit : path.commits) {
                Effects effects = Objects.requireNonNull(commits.get(commit));
                // The author's own client can also have moved it, in the page before a reload.
                if (effects.isLate()
                        && (place == null || !forest.inDocument(path.node) || effects.isUnseen(place))) {
                    effects.overrides(path.last == null);
                    reportOther(path.node, effects);
                    late.add(commit);
                }
            }
        }
        return late;
    }

    /**
     * Returns the nodes that an applied commit has removed, the slots in which it has replaced one, and what pending commits
     * have put into these nodes. Other users can still be editing that in its former place.
     */
    static List<Object> targets(TreeKernel kernel, Commit commit) {
        List<Object> targets = new ArrayList<>();
        Set<@Nullable Node> gone = new HashSet<>();
        for (Step step : steps(commit)) {
            Object subject = step.subject();
            if (subject != null && step.kind != Step.PLACE && hasContent(step.name.tree)) {
                targets.add(subject);
                gone.add(step.name.tree);
            }
        }
        for (Commit each : gone.isEmpty() ? List.<Commit>of() : kernel.timeline.pending) {
            for (Step step : each.steps()) {
                Node node = step.node;
                if (node != null && step.target != null && isIn(gone, node)
                        && (step.moves() || hasIdentity(kernel.duplicates, node))) {
                    targets.add(List.of(node));
                }
            }
        }
        return targets;
    }

    /** Returns the steps that have an effect. Of concurrent initializations, the first one counts. */
    static List<Step> steps(Commit commit) {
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
            } else if (step.kind == Step.DETACH && step.node != null) {
                effects.detaches(step.node);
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
            if (top != forest.top && !removed.contains(top)) {
                strands = true;
                reportOther(node, effects);
            }
        }
        if (strands) {
            effects.strands();
        }
        return strands;
    }

    /* Reports whose edit has removed a node or one above it, or else has put it where it is. */
    private static void reportOther(Node node, Effects effects) {
        Node top = node.climb(null, false);
        Object last = top == null || top.type().isEmpty() ? node.place : top.place instanceof Slot slot ? slot : top;
        effects.meets(node, last == null ? node : last);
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

    /* Returns whether a value has an identifier or a handle, with which other edits can refer to it. */
    private static boolean hasIdentity(Duplicates duplicates, Node top) {
        List<Node> open = new ArrayList<>(List.of(top));
        while (!open.isEmpty()) {
            Node node = open.remove(open.size() - 1);
            JsonValue value = node.value();
            if (value == null ? duplicates.identifierKey(node) != null : Handle.read(value) != null) {
                return true;
            }
            if (value == null) {
                open.addAll(node.children());
            }
        }
        return false;
    }

    private void reportRemovals() {
        for (Node node : removed) {
            Place place = node.place;
            if (place != null && !node.placed()) {
                effects.at(place instanceof Slot ? place : node);
                reportRemoval(node, place);
            }
        }
    }

    private void reportRemoval(Node top, Place place) {
        List<Node> open = new ArrayList<>();
        if (place instanceof Slot && top.value() == null) {
            // An assignment replaces another one like a number, but not the edits inside its value.
            boolean plain = effects.lastAssignmentWins() && effects.isUnseen(place) && !hasIdentity(duplicates, top);
            open.addAll(plain ? top.children() : List.of(top));
        } else {
            // Parents has judged the moves of the removed node itself, and its cell tells nothing else.
            effects.replaces(place instanceof Slot ? place : top, top.value());
            openChildren(top, open);
        }
        while (!open.isEmpty()) {
            Node node = open.remove(open.size() - 1);
            if (node.place != null) {
                effects.removes(node.place, valueOf(node));
            }
            Place original = commit.copied.get(node);
            if (original != null ? effects.isUnseen(original) : commit.copied.containsKey(node)) {
                effects.overrides(true);
            }
            openChildren(node, open);
        }
    }

    private void openChildren(Node node, List<Node> open) {
        if (node.value() == null) {
            String identifier = duplicates.identifier(node);
            if (!identifier.isEmpty()) {
                effects.removesNode(identifier);
            }
            open.addAll(node.children());
        }
    }
}
