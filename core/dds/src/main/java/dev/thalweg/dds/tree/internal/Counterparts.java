package dev.thalweg.dds.tree.internal;

import dev.thalweg.dds.internal.Restores;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Gives the pending edits of removed nodes to the nodes that another client has put into the document with the same
 * identifiers, and drops the pending undos that would bring the removed ones back as well. The forest shows the trunk.
 */
final class Counterparts {
    private static final String NO_COUNTERPART = "another client has brought back the same node with other elements";

    private final Timeline timeline;
    private final Forest forest;
    private final Duplicates duplicates;
    private final Restores restores;
    /* The nodes in the document by their identities. */
    private final Map<String, Node> present;
    private final Map<Node, @Nullable Node> nodes = new HashMap<>();
    private final Map<Cell, Cell> cells = new HashMap<>();
    /* The removed nodes that no pending undo brings back any more. */
    private final Set<Node> dropped = new HashSet<>();
    /* The counterparts of those that the user has edited. The undo of a restore must not remove them with these edits. */
    private final Set<@Nullable Node> kept = new HashSet<>();
    private boolean changed;

    Counterparts(Timeline timeline, Duplicates duplicates, Restores restores) {
        this.timeline = timeline;
        this.duplicates = duplicates;
        this.restores = restores;
        forest = timeline.forest;
        present = duplicates.arrived();
    }

    /** Returns whether a pending commit has changed. */
    boolean apply() {
        Set<Node> edited = new HashSet<>();
        for (Commit commit : timeline.pending) {
            for (Step step : commit.undoesSequenced() ? List.<Step>of() : steps(commit)) {
                for (Node node = step.target == null ? step.node : step.target.owner; node != null
                        && counterpart(node) == null && edited.add(node);) {
                    node = node.above();
                }
            }
        }
        for (Commit commit : timeline.pending) {
            boolean repeated = commit.undoesSequenced() && restores.haveReverted(commit.undoes, commit.restores);
            for (Step step : commit.undoesSequenced() ? steps(commit) : List.<Step>of()) {
                Node node = step.node;
                if (node == null || step.target == null || !node.exists() || forest.inDocument(node)) {
                    continue;
                }
                // Without an identifier, only the restore tells that an element is back, and not which one it is.
                boolean unnamed = repeated && step.kind == Step.PLACE && duplicates.identity(node).isEmpty();
                if (containsDuplicate(node) || unnamed && !edited.contains(node)) {
                    dropped.add(node);
                } else {
                    restores.doubled |= unnamed;
                }
            }
        }
        for (Commit commit : timeline.pending) {
            for (Step step : steps(commit)) {
                Node top = commit.undoes > 0 || step.target == null ? null : step.target.owner.climb(null, false);
                if (dropped.contains(top)) {
                    kept.add(counterpart(top));
                }
            }
        }
        timeline.pending.forEach(commit -> commit.changes.forEach(change -> adapt(commit, change)));
        return changed;
    }

    static List<Step> steps(Commit commit) {
        List<Step> steps = new ArrayList<>();
        commit.changes.forEach(change -> steps.addAll(change.steps));
        return steps;
    }

    private boolean containsDuplicate(Node top) {
        boolean[] found = {false};
        duplicates.visit(top, (id, node) -> found[0] |= present.containsKey(id));
        return found[0];
    }

    private void adapt(Commit commit, Change change) {
        for (int i = 0; i < change.cells.size(); i++) {
            Change.NewCell created = change.cells.get(i);
            Node array = counterpart(created.cell().owner);
            if (array != null) {
                Cell cell = new Cell(array);
                cells.put(created.cell(), cell);
                created.name().created = cell;
                change.cells.set(i, new Change.NewCell(cell, anchor(created.anchor(), array), created.name()));
            }
        }
        for (Name name : change.builds) {
            if (name.built != null) {
                name.built.place = place(name.built.place);
            }
        }
        List<Node> required = change.required;
        change.required = List.of();
        required.forEach(node -> change.require(Objects.requireNonNullElse(counterpart(node), node)));
        changed |= !required.equals(change.required);
        changed |= change.steps.removeIf(step -> commit.undoesSequenced()
                && (dropped.contains(step.node) || step.kind == Step.DETACH && kept.contains(step.node)));
        for (int i = 0; i < change.steps.size(); i++) {
            Step step = change.steps.get(i);
            Node node = step.kind == Step.SET && step.node != null && step.node.value() != null ? null
                    : counterpart(step.node);
            Place target = place(step.target);
            Node array = target instanceof Cell ? counterpart(target.owner) : null;
            Node placed = node == null ? step.node : node;
            if (target != null && step.node != null && step.node.exists() && step.node.place == step.target
                    && (step.node.placed() || node != null && step.kind == Step.PLACE)) {
                // It undoes a pending edit, which has taken the counterpart from its place instead.
                placed = target instanceof Slot ? target.node : placed;
                target = target instanceof Cell && node != null && node.place instanceof Cell cell ? cell : target;
            } else if (step.kind == Step.PLACE && target instanceof Cell old && array != null) {
                // It undoes a sequenced edit, whose empty cell the counterpart of the array lacks.
                Cell cell = new Cell(array);
                Name name = commit.revision.fresh();
                name.created = cell;
                change.cells.add(new Change.NewCell(cell, anchor(old, array), name));
                cells.put(old, cell);
                target = cell;
            }
            if (node != null || target != step.target) {
                Step moved = new Step(step.kind, placed, target, step.name);
                moved.id = step.id;
                moved.removedAs = step.removedAs;
                change.steps.set(i, moved);
                changed = true;
            }
            Node subject = target != null ? target.owner : node != null ? node : step.node;
            if (subject != null && dropped.contains(subject.climb(null, false))) {
                commit.refusal = NO_COUNTERPART;
            }
        }
    }

    private @Nullable Place place(@Nullable Place place) {
        Node owner = place instanceof Slot slot ? counterpart(slot.owner) : null;
        return owner != null && place instanceof Slot slot ? owner.slot(slot.key)
                : cells.containsKey(place) ? cells.get(place) : place;
    }

    /* Returns the cell after which new elements go in the counterpart of an array. */
    private @Nullable Cell anchor(@Nullable Cell anchor, Node array) {
        if (anchor == null || cells.containsKey(anchor) || Node.isGone(anchor)) {
            return cells.get(anchor);
        }
        Node left = counterpart(anchor.node);
        int index = left != null && left.above() == array ? left.index()
                : Math.min(array.size(), Cells.before(anchor, true) + (anchor.node == null ? 0 : 1)) - 1;
        return index < 0 ? null : array.cells().filled(index);
    }

    /* Returns the node in the document that has taken the place of a removed one, or null. */
    private @Nullable Node counterpart(@Nullable Node node) {
        if (node == null || nodes.containsKey(node)) {
            return nodes.get(node);
        }
        // Noted first, because removed nodes can be inside each other.
        nodes.put(node, null);
        if (!node.exists() || forest.inDocument(node)) {
            return null;
        }
        String identity = node.value() == null ? duplicates.identity(node) : "";
        Node parent = node.above();
        Node other = identity.isEmpty() ? counterpart(parent) : null;
        Node found = present.get(identity);
        if (parent != null && other != null && node.place instanceof Slot slot) {
            found = other.child(slot.key);
        } else if (parent != null && other != null && parent.size() == other.size()) {
            found = other.element(node.index());
            found = isUnchanged(node, found) ? found : null;
        }
        nodes.put(node, found != null && found.type().equals(node.type()) ? found : null);
        return nodes.get(node);
    }

    private static boolean isUnchanged(Node node, Node other) {
        List<Node> children = node.children();
        List<Node> others = other.children();
        boolean same = node.type().equals(other.type()) && Objects.equals(node.value(), other.value())
                && Objects.equals(node.key(), other.key()) && children.size() == others.size();
        for (int i = 0; same && i < children.size(); i++) {
            same = isUnchanged(children.get(i), others.get(i));
        }
        return same;
    }
}
