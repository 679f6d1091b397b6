package dev.thalweg.dds.sequence.internal;

import java.util.List;

/**
 * Sees the edits of other clients before they are applied. Unlike a {@link SequenceObserver}, it also sees what they do
 * to units that were removed concurrently, which an undo can bring back.
 */
@FunctionalInterface
public interface Inspector {
    /** The kernel of a string. */
    interface Source {
        /** Returns the sequence of its text and markers. */
        Sequence sequence();
    }

    /**
     * Called for each edit.
     *
     * @param runs those that it is about to remove or annotate; none for an insertion. The list must not be kept
     */
    void inspect(SequenceEdit edit, List<Run> runs);
}
