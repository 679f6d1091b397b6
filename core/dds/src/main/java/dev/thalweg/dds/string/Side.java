package dev.thalweg.dds.string;

/** The side of a character or marker to which a place in a {@link SharedString} belongs. */
public enum Side {
    /** Directly before it. Text that is inserted at the place goes to its left. */
    BEFORE,
    /** Directly behind it. Text that is inserted at the place goes to its right. */
    AFTER
}
