package dev.thalweg.dds.tree.internal;

import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Merges the nodes that pending commits {@linkplain TreeKernel#createNext create} into those that another client has put into the
 * same slots, also when they are redone. The forest shows the trunk.
 */
final class Creations {
    /* What a form writes to a required field whose control is empty. */
    private static final List<String> BLANK = List.of("\"\"", "false", "null");

    private final Duplicates duplicates;
    private final Map<Node, @Nullable Node> counterparts;

    /** @param counterparts receives the nodes to which the later edits of the new ones go */
    Creations(Duplicates duplicates, Map<Node, @Nullable Node> counterparts) {
        this.duplicates = duplicates;
        this.counterparts = counterparts;
    }

    /**
     * Replaces each such creation, its undo and its redo by writes to fields.
     *
     * @param current returns the slot to which the edits of another one go
     * @return whether a commit has changed
     */
    boolean merge(Iterable<Commit> pending, UnaryOperator<@Nullable Place> current) {
        boolean changed = false;
        // For the slot of each merged creation, the steps that have taken its place.
        Map<@Nullable Place, List<Step>> merged = new HashMap<>();
        // For each slot with an earlier step, whether one of these takes effect.
        Map<@Nullable Place, Boolean> written = new HashMap<>();
        for (Commit commit : pending) {
            boolean reverts = commit.yields && commit.undoes > 0;
            Map<@Nullable Place, @Nullable Node> replaced = new HashMap<>();
            if (reverts && commit.inverse != null) {
                commit.inverse.forEach(inverse -> replaced.put(inverse.place(), inverse.node()));
            }
            for (Change change : commit.changes) {
                for (Step step : new ArrayList<>(change.steps)) {
                    Change writes = new Change();
                    List<Step> earlier = merged.get(step.target);
                    Node other = current.apply(step.target) instanceof Slot slot ? slot.node : null;
                    if (reverts && earlier != null) {
                        for (Step each : earlier) {
                            writes.steps.add(new Step(Step.SET,
                                    step.node == null ? Objects.requireNonNull(each.target).node : each.node,
                                    each.target, commit.revision.fresh()));
                        }
                    } else if (commit.yields
                            && (reverts ? commit.creates && !written.containsKey(step.target)
                                    : !written.getOrDefault(step.target, false))
                            && merge(step.node, other, writes, commit.revision, reverts)) {
                        merged.put(step.target, writes.steps);
                        change.builds.removeIf(name -> name.built == step.node);
                        change.builds.addAll(writes.builds);
                        commit.yields = reverts;
                        List<Inverse> inverse = new ArrayList<>(commit.inverse == null ? List.of() : commit.inverse);
                        inverse.removeIf(each -> each.place() == step.target);
                        for (Step each : writes.steps) {
                            inverse.add(new Inverse(Objects.requireNonNull(each.target).node, each.target));
                        }
                        commit.inverse = inverse;
                    } else {
                        merged.remove(step.target);
                        // Overwrites drops an undo whose object another client has edited.
                        written.put(step.target, written.getOrDefault(step.target, false) || !reverts
                                || duplicates.overwrites.isUnchanged(other, replaced.get(step.target), commit));
                        continue;
                    }
                    change.steps.remove(step);
                    change.steps.addAll(writes.steps);
                    changed = true;
                }
            }
        }
        return changed;
    }

    /**
     * Adds the writes that give a node the fields of another one. Returns false unless it can stand for that one.
     *
     * @param returns whether the own node has been in the document. Its fields then replace only blank ones
     */
    boolean merge(@Nullable Node own, @Nullable Node other, Change writes, Revision revision, boolean returns) {
        if (own == null || other == null || own == other || own.value() != null || !own.type().equals(other.type())
                || own.kind() != TreeNode.Kind.OBJECT && own.size() > 0) {
            return false;
        }
        counterparts.put(own, other);
        for (Slot slot : own.filledSlots()) {
            Node child = Objects.requireNonNull(slot.node);
            Slot target = other.slot(slot.key);
            if (!merge(child, target.node, writes, revision, returns) && !slot.key.equals(duplicates.identifierKey(own))
                    && (target.node == null || !isBlank(child) && (!returns || isBlank(target.node)))) {
                Name name = revision.fresh();
                if (returns) {
                    child = copy(child);
                } else {
                    own.fill(slot, null);
                }
                child.place = target;
                name.built = child;
                writes.builds.add(name);
                writes.steps.add(new Step(Step.SET, child, target, revision.fresh()));
            }
        }
        return true;
    }

    private static boolean isBlank(Node node) {
        return BLANK.contains(Contents.toJson(node).toJson());
    }

    /* Other clients know a node that has been in the document, and no operation can move it to another slot. */
    private Node copy(Node node) {
        JsonValue value = node.value();
        Node copy = value == null ? node.emptyCopy() : Node.leaf(node.type(), value);
        counterparts.put(node, copy);
        Cell last = null;
        for (Node child : node.children()) {
            if (child.place instanceof Slot slot) {
                copy.put(slot.key, copy(child));
            } else {
                last = copy.put(last, copy(child));
            }
        }
        return copy;
    }
}
