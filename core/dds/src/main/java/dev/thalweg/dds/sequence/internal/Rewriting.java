package dev.thalweg.dds.sequence.internal;

import dev.thalweg.dds.internal.Original;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Expresses edits in a later state than the one in which they were made, for resubmission and for summaries. */
/*
 * The positions of an edit are valid only in the view in which it was made, but its stamp knows the runs that it has
 * changed. So the old positions are not transformed. The new ones are those of these runs in the later view. Others may
 * have inserted between the runs or removed some, so one edit can become several, or none.
 *
 * The invariant is that the resulting edits are in order from right to left, so that none changes the positions of the
 * next.
 *
 * The text is "abcde", and Ada removes the range from 1 to 4 while she is offline. Bob inserts "x" at 2, which gives
 * "abxcde". When Ada reconnects, her stamp has the runs "b" and "cd". She sends a removal from 3 to 5, and then one
 * from 1 to 2. The text is "axe": Bob's letter, which she had not seen, stays.
 */
final class Rewriting {
    private Rewriting() {}

    /** Returns the edits with the effect of a pending one in the present state, and adapts the sequence to them. */
    static List<SequenceEdit> pending(Sequence sequence, Stamp stamp) {
        View view = View.before(stamp);
        if (stamp.edit instanceof SequenceEdit.Obliterate obliterate) {
            return obliterate(sequence, stamp, obliterate, view);
        }
        if (stamp.edit instanceof SequenceEdit.Insert insert) {
            if (stamp.size() > 0 && stamp.get(0).removedAt() != Stamp.PENDING) {
                // Another client has obliterated the place.
                sequence.revoke(stamp);
            }
            return insertions(sequence, stamp, insert, view);
        }
        return in(view, stamp, sequence.positions());
    }

    /* From right to left, one for each range of runs that is adjacent in the view, in the content and in its names. */
    private static List<SequenceEdit> insertions(Sequence sequence, Stamp stamp, SequenceEdit.Insert insert,
            View view) {
        List<SequenceEdit> edits = new ArrayList<>(1);
        List<Run> runs = stamp.inOrder();
        boolean whole = !stamp.scattered && insert.original() == null;
        for (int to = runs.size(), from; to > 0; to = from) {
            Run last = runs.get(to - 1);
            int position = RunTree.before(last, view);
            Original name = sequence.copies.name(last.original, stamp.order, edits.size());
            for (from = to - 1; from > 0; from--) {
                Run run = runs.get(from - 1);
                Original before = sequence.copies.name(run.original, stamp.order, edits.size());
                if (!whole && (run.start + run.length != runs.get(from).start || RunTree.before(run, view) != position
                        || (before == null ? name != null : !before.isFollowedBy(name, run.length)
                                || run.next != runs.get(from).original))) {
                    break;
                }
                name = before;
            }
            moveBeforeTombstones(sequence.tree, stamp, last, sequence.tree.find(position - 1, view));
            int start = runs.get(from).start;
            int end = last.start + last.length;
            edits.add(new SequenceEdit.Insert(position,
                    insert.content() instanceof String text ? text.substring(start, end) : insert.content(),
                    end - start, insert.properties(),
                    sequence.copies.withNeighbours(name, runs.get(from), stamp.order, edits.size())));
        }
        return edits;
    }

    /** Returns the edits that have the effect of a stamp in a view without it. */
    static List<SequenceEdit> in(View view, Stamp stamp, Positions positions) {
        Obliterations.Range range = stamp.range;
        if (range != null && stamp.sent().get(0) instanceof SequenceEdit.Obliterate sent) {
            return List.of(new SequenceEdit.Obliterate(positions.inDirection(range.first(), view),
                    positions.inDirection(range.last(), view), sent.withFirst(), sent.withLast(), sent.sided()));
        }
        // From right to left, so that no edit changes the positions of the next one.
        List<SequenceEdit> edits = new ArrayList<>();
        List<Run> runs = stamp.inOrder();
        if (stamp.edit instanceof SequenceEdit.Insert) {
            int next = runs.size();
            for (SequenceEdit edit : stamp.sent()) {
                SequenceEdit.Insert insert = (SequenceEdit.Insert) edit;
                for (int rest = insert.length(); rest > 0 && next > 0;) {
                    rest -= runs.get(--next).length;
                }
                edits.add(insert.at(RunTree.before(runs.get(next), view), null));
            }
            return Collections.unmodifiableList(edits);
        }
        int start = 0;
        int end = 0;
        for (int i = runs.size() - 1; i >= 0; i--) {
            Run run = runs.get(i);
            if (run.lengthIn(view) > 0) {
                int position = RunTree.before(run, view);
                if (position + run.length != start) {
                    addRange(edits, stamp, start, end);
                    end = position + run.length;
                }
                start = position;
            }
        }
        addRange(edits, stamp, start, end);
        return Collections.unmodifiableList(edits);
    }

    private static void addRange(List<SequenceEdit> edits, Stamp stamp, int start, int end) {
        if (start < end) {
            edits.add(stamp.edit instanceof SequenceEdit.Annotate annotate
                    ? new SequenceEdit.Annotate(start, end, annotate.values(), annotate.adjustments())
                    : new SequenceEdit.Remove(start, end));
        }
    }

    /*
     * Other clients will put the insertion directly behind its left neighbour in the view, and so before the units that
     * have been removed there since it was made. Newer pending insertions move with it, to keep their order.
     */
    private static void moveBeforeTombstones(RunTree tree, Stamp stamp, Run last, @Nullable Run left) {
        Run sequenced = RunTree.nearest(last, Item.SEQUENCED, false);
        if (!stamp.scattered && (sequenced == null || left != null && RunTree.compare(sequenced, left) <= 0)) {
            return;
        }
        List<Run> runs = new ArrayList<>();
        for (Run run = last; run != null && run != left; run = RunTree.adjacent(run, false)) {
            runs.add(run);
        }
        for (Run run : runs) {
            if (run.insertion.order < stamp.order) {
                leave(tree, run, stamp);
            }
        }
        for (Run moved : runs) {
            if (moved.insertion.order >= stamp.order) {
                tree.remove(moved);
                tree.insertAfter(left, moved, moved.insertion);
            }
        }
    }

    /* Moves anchors on from a tombstone while it still stands where it stood when they were created. */
    private static void leave(RunTree tree, Run tombstone, Stamp insertion) {
        for (Anchor anchor : tombstone.takeAnchors()) {
            Stamp owner = anchor.owner;
            if (owner != null && owner.pending() && owner.order > insertion.order) {
                View view = View.before(owner);
                anchor.moveOn(tree.find(RunTree.before(tombstone, view) - (anchor.forward ? 0 : 1), view));
            } else if (anchor.followsCopies && tombstone.removedByOthers) {
                anchor.moveOn(RunTree.nearest(tombstone, Item.SHOWN, anchor.forward));
            } else {
                anchor.attach(tombstone, anchor.offset);
            }
        }
    }

    /* An end that is gone moves inwards. */
    private static List<SequenceEdit> obliterate(Sequence sequence, Stamp stamp, SequenceEdit.Obliterate original,
            View view) {
        Obliterations.Range range = stamp.range;
        if (range == null) {
            return List.of();
        }
        SequenceEdit.Obliterate sent = (SequenceEdit.Obliterate) stamp.sent().get(0);
        Positions positions = sequence.positions();
        int first = positions.inDirection(range.first(), view);
        int last = positions.inDirection(range.last(), view);
        boolean withFirst = sent.withFirst() || stamped(sequence, stamp, first, view);
        boolean withLast = sent.withLast() || stamped(sequence, stamp, last, view);
        if (first < 0 || first > last || first == last && !(withFirst && withLast)) {
            sequence.revoke(stamp);
            return List.of();
        }
        sequence.obliterations.put(stamp, false, positions.anchor(first, view, true, false),
                positions.anchor(last, view, false, false), Stamp.PENDING);
        return List.of(new SequenceEdit.Obliterate(first, last, withFirst, withLast, original.sided()));
    }

    private static boolean stamped(Sequence sequence, Stamp stamp, int position, View view) {
        Run run = sequence.tree.find(position, view);
        return run != null && Link.filter(run.removals, removal -> removal == stamp) != null;
    }
}
