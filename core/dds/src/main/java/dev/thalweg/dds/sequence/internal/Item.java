package dev.thalweg.dds.sequence.internal;

import org.jspecify.annotations.Nullable;

/** An element of a {@link RunTree}: a run or a node, with its number of units by each of three measures. */
abstract class Item {
    /** The measure of the units that this client shows. */
    static final int SHOWN = 0;
    /** The measure of the units that exist in the sequenced state. */
    static final int LIVE = 1;
    /** The measure of the units whose insertion has been sequenced, including removed ones. */
    static final int SEQUENCED = 2;

    /** The node that contains this item; null for the root, and after removal from the tree. */
    @Nullable
    Node parent;
    int index;
    int shown;
    int live;
    int sequenced;

    final int units(int measure) {
        return measure == SHOWN ? shown : measure == LIVE ? live : sequenced;
    }

    /** Returns the number of units that a view contains. */
    abstract int lengthIn(View view);
}
