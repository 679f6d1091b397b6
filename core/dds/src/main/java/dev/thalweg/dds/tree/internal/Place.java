package dev.thalweg.dds.tree.internal;

import org.jspecify.annotations.Nullable;

/** Where a node can be: a {@link Slot} or a {@link Cell}. */
abstract sealed class Place permits Slot, Cell {
    final Node owner;
    @Nullable
    Node node;
    /** While the place is empty: the name that the last edit gave it. */
    @Nullable
    Name name;

    Place(Node owner) {
        this.owner = owner;
    }
}
