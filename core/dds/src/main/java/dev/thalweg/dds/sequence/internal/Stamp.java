package dev.thalweg.dds.sequence.internal;

import dev.thalweg.dds.internal.Original;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An edit's place in the total order, and the runs that it has inserted, removed or annotated. */
public final class Stamp extends RunSet {
    /** The sequence number of an edit that has not been sequenced yet. */
    static final int PENDING = Integer.MAX_VALUE;
    /** The order of pending edits begins here, behind that of all sequenced ones. */
    static final int FIRST_PENDING = 1 << 30;
    static final Sender NOBODY = new Sender("");
    /** Stands for all edits before the window. */
    static final Stamp OLD = new Stamp(null, 0);

    static {
        OLD.sequenceNumber = 0;
        OLD.expired = true;
    }

    /** The edit as it was made or received, or null if it only reserves a place among the pending edits. */
    @Nullable
    SequenceEdit edit;
    /** What was sent in its place after a reconnect: any number of edits that do not affect each other's positions. */
    @Nullable
    List<SequenceEdit> rewritten;
    /** The ends of an obliterate. */
    Obliterations.@Nullable Range range;
    /** While it is pending, what reverts it. */
    @Nullable
    Tracked tracked;
    /** While it is a pending undo: the removed run that it copies, if that has pending edits. */
    @Nullable
    Run original;
    /** If it is the insertion of a restore: the delimiter of {@link Original#exchanged}. */
    @Nullable
    Run exchanged;
    /** While it is a pending undo of a pending annotation: that one. */
    @Nullable
    Stamp reverted;
    /** Whether a summary had only the effect of the edit, so that its positions must be computed. */
    boolean reconstructed;
    /** Whether it is a part of an undo or a redo of this client. */
    public boolean undoes;
    /** Whether it is an insertion whose runs may no longer be complete, adjacent or in the order of its content. */
    boolean scattered;
    int sequenceNumber = PENDING;
    int reference;
    /** Increases with each edit. The edits of a batch have the same sequence number. */
    int order;
    Sender sender = NOBODY;

    Stamp(@Nullable SequenceEdit edit, int reference) {
        this.edit = edit;
        this.reference = reference;
    }

    boolean pending() {
        return sequenceNumber == PENDING;
    }

    /** Removes the runs that no longer have this stamp from its set. */
    void forgetUnstamped() {
        List<Run> runs = inOrder();
        clear();
        for (Run run : runs) {
            if (run.has(this)) {
                add(run);
            }
        }
    }

    /** Returns the runs that it removes. */
    public List<Run> removedRuns() {
        return edit instanceof SequenceEdit.Remove ? inOrder() : List.of();
    }

    /** Returns the edits that were sent. */
    List<SequenceEdit> sent() {
        return rewritten != null ? rewritten : edit == null ? List.of() : List.of(edit);
    }

    int sentCount() {
        return rewritten != null ? rewritten.size() : edit == null ? 0 : 1;
    }
}
