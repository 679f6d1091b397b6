package dev.thalweg.dds.sequence.internal;

import java.util.Iterator;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reads a sequence by position, and converts between positions and {@link Anchor}s. */
public final class Positions {
    /** Receives parts of runs. */
    @FunctionalInterface
    public interface Visitor {
        /** Called for the units of a run from an offset to before another one. */
        void visit(Run run, int from, int to);
    }

    private final Sequence sequence;

    Positions(Sequence sequence) {
        this.sequence = sequence;
    }

    /** Visits the shown units of a valid range in order. */
    public void forEach(int start, int end, Visitor visitor) {
        Run run = start < end ? sequence.tree.find(start, null) : null;
        int from = sequence.tree.foundOffset;
        int rest = end - start;
        while (run != null) {
            int length = Math.min(rest, run.length - from);
            visitor.visit(run, from, from + length);
            rest -= length;
            from = 0;
            run = rest > 0 ? RunTree.nearest(run, Item.SHOWN, true) : null;
        }
    }

    /** Visits the runs of a view in order. */
    public void forEach(View view, Consumer<Run> visitor) {
        for (Run run = sequence.tree.find(0, view); run != null; run = RunTree.adjacent(run, true)) {
            if (run.lengthIn(view) > 0) {
                visitor.accept(run);
            }
        }
    }

    /**
     * Returns the run with a unit, or null if there is none, and sets {@link #foundOffset}.
     *
     * @param view null for what this client shows
     */
    public @Nullable Run find(int position, @Nullable View view) {
        return sequence.tree.find(position, view);
    }

    /** Returns the offset in its run of the unit that was found last. */
    public int foundOffset() {
        return sequence.tree.foundOffset;
    }

    /** Returns the position of a unit in a view, or for null among the shown; -1 if it is not there. */
    public int position(Units units, int index, @Nullable View view) {
        Run run = units.run(index);
        if (run == null || (view == null ? run.shown : run.lengthIn(view)) == 0) {
            return -1;
        }
        return (view == null ? RunTree.shownBefore(run) : RunTree.before(run, view)) + index - run.start;
    }

    /** Returns whether the insertion of a shown unit has not been sequenced yet. */
    public boolean pending(int position) {
        Run run = sequence.tree.find(position, null);
        return run != null && run.pending();
    }

    /** Returns the position of the first marker with an id in a view, or for null among the shown; -1 without one. */
    public int marker(String id, @Nullable View view) {
        return sequence.markers.position(id, view);
    }

    /**
     * Creates an anchor.
     *
     * @param position a unit of the view, {@link Anchor#START} or {@link Anchor#END}; other anchors are nowhere
     * @param view     null for what this client shows
     * @param forward  the direction in which it moves when its unit is gone
     * @param slides   whether it moves as soon as the removal is sequenced, like the end of an interval
     */
    public Anchor anchor(int position, @Nullable View view, boolean forward, boolean slides) {
        Anchor anchor = new Anchor(forward, slides);
        Run run = sequence.tree.find(position, view);
        anchor.attach(run, run != null ? sequence.tree.foundOffset
                : position == Anchor.START || position == Anchor.END ? position : Anchor.NOWHERE);
        if (slides && run != null && run.live == 0) {
            Anchor.slide(run);
        }
        return anchor;
    }

    /** Halves the text around a position while that has many anchors. Otherwise each edit there would visit them all. */
    public void makeRoomForAnchor(int position, @Nullable View view) {
        Run run = sequence.tree.find(position, view);
        while (run != null && run.isCrowded() && run.length > 2 && run.content instanceof String text) {
            int half = run.length / 2;
            sequence.tree.split(run, Character.isLowSurrogate(text.charAt(run.start + half)) ? half + 1 : half);
            run = sequence.tree.find(position, view);
        }
    }

    /** Creates an anchor for the gap at a position, on the unit behind or before it. See {@link #gap}. */
    public Anchor gapAnchor(int position, @Nullable View view, boolean forward) {
        Anchor anchor = anchor(forward ? position : position - 1, view, forward, false);
        anchor.followsCopies = true;
        if (anchor.run == null) {
            anchor.attach(null, forward || position > 0 ? Anchor.END : Anchor.START);
        }
        return anchor;
    }

    /** Returns the shown position before the unit of a forward anchor, or behind that of another one. */
    public int gap(Anchor anchor) {
        Run run = anchor.run;
        if (run == null) {
            return edge(anchor);
        }
        return RunTree.shownBefore(run) + (run.shown == 0 ? 0 : anchor.forward ? anchor.offset : anchor.offset + 1);
    }

    /**
     * Returns the shown position of an anchor's unit, or -1 if it is nowhere. If the unit is not shown, it is that of
     * the next unit in its direction that existed right after the removal, as in Fluid.
     */
    public int unit(Anchor anchor) {
        Run run = anchor.run;
        if (run == null) {
            return edge(anchor);
        }
        Stamp removal = run.firstRemoval();
        if (removal == null) {
            return RunTree.shownBefore(run) + anchor.offset;
        }
        View then = removal.pending() ? new View(null, View.LATEST, true, removal.order + 1)
                : new View(sequence.self, Math.max(removal.sequenceNumber, sequence.window.start), true,
                        Integer.MAX_VALUE);
        Run next = sequence.tree.find(RunTree.before(run, then) - (anchor.forward ? 0 : 1), then);
        if (next == null) {
            return anchor.forward ? sequence.length() : 0;
        }
        return RunTree.shownBefore(next) + (next.shown == 0 ? 0 : sequence.tree.foundOffset);
    }

    private int edge(Anchor anchor) {
        return anchor.offset == Anchor.START ? 0 : anchor.offset == Anchor.END ? sequence.length() : -1;
    }

    /** Returns the position of a sliding anchor in the sequenced state, or one of the constants of {@link Anchor}. */
    public int sequencedUnit(Anchor anchor) {
        Run run = anchor.run;
        return run == null ? anchor.offset
                : RunTree.before(run, new View(null, View.LATEST, false, 0)) + anchor.offset;
    }

    /** Returns the position of an anchor's unit in a view, or else of the nearest one; -1 if the view is empty. */
    public int nearestUnit(Anchor anchor, View view) {
        int position = inDirection(anchor, view);
        int length = sequence.tree.root.lengthIn(view);
        return position >= 0 ? position : anchor.forward || length == 0 ? length - 1 : 0;
    }

    /** Returns the position of an anchor's unit in a view, or else of the next one in its direction, or -1. */
    int inDirection(Anchor anchor, View view) {
        Run run = anchor.run;
        if (run == null) {
            return -1;
        }
        int position = RunTree.before(run, view) + (run.lengthIn(view) > 0 ? anchor.offset : anchor.forward ? 0 : -1);
        return position < sequence.tree.root.lengthIn(view) ? position : -1;
    }

    /** Returns the number of this client's edits that have not been sequenced, as other clients will count them. */
    public int pendingEdits() {
        return sequence.pendingSent;
    }

    /** Returns the sequence number of the newest edit. */
    public int sequenceNumber() {
        return sequence.window.newest;
    }

    /**
     * Returns what a client showed at a sequence number, or null if that is forgotten or its edits have not arrived.
     *
     * @param edits the number of its edits that were pending then
     * @param own   whether it is this client, so that some of them may still be pending
     */
    public @Nullable View earlierView(String clientId, int reference, int edits, boolean own) {
        Window window = sequence.window;
        if (reference < window.expiredAt) {
            return null;
        }
        Sender sender = window.senderWithEdits(clientId);
        int index = window.size();
        while (edits > 0 && index > 0 && window.get(index - 1).sequenceNumber > reference) {
            index--;
        }
        int missing = edits;
        int limit = 0;
        for (; missing > 0 && index < window.size(); index++) {
            if (window.get(index).sender == sender) {
                missing -= window.get(index).sentCount();
                limit = window.get(index).order + 1;
            }
        }
        for (Iterator<Stamp> pending = sequence.pending.iterator(); own && missing > 0 && pending.hasNext();) {
            Stamp stamp = pending.next();
            missing -= stamp.sentCount();
            limit = stamp.order + 1;
        }
        return missing > 0 ? null : new View(sender, reference, limit > Stamp.FIRST_PENDING, limit);
    }
}
