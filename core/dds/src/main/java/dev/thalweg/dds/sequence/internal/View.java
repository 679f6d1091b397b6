package dev.thalweg.dds.sequence.internal;

import org.jspecify.annotations.Nullable;

/** A state of the sequence: the edits up to a sequence number, and one client's own edits up to a limit. */
public final class View {
    /** The reference sequence number of a view with all sequenced edits. */
    static final int LATEST = Stamp.PENDING - 1;

    final @Nullable Sender sender;
    final int reference;
    /** Whether this client's pending edits count as own edits. */
    final boolean pending;
    /** The order of the first own edit that the view does not include. */
    final int limit;
    /* The lowest numbers of the stamps that were found to be outside the view; see Node.lengthIn. */
    int nextSequenceNumber = Integer.MAX_VALUE;
    int nextOrder = Integer.MAX_VALUE;

    View(@Nullable Sender sender, int reference, boolean pending, int limit) {
        this.sender = sender;
        this.reference = reference;
        this.pending = pending;
        this.limit = limit;
    }

    /** Returns the sequenced state at a sequence number in the window. */
    static View at(int sequenceNumber) {
        return new View(null, sequenceNumber, false, Integer.MAX_VALUE);
    }

    /** Returns the state in which a pending edit is sent again: the sequenced state and the older pending edits. */
    public static View before(Stamp pending) {
        return new View(null, LATEST, true, pending.order);
    }

    /** Returns the sequenced state with the pending edits up to one, which may be null or sequenced by now. */
    public static View after(@Nullable Stamp stamp) {
        return new View(null, LATEST, true, stamp != null && stamp.pending() ? stamp.order + 1 : Stamp.FIRST_PENDING);
    }

    /** Returns the state at a sequence number in the window, with all pending edits. */
    public static View shownAt(int sequenceNumber) {
        return new View(null, sequenceNumber, true, Integer.MAX_VALUE);
    }

    boolean includes(Stamp stamp) {
        int sequenceNumber = stamp.sequenceNumber;
        if (sequenceNumber <= reference) {
            return true;
        }
        if (sequenceNumber == Stamp.PENDING ? pending : stamp.sender == sender) {
            if (stamp.order < limit) {
                return true;
            }
            nextOrder = Math.min(nextOrder, stamp.order);
        }
        if (sequenceNumber < nextSequenceNumber) {
            nextSequenceNumber = sequenceNumber;
        }
        return false;
    }
}
