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
/*
 * A pending commit refers to nodes, not to identifiers. If its node has been removed and a copy inserted, the commit
 * would edit a node that nobody sees. So before the pending commits are resubmitted, their steps are given the
 * counterpart of each removed node. That is the node in the document with the same type and identifier. A node without
 * an identifier is found in the counterpart of its parent: by its key, or by its index if the arrays have the same size
 * and the element is unchanged. The rules are in docs/specifications/undo.md.
 *
 * The invariant is that only the pending commits change: the forest shows the same trunk afterwards. An edit inside a
 * node whose return is dropped either goes to a counterpart, or its commit gets a refusal and returns to its author.
 *
 * Ada has removed the job with the identifier "pears". While offline, she undoes that, and sets its title to "Pick".
 * Bob restores the earlier version, which inserts a copy of the job. When Ada reconnects, the identity "pears" is in
 * the document, so the step of her undo is dropped. Her write gets the slot "title" of the copy. The job is there once,
 * and has the title "Pick".
 */
final class Counterparts {
    private static final String NO_COUNTERPART = "another client has brought back the same node with other elements";

    private final Timeline timeline;
    private final Forest forest;
    private final Duplicates duplicates;
    private final Restores restores;
    /* The nodes in the document by their identities. */
    private final Map<String, Node> present;
    /* The counterparts that have been looked for, with null for a node that has none. */
    private final Map<Node, @Nullable Node> nodes = new HashMap<>();
    /* The cells that take the place of others in the pending commits, by the replaced ones. */
    private final Map<Cell, Cell> cells = new HashMap<>();
    /* The removed nodes that no pending undo brings back any more. */
    private final Set<Node> dropped = new HashSet<>();
    /*
     * The counterparts of the dropped nodes that the user has edited. The undo of a restore must not remove them with
     * these edits.
     */
    private final Set<@Nullable Node> kept = new HashSet<>();
    /* See Commit.copied. */
    private final Map<Node, @Nullable Place> copied;
    private boolean changed;

    Counterparts(Timeline timeline, Duplicates duplicates, Restores restores) {
        this.timeline = timeline;
        this.duplicates = duplicates;
        this.restores = restores;
        forest = timeline.forest;
        present = duplicates.arrived();
        copied = new HashMap<>(timeline.pending.getFirst().copied);
    }

    /** Returns whether a pending commit has changed. */
    boolean apply() {
        changed = new Creations(duplicates, nodes).merge(timeline.pending, this::place);
        noteMoved();
        forgetReplaced();
        Set<Node> edited = new HashSet<>();
        for (Commit commit : timeline.pending) {
            for (Step step : commit.undoesSequenced() ? List.<Step>of() : commit.steps()) {
                for (Node node = step.target == null ? step.node : step.target.owner; node != null
                        && counterpart(node) == null && edited.add(node);) {
                    node = node.above();
                }
            }
        }
        for (Commit commit : timeline.pending) {
            boolean repeated = commit.undoesSequenced() && restores.haveReverted(commit.undoes, commit.restores);
            for (Step step : commit.undoesSequenced() ? commit.steps() : List.<Step>of()) {
                Node node = step.node;
                if (node == null || step.target == null || !node.exists() || forest.inDocument(node)) {
                    continue;
                }
                // Without an identifier, only the restore tells that an element is back, and not which one it is.
                boolean unnamed = repeated && step.kind == Step.PLACE && duplicates.identity(node).isEmpty();
                if (isBack(node, step.target) || unnamed && !edited.contains(node)) {
                    dropped.add(node);
                } else {
                    if (unnamed) {
                        restores.report(Restores.Notice.DOUBLED);
                    }
                }
            }
        }
        for (Commit commit : timeline.pending) {
            for (Step step : commit.steps()) {
                Node top = commit.undoes > 0 || step.target == null ? null : step.target.owner.climb(null, false);
                if (dropped.contains(top)) {
                    kept.add(counterpart(top));
                }
            }
        }
        timeline.pending.forEach(commit -> commit.changes.forEach(change -> adapt(commit, change)));
        timeline.pending.forEach(commit -> commit.copied = copied);
        keepOrder();
        return duplicates.overwrites.adapt(timeline.pending, edited, this::place) || changed;
    }

    /* A move brings back a removed node, which then stands for its removed copies. */
    private void noteMoved() {
        for (Commit commit : timeline.pending) {
            for (Step step : commit.steps()) {
                Node node = bringsBack(step);
                if (commit.undoes == 0 && node != null && !duplicates.identity(node).isEmpty()) {
                    present.putIfAbsent(duplicates.identity(node), node);
                }
            }
        }
    }

    private @Nullable Node bringsBack(Step step) {
        Node node = step.node;
        return step.kind == Step.PLACE && node != null && node.exists() && !forest.inDocument(node) ? node : null;
    }

    /* A node has no counterpart if the undo of a restore removes its copy before another undo brings it back. */
    private void forgetReplaced() {
        Map<String, Node> removed = new HashMap<>();
        for (Commit commit : timeline.pending) {
            for (Step step : commit.undoesSequenced() ? commit.steps() : List.<Step>of()) {
                Node top = step.node;
                if (top != null && top.exists()) {
                    duplicates.visit(top, (id, node) -> {
                        if (step.kind == Step.DETACH) {
                            // The removal itself still goes to the counterpart.
                            var _ = counterpart(node);
                            removed.put(id, node);
                        } else if (removed.containsKey(id) && removed.remove(id) != node) {
                            present.remove(id);
                        }
                    });
                }
            }
        }
    }

    /* Gives new and returning nodes the cells of `Duplicates.beforeCopies`, and lets the insertions after them follow. */
    private void keepOrder() {
        Map<@Nullable Place, Name> emptied = new HashMap<>();
        for (Commit commit : timeline.pending) {
            for (Step step : commit.steps()) {
                if (step.kind == Step.PLACE && step.target != null && step.target.name != null) {
                    emptied.put(step.target, step.target.name);
                }
            }
        }
        if (emptied.isEmpty() && present.isEmpty()) {
            return;
        }
        cells.clear();
        Log log = new Log();
        for (Commit commit : timeline.pending) {
            timeline.begin(commit);
            for (Change change : commit.changes) {
                for (int i = 0; i < change.cells.size(); i++) {
                    Change.NewCell old = change.cells.get(i);
                    Change.NewCell created = duplicates
                            .beforeCopies(new Change.NewCell(old.cell(), (Cell) moved(old.anchor()), old.name()));
                    changed |= created.anchor() != old.anchor();
                    change.cells.set(i, created);
                    forest.create(created, log);
                }
                forest.declare(change, log);
                for (int i = 0; i < change.steps.size(); i++) {
                    Step step = change.steps.get(i);
                    Name name = emptied.remove(step.target);
                    Cell cell = step.target instanceof Cell target ? target : null;
                    Change.NewCell created = name == null || cell == null ? null
                            : duplicates.beforeCopies(step.node, cell, name, commit.revision);
                    if (cell != null && created != null) {
                        change.cells.add(created);
                        forest.create(created, log);
                        cells.put(cell, created.cell());
                        changed = true;
                    }
                    change.steps.set(i, step.with(step.node, moved(step.target)));
                    forest.apply(change.steps.get(i), log);
                }
            }
        }
        forest.revert(log, 0);
    }

    private @Nullable Place moved(@Nullable Place place) {
        return cells.containsKey(place) ? cells.get(place) : place;
    }

    /* A node without an identifier is recognized by those that it contains. */
    private boolean isBack(Node top, Place target) {
        String identity = duplicates.identity(top);
        boolean[] found = {present.getOrDefault(identity, top) != top};
        if (identity.isEmpty()) {
            duplicates.visit(top, (id, node) -> found[0] |= present.getOrDefault(id, node) != node);
        } else if (target.owner.exists() && !forest.inDocument(target.owner)) {
            // The copy has been removed with the place, and would return with it.
            duplicates.visit(target.owner, (id, node) -> found[0] |= node != top && id.equals(identity));
        }
        return found[0];
    }

    /* Returns the elements that are back already, and so stay out of the subtrees that a change brings back. */
    private List<Node> leftOut(Change change) {
        List<Node> found = new ArrayList<>();
        for (Step step : change.steps) {
            Node top = bringsBack(step);
            if (top != null && counterpart(top) == null && !dropped.contains(top)) {
                duplicates.visit(top, (id, node) -> {
                    if (present.getOrDefault(id, node) != node && node.place instanceof Cell) {
                        found.add(node);
                    }
                });
            }
        }
        return found;
    }

    private void adapt(Commit commit, Change change) {
        for (int i = 0; i < change.cells.size(); i++) {
            Change.NewCell created = change.cells.get(i);
            Node array = counterpart(created.cell().owner);
            if (array != null) {
                change.cells.set(i, Change.NewCell.of(array, anchor(created.anchor(), array), created.name()));
                cells.put(created.cell(), change.cells.get(i).cell());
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
        List<Node> leftOut = leftOut(change);
        changed |= change.steps
                .removeIf(step -> step.kind == Step.DETACH && leftOut.contains(step.node) || commit.undoesSequenced()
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
                Change.NewCell created = Change.NewCell.of(array, anchor(old, array), commit.revision.fresh());
                change.cells.add(created);
                cells.put(old, created.cell());
                target = created.cell();
            }
            Parents.Origin origin = commit.origins.get(step.node);
            if (node != null && origin != null) {
                Node parent = counterpart(origin.parent());
                commit.origins.put(node,
                        new Parents.Origin(parent == null ? origin.parent() : parent, null, origin.shown()));
            }
            if (node != null || target != step.target) {
                change.steps.set(i, step.with(placed, target));
                changed = true;
            }
            Node subject = target != null ? target.owner : node != null ? node : step.node;
            if (subject != null && dropped.contains(subject.climb(null, false))) {
                commit.refusal = NO_COUNTERPART;
            }
        }
        for (Node node : leftOut) {
            change.steps.add(new Step(Step.DETACH, node, null, commit.revision.fresh()));
            changed = true;
        }
    }

    private @Nullable Place place(@Nullable Place place) {
        Node owner = place instanceof Slot slot ? counterpart(slot.owner) : null;
        return owner != null && place instanceof Slot slot ? owner.slot(slot.key) : moved(place);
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
            found = Contents.toTypedJson(node).equals(Contents.toTypedJson(found)) ? found : null;
        }
        if (found == null || found == node || !found.type().equals(node.type())) {
            return null;
        }
        nodes.put(node, found);
        if (!identity.isEmpty()) {
            compare(node, found);
        }
        return found;
    }

    /* A copy arrives as a whole, so no write tells which of its values are new. */
    private void compare(Node original, Node copy) {
        Map<String, Node> children = new HashMap<>();
        original.children().forEach(child -> children.put(key(child), child));
        for (Node child : copy.children()) {
            Node equal = children.get(key(child));
            if (equal == null || !equal.type().equals(child.type()) || !Objects.equals(equal.value(), child.value())) {
                copied.put(child, null);
            } else {
                copied.put(child, equal.place);
                compare(equal, child);
            }
        }
    }

    private String key(Node child) {
        String key = child.place instanceof Slot slot ? slot.key : duplicates.identity(child);
        return key.isEmpty() ? Contents.toTypedJson(child).toJson() : key;
    }
}
