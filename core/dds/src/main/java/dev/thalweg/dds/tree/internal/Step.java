package dev.thalweg.dds.tree.internal;

import org.jspecify.annotations.Nullable;

/** One intention of a change, in terms of nodes and places instead of positions. */
final class Step {
    /** Gives a node a new name if it is detached. */
    static final int RENAME = 0;
    /** Gives a cell a new name if it is empty. */
    static final int NAME_CELL = 1;
    /** Takes a node out of the cell where it is. The node and that cell get the name. */
    static final int DETACH = 2;
    /** Puts a node into a cell. The cell that it leaves gets the name. */
    static final int PLACE = 3;
    /** Puts a node or nothing into a slot. The previous content gets the name. */
    static final int SET = 4;

    final int kind;
    final @Nullable Node node;
    final @Nullable Place target;
    final Name name;
    /** The local id in the encoding. It is that of the name unless another revision has given the name. */
    int id;
    /** For {@link #PLACE}: the name under which the node is detached again at once, or null. */
    @Nullable
    Name removedAs;

    Step(int kind, @Nullable Node node, @Nullable Place target, Name name) {
        this.kind = kind;
        this.node = node;
        this.target = target;
        this.name = name;
        id = name.id;
    }

    /** Returns the same step for another node or target. */
    Step with(@Nullable Node other, @Nullable Place place) {
        Step step = new Step(kind, other, place, name);
        step.id = id;
        step.removedAs = removedAs;
        return step;
    }

    /** Returns whether it puts a node that it has not built into an array. */
    boolean moves() {
        return kind == PLACE && node != name.built;
    }

    /** Returns the node that it would take out of the present state, or null. */
    @Nullable
    Node removes() {
        return kind == SET && target != null ? target.node : kind == DETACH || removedAs != null ? node : null;
    }

    /** Returns the slot whose content it decides, or the node whose place it does. */
    @Nullable
    Object subject() {
        return kind == SET ? target : node;
    }
}
