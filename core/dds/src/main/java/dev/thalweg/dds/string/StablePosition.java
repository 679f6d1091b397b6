package dev.thalweg.dds.string;

import dev.thalweg.dds.sequence.internal.Anchor;
import dev.thalweg.dds.sequence.internal.Positions;

/**
 * A position in a {@link SharedString} that follows its edits, for example a caret. It exists only in this client. If
 * its character is removed, it stays where that was.
 */
public final class StablePosition {
    private final Positions positions;
    private final Anchor anchor;

    StablePosition(Positions positions, Anchor anchor) {
        this.positions = positions;
        this.anchor = anchor;
    }

    /** Returns the present position, from 0 to the length of the string, or -1 after {@link #release}. */
    public int position() {
        return positions.gap(anchor);
    }

    /** Stops following edits. Until then, the string keeps a reference to this position. */
    public void release() {
        anchor.release();
    }
}
