package dev.thalweg.dds.sequence.internal;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Lets removed units take the place of their copy again. The undo of a removal inserts a copy, and the user goes on to edit
 * that. If the removal is withdrawn, so is its undo, and the later edits belong to the original units.
 */
final class Originals {
    private Originals() {}

    /** Called before a pending copy of units is revoked. */
    static void takeOver(Sequence sequence, Stamp copy, Tracked source) {
        List<Run> originals = source.inOrder();
        List<Run> copies = copy.inOrder();
        int difference = 0;
        boolean exists = false;
        for (Run run : originals) {
            difference += run.length;
            exists |= run.removedAt() == Stamp.PENDING;
        }
        for (Run run : copies) {
            difference -= run.length;
        }
        for (int i = 0; exists && difference == 0 && i < copies.size(); i++) {
            Run from = copies.get(i);
            Run to = originals.get(i);
            if (from.length > to.length) {
                copies.add(i + 1, sequence.tree.split(from, to.length));
            } else if (to.length > from.length) {
                originals.add(i + 1, sequence.tree.split(to, from.length));
            }
            moveInsertions(sequence, copy, from, to);
            if (to.lengthIn(View.before(copy)) > 0) {
                repeatEdits(sequence, from, to);
            }
        }
    }

    /* Moves the later insertions behind a run of the copy. */
    private static void moveInsertions(Sequence sequence, Stamp copy, Run from, Run to) {
        Run left = to;
        Run run = RunTree.adjacent(from, true);
        for (; run != null && run.insertion.order > copy.order; run = RunTree.adjacent(from, true)) {
            sequence.move(run, left);
            left = run;
        }
    }

    private static void repeatEdits(Sequence sequence, Run from, Run to) {
        stampOldestFirst(sequence, from.annotations, to);
        // A removal and its undo cancel each other out. That copy is revoked next, and passes on its edits.
        if (from.copy == null) {
            stampOldestFirst(sequence, from.removals, to);
        }
        for (Tracked.Tag tag = Tracked.current(from.tags); tag != null; tag = tag.next()) {
            if (tag.set().tagOf(to) == null) {
                to.tags = new Tracked.Tag(tag.set(), tag.before(), tag.after(), to.tags);
                tag.set().add(to);
            }
        }
        for (Anchor anchor : from.takeAnchors()) {
            anchor.attach(to, anchor.offset);
        }
    }

    private static void stampOldestFirst(Sequence sequence, @Nullable Link newestFirst, Run run) {
        Link reversed = null;
        for (Link link = newestFirst; link != null; link = link.next) {
            reversed = link.stamp.pending() ? new Link(link.stamp, reversed) : reversed;
        }
        for (Link link = reversed; link != null; link = link.next) {
            sequence.stamp(run, link.stamp);
        }
    }
}
