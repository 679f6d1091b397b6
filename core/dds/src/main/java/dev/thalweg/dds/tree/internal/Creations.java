package dev.thalweg.dds.tree.internal;

import dev.thalweg.dds.internal.Restores;
import dev.thalweg.dds.tree.TreeNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Merges the nodes that pending commits {@linkplain Restores#creates create} into those that another client has put into the
 * same slots. The forest shows the trunk.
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
        Set<@Nullable Place> written = new HashSet<>();
        for (Commit commit : pending) {
            for (Change change : commit.changes) {
                for (Step step : new ArrayList<>(change.steps)) {
                    Change writes = new Change();
                    List<Step> earlier = merged.get(step.target);
                    if (commit.yields && commit.undoes > 0 && earlier != null) {
                        for (Step each : earlier) {
                            writes.steps.add(new Step(Step.SET,
                                    step.node == null ? Objects.requireNonNull(each.target).node : each.node,
                                    each.target, commit.revision.fresh()));
                        }
                    } else if (commit.yields && commit.undoes == 0 && !written.contains(step.target)
                            && current.apply(step.target) instanceof Slot slot
                            && merge(step.node, slot.node, writes, commit.revision)) {
                        merged.put(step.target, writes.steps);
                        change.builds.clear();
                        change.builds.addAll(writes.builds);
                        commit.yields = false;
                        List<Inverse> inverse = new ArrayList<>();
                        for (Step each : writes.steps) {
                            inverse.add(new Inverse(Objects.requireNonNull(each.target).node, each.target));
                        }
                        commit.inverse = inverse;
                    } else {
                        merged.remove(step.target);
                        written.add(step.target);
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

    /* Moves the fields that are not blank from a new node to another one. Returns false unless that can stand for it. */
    private boolean merge(@Nullable Node own, @Nullable Node other, Change writes, Revision revision) {
        if (own == null || other == null || own.value() != null || !own.type().equals(other.type())
                || own.kind() != TreeNode.Kind.OBJECT && own.size() > 0) {
            return false;
        }
        counterparts.put(own, other);
        for (Slot slot : own.filledSlots()) {
            Node child = Objects.requireNonNull(slot.node);
            Slot target = other.slot(slot.key);
            if (!merge(child, target.node, writes, revision) && !slot.key.equals(duplicates.identifierKey(own))
                    && (target.node == null || !BLANK.contains(Contents.toJson(child).toJson()))) {
                Name name = revision.fresh();
                own.fill(slot, null);
                child.place = target;
                name.built = child;
                writes.builds.add(name);
                writes.steps.add(new Step(Step.SET, child, target, revision.fresh()));
            }
        }
        return true;
    }
}
