package dev.thalweg.dds.tree.internal;

import org.jspecify.annotations.Nullable;

/** A place in an array. It only ever holds one node, and stays for a while when that leaves, to keep the order. */
final class Cell extends Place {
    /** The block that contains the cell, or null in a state in which the cell does not exist. */
    Cells.@Nullable Block block;
    /** The {@linkplain Revision#order order} of the commit that has created it, or 0. */
    int order;

    Cell(Node owner) {
        super(owner);
    }
}
