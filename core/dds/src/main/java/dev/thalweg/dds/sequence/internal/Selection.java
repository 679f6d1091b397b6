package dev.thalweg.dds.sequence.internal;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds the runs to which the positions of an edit refer in a view, and splits those at its ends. */
final class Selection {
    /** The result of {@link #select}. The list is reused, so that an edit allocates none. */
    final List<Run> runs = new ArrayList<>();
    private final Sequence sequence;
    private final RunTree tree;

    Selection(Sequence sequence, RunTree tree) {
        this.sequence = sequence;
        this.tree = tree;
    }

    /** Returns the run that ends at a position, splitting one if necessary; null for the start. */
    @Nullable
    Run unitBefore(int position, @Nullable View view) {
        if (position <= 0) {
            return null;
        }
        Run left = require(position - 1, view);
        if (tree.foundOffset + 1 < left.length) {
            tree.split(left, tree.foundOffset + 1);
        }
        return left;
    }

    private Run require(int position, @Nullable View view) {
        Run run = tree.find(position, view);
        if (run == null) {
            throw new IllegalArgumentException("the edit refers to position " + position + ", but the length is "
                    + (view == null ? sequence.length() : tree.root.lengthIn(view)));
        }
        return run;
    }

    /** Selects the runs that edits affect, splitting those at their ends. That can split selected copies, too. */
    void select(List<SequenceEdit> edits, @Nullable View view, Stamp stamp) {
        for (int splits = -1; splits != tree.chainSplits;) {
            splits = tree.chainSplits;
            runs.clear();
            for (int i = 0; i < edits.size(); i++) {
                if (edits.get(i) instanceof SequenceEdit.Remove remove) {
                    selectRange(remove.start(), remove.end(), view);
                } else if (edits.get(i) instanceof SequenceEdit.Annotate annotate) {
                    selectRange(annotate.start(), annotate.end(), view);
                } else {
                    selectBetween((SequenceEdit.Obliterate) edits.get(i), view, stamp);
                    return;
                }
            }
        }
    }

    private void selectRange(int start, int end, @Nullable View view) {
        int position = Math.max(0, start);
        Run run = position < end ? tree.find(position, view) : null;
        if (run != null && tree.foundOffset > 0) {
            run = tree.split(run, tree.foundOffset);
        }
        while (run != null) {
            if (run.length > end - position) {
                tree.split(run, end - position);
            }
            runs.add(run);
            position += run.length;
            run = position < end ? RunTree.adjacent(run, true) : null;
            if (run != null && (view == null ? run.shown : run.lengthIn(view)) == 0) {
                run = tree.find(position, view);
            }
        }
    }

    private void selectBetween(SequenceEdit.Obliterate edit, @Nullable View view, Stamp stamp) {
        require(edit.first(), view);
        require(edit.last(), view);
        // Each end becomes a run of its own.
        unitBefore(edit.first(), view);
        unitBefore(edit.first() + 1, view);
        unitBefore(edit.last(), view);
        unitBefore(edit.last() + 1, view);
        Run first = require(edit.first(), view);
        Run last = require(edit.last(), view);
        Run run = edit.first() <= edit.last() ? first : null;
        int exactBefore = Math.min(first.removedAt(), last.removedAt());
        for (; run != null; run = run == last ? null : RunTree.adjacent(run, true)) {
            if (run == first && !edit.withFirst() || run == last && !edit.withLast()) {
                continue;
            }
            if (obliterates(run, view, stamp)) {
                runs.add(run);
            } else if (run.insertion.sequenceNumber > stamp.reference) {
                // A later view would contain this tombstone, and obliterate it.
                exactBefore = Math.min(exactBefore, run.insertion.sequenceNumber);
                // The author has hidden it too early, and may have made later edits in that view.
                if (sequence.effects != null) {
                    sequence.effects.strands();
                }
            }
        }
        Positions positions = sequence.positions();
        sequence.obliterations.put(stamp, view != null, positions.anchor(edit.first(), view, true, false),
                positions.anchor(edit.last(), view, false, false), exactBefore);
    }

    private boolean obliterates(Run run, @Nullable View view, Stamp stamp) {
        if (view == null) {
            return run.shown > 0;
        }
        if (run.pending()) {
            // Predicts what obliterateInserted decides when the run is acknowledged.
            return !stamp.pending() && sequence.obliterations.pendingAround(run, run.insertion.order).isEmpty();
        }
        return run.live > 0 || run.lengthIn(view) > 0;
    }

    /** Called when a sequenced edit has been applied to the selected runs. */
    void finish(Stamp stamp) {
        if (stamp.range != null) {
            sequence.window.bar(stamp.range.exactBefore(), stamp.sequenceNumber);
        }
        for (int i = 0; i < runs.size(); i++) {
            Run run = runs.get(i);
            if (run.anchors != null && run.live == 0) {
                Anchor.slide(run);
            }
        }
        runs.clear();
    }
}
