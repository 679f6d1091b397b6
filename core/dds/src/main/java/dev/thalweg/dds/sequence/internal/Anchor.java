package dev.thalweg.dds.sequence.internal;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A reference to a unit that follows it through edits. See {@link Positions}. */
public final class Anchor {
    /** The offset of an anchor without a unit, which has no position. */
    public static final int NOWHERE = -1;
    /** The offset of an anchor before all units. */
    public static final int START = -2;
    /** The offset of an anchor behind all units. */
    public static final int END = -3;

    static final List<Anchor> NONE = List.of();

    /** The direction in which the anchor moves when its unit is gone. */
    final boolean forward;
    /** Whether it moves as soon as the removal is sequenced. Otherwise it stays as long as the tombstone exists. */
    final boolean slides;
    /** Whether it moves to the copy of its unit when a removal is reverted. */
    boolean followsCopies;
    /** The pending edit of which it is an end. */
    @Nullable
    Stamp owner;
    @Nullable
    Run run;
    int offset = NOWHERE;
    /* Its place among the anchors of the run. A deletion can move all ends of intervals to one unit. */
    private int index;

    Anchor(boolean forward, boolean slides) {
        this.forward = forward;
        this.slides = slides;
    }

    /** Makes the anchor an end of a pending edit, so that it keeps its place while older edits are resubmitted. */
    public void belongTo(Stamp pending) {
        owner = pending;
    }

    /** Returns whether it has a unit that this client shows. */
    public boolean isShown() {
        return run != null && run.shown > 0;
    }

    /** Removes the anchor from the sequence. */
    public void release() {
        Run old = run;
        List<Anchor> anchors = old == null ? null : old.anchors;
        if (old != null && anchors != null) {
            Anchor last = anchors.remove(anchors.size() - 1);
            if (index < anchors.size()) {
                anchors.set(index, last);
                last.index = index;
            }
            if (anchors.isEmpty()) {
                old.anchors = null;
            }
        }
        attach(null, NOWHERE);
    }

    /** Sets the unit, or for null one of the constants. The previous run must not list the anchor any more. */
    void attach(@Nullable Run to, int at) {
        run = to;
        offset = at;
        if (to != null) {
            if (to.anchors == null) {
                to.anchors = new ArrayList<>(2);
            }
            index = to.anchors.size();
            to.anchors.add(this);
        }
    }

    /** Attaches the anchor to the near end of a run that lies in its direction, or for null to that end of all. */
    void moveOn(@Nullable Run to) {
        attach(to, to == null ? forward ? END : START : forward ? 0 : to.length - 1);
    }

    /** Moves the sliding anchors of a run whose removal has been sequenced to the nearest unit that exists. */
    static void slide(Run removed) {
        for (Anchor anchor : removed.takeAnchors()) {
            if (!anchor.slides) {
                anchor.attach(removed, anchor.offset);
                continue;
            }
            boolean forward = anchor.forward;
            Run to = RunTree.nearest(removed, Item.LIVE, forward);
            if (to == null) {
                forward = !forward;
                to = RunTree.nearest(removed, Item.LIVE, forward);
            }
            anchor.attach(to, to == null ? NOWHERE : forward ? 0 : to.length - 1);
        }
    }
}
