package dev.thalweg.dds.sequence.internal;

import dev.thalweg.dds.internal.Original;
import dev.thalweg.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The order that the runs would have if none were removed, as a circular list. An undo finds its position here.
 *
 * <p>The tree has the order of Fluid's protocol, which puts each insertion before the tombstones at its position. This list
 * differs in two ways: a copy is directly behind its original, and a resubmitted insertion stays where it was made. The
 * runs of the sequenced state have the same order in both.
 */
/*
 * The invariant, which `checkLinks` tests, is that the list has exactly the runs of the tree. Their order differs only
 * around tombstones and pending runs. Where a sequenced insertion would break that, `check` adopts the order of the
 * tree.
 *
 * The text is "abcde". Bob removes "c", and Ada removes "b". Then Bob undoes his removal, which inserts a copy of "c"
 * at the position 1. With tombstones in brackets, Ada's client has:
 *
 *     tree  a  c  [b] [c]  de
 *     list  a [b] [c]  c   de
 *
 * Now Ada undoes her removal. In the tree, her tombstone is behind the copy, which would give "acbde". In the list, the
 * nearest shown run before it is "a". So `position` returns 1, and the text is "abcde" again.
 */
final class LogicalOrder {
    /** The number of adjacent tombstones that are kept or searched next to a run. It limits the work for one edit. */
    static final int REACH = Original.MAX_NEIGHBOURS;

    /* Stands for both ends of the sequence, and ends each search. It is in no tree. */
    private final Run edge = new Run("", 0, 1, JsonObject.EMPTY, Stamp.OLD);

    private final Sequence sequence;
    /* The runs of the present operation that may have other neighbours here than in the tree. */
    private final List<Run> unchecked = new ArrayList<>(0);

    LogicalOrder(Sequence sequence) {
        this.sequence = sequence;
        edge.recount();
    }

    /** Moves a run directly behind another one. */
    static void link(Run left, Run run) {
        if (left != run) {
            unlink(run);
            run.previous = left;
            run.next = left.next;
            left.next.previous = run;
            left.next = run;
        }
    }

    static void unlink(Run run) {
        run.previous.next = run.next;
        run.next.previous = run.previous;
        run.previous = run;
        run.next = run;
    }

    /** Returns the last of a run and the copies behind it. */
    static Run withCopies(Run run) {
        Run last = run;
        while (last.next == last.copy) {
            last = last.next;
        }
        return last;
    }

    /** Moves a new run behind another one, or for null to the start. Pending insertions there stay before it. */
    void place(@Nullable Run left, Run run) {
        unlink(run);
        Run last = withCopies(left == null ? edge : left);
        Run next = last.next;
        for (int passed = 0; next.pending() ? RunTree.compare(next, run) < 0
                : next.live == 0 && run.pending() && sequence.copies.changed && passed++ < REACH; next = next.next) {
            last = next.pending() && (next.shown > 0 || !run.pending()) ? next : last;
        }
        link(last, run);
    }

    /** Returns the shown position at which a tombstone returns. */
    int position(Run tombstone) {
        // Pending runs can be out of order until they are resubmitted, and an immediate undo must show them as before.
        Stamp removal = tombstone.firstRemoval();
        Run shown = RunTree.nearest(tombstone, Item.SHOWN, false);
        if (removal != null && removal.pending() && removal.rewritten == null && (shown == null
                || shown.original != null && shown.original.has(removal)
                || new View(null, removal.reference, true, removal.order).includes(shown.insertion))) {
            return RunTree.shownBefore(tombstone);
        }
        Run left = tombstone;
        Run right = tombstone;
        for (int i = 0; left.shown == 0; i++) {
            if (right.shown > 0 && right != edge && i > REACH) {
                return RunTree.shownBefore(right);
            }
            left = left.previous;
            right = right.shown > 0 ? right : right.next;
        }
        return left == edge ? 0 : RunTree.shownBefore(left) + left.length;
    }

    /** Returns whether a tombstone is among removed units that this client can bring back or has a cursor in, or next to pending ones. */
    static boolean isNeeded(Run tombstone) {
        Run left = tombstone;
        Run right = tombstone;
        for (int i = 0; i < REACH && (left.live == 0 || right.live == 0); i++) {
            if (needsNeighbours(left) || needsNeighbours(right)) {
                return true;
            }
            left = left.live > 0 ? left : left.previous;
            right = right.live > 0 ? right : right.next;
        }
        return false;
    }

    private static boolean needsNeighbours(Run run) {
        return run.live == 0 && (run.pending() || Tracked.current(run.tags) != null
                || run.anchors != null && run.anchors.get(0).followsCopies);
    }

    /** Called when the insertion of a run has been sequenced. */
    void sequenced(Run run) {
        if (run.previous.live == 0 || run.previous != RunTree.adjacent(run, false)) {
            unchecked.add(run);
        }
    }

    /** Adopts the order of the tree where it differs. Called after each operation. */
    void check() {
        for (int i = 0; i < unchecked.size(); i++) {
            if (unchecked.get(i).live > 0 && unchecked.get(i).parent != null) {
                check(unchecked.get(i));
            }
        }
        unchecked.clear();
    }

    private void check(Run run) {
        Run expected = RunTree.nearest(run, Item.LIVE, false);
        expected = expected == null ? edge : expected;
        int seen = run.insertion.reference;
        Run found = run.previous;
        for (int i = 0; found != expected && i < REACH;) {
            Run before = found.previous;
            if (found.live == 0) {
                i++;
            } else if (found.original == null && found.insertion.sequenceNumber > seen
                    && RunTree.compare(run, found) < 0) {
                // A concurrent insertion gives way, so that the tombstones keep their order.
                move(found, found.insertion, run);
            } else {
                Run first = run;
                while (first.previous == first.original) {
                    first = first.previous;
                }
                move(first, null, expected);
                return;
            }
            found = before;
        }
    }

    /** Throws an {@link IllegalStateException} unless the list has the same runs as the tree. */
    void checkLinks() {
        Run listed = edge.next;
        for (Run run = sequence.tree.first(); run != null || listed != edge; listed = listed.next) {
            if (run == null || listed.parent == null || listed.next.previous != listed) {
                throw new IllegalStateException("the logical order has other runs than the tree");
            }
            run = RunTree.adjacent(run, true);
        }
    }

    /* Moves a run with its copies, and with the runs behind it that belong with an insertion, or for null are pending. */
    private void move(Run first, @Nullable Stamp insertion, Run left) {
        Run last = withCopies(left);
        Run run = first;
        do {
            Run next = run.next;
            link(last, run);
            last = run;
            run = next;
        } while (run != left && run != first && (run == last.copy
                || run.live == 0 && run.original == null
                        && (insertion == null ? run.pending()
                                : hasSeen(run.insertion, insertion) || hasSeen(insertion, run.insertion)
                                        && run.insertion.sequenceNumber > left.insertion.reference)));
    }

    private boolean hasSeen(Stamp later, Stamp earlier) {
        return later.order >= earlier.order && (later.reference >= earlier.sequenceNumber
                || (later.pending() ? sequence.self : later.sender) == earlier.sender);
    }

    /** Gives the pending runs this order in the tree, too. None may be on its way. Returns whether one has moved. */
    boolean arrange() {
        Run typed = null;
        for (Stamp stamp : sequence.pending) {
            for (Run run : stamp.inOrder()) {
                typed = run.insertion == stamp && !stamp.undoes && run.shown > 0 && run.content instanceof String ? run
                        : typed;
            }
        }
        boolean moved = false;
        for (Stamp stamp : sequence.pending) {
            for (Run last : stamp.edit instanceof SequenceEdit.Insert ? stamp.inOrder() : List.<Run>of()) {
                Run right = last.next;
                while (isTombstone(right)) {
                    right = right.next;
                }
                // From the right, a run that passes only removed units causes no event.
                for (Run run = right.pending() ? null : last; run != null && run.live == 0; run = run.previous) {
                    if (run.pending()) {
                        moved |= arrange(run, right.parent == null ? null : right, run == typed);
                        right = run;
                    }
                }
            }
        }
        return moved;
    }

    private boolean arrange(Run run, @Nullable Run right, boolean hasCaret) {
        Run found = RunTree.adjacent(run, true);
        while (found != null && isTombstone(found)) {
            found = RunTree.adjacent(found, true);
        }
        if (found != right) {
            sequence.move(run, right, hasCaret);
        }
        return found != right;
    }

    private static boolean isTombstone(Run run) {
        return run.live == 0 && !run.pending();
    }
}
