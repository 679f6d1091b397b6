package dev.thalweg.dds.sequence.internal;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads a sequenced edit of this client as all other clients do, and corrects its pending effect where that differs. */
final class Acknowledgements {
    private static final byte SELECTED = 1;
    private static final byte STAMPED = 2;

    private final Sequence sequence;
    private final RunTree tree;
    private final Selection selection;

    Acknowledgements(Sequence sequence, RunTree tree, Selection selection) {
        this.sequence = sequence;
        this.tree = tree;
        this.selection = selection;
    }

    /** Adds a stamp that is no longer pending to the window. */
    void apply(Stamp stamp, int reference, int sequenceNumber) {
        View view = new View(sequence.self, reference, false, Integer.MAX_VALUE);
        if (stamp.edit instanceof SequenceEdit.Insert) {
            if (stamp.sentCount() > 0) {
                acknowledgeInsertion(stamp, view, sequenceNumber);
            } else if (stamp.size() == 0) {
                // It gets no sequence number, and a view after it must not include the edit that gets its order next.
                stamp.order = Stamp.FIRST_PENDING - 1;
            }
            return;
        }
        sequence.obliterations.remove(stamp);
        stamp.reference = reference;
        selection.select(stamp.sent(), view, stamp);
        for (int i = 0; i < selection.runs.size(); i++) {
            selection.runs.get(i).mark = SELECTED;
        }
        for (int i = 0; i < stamp.size(); i++) {
            Run run = stamp.get(i);
            if (run.mark == SELECTED) {
                run.mark = STAMPED;
            } else if (run.parent != null) {
                sequence.unstamp(run, stamp);
            }
        }
        stamp.clear();
        sequence.window.add(stamp, sequence.self, reference, sequenceNumber);
        for (int i = 0; i < selection.runs.size(); i++) {
            confirm(selection.runs.get(i), stamp);
        }
        selection.finish(stamp);
    }

    private void confirm(Run run, Stamp stamp) {
        if (run.mark != STAMPED) {
            sequence.stamp(run, stamp);
        } else {
            stamp.add(run);
            if (stamp.edit instanceof SequenceEdit.Annotate annotate) {
                run.sequencedProperties = Properties.apply(run.sequencedProperties, annotate);
                run.pendingAnnotations--;
            } else {
                RunTree.update(run, stamp);
            }
        }
        run.mark = 0;
    }

    /* The edits go from right to left. */
    private void acknowledgeInsertion(Stamp stamp, View view, int sequenceNumber) {
        List<SequenceEdit> sent = stamp.sent();
        @Nullable
        Run[] lefts = new Run[sent.size()];
        for (int splits = -1; splits != tree.chainSplits;) {
            splits = tree.chainSplits;
            for (int i = lefts.length - 1; i >= 0; i--) {
                lefts[i] = selection.unitBefore(((SequenceEdit.Insert) sent.get(i)).position(), view);
            }
        }
        sequence.window.add(stamp, sequence.self, view.reference, sequenceNumber);
        List<Run> runs = stamp.inOrder();
        Run previous = null;
        for (int i = lefts.length - 1, next = 0; i >= 0; i--) {
            sequence.window.keep(lefts[i], sequenceNumber);
            previous = next > 0 && lefts[i] == lefts[i + 1] ? previous : lefts[i];
            for (int rest = ((SequenceEdit.Insert) sent.get(i)).length(); rest > 0 && next < runs.size();) {
                Run run = runs.get(next++);
                confirmInserted(run, previous, stamp);
                sequence.copies.acknowledged(run);
                sequence.order.sequenced(run);
                previous = run;
                rest -= run.length;
            }
        }
    }

    private void confirmInserted(Run run, @Nullable Run left, Stamp stamp) {
        if (RunTree.nearest(run, Item.SEQUENCED, false) != left) {
            if (run.shown > 0) {
                sequence.observer.removed(RunTree.shownBefore(run), run);
            }
            tree.remove(run);
            sequence.place(run, left);
            if (run.shown > 0) {
                sequence.observer.inserted(RunTree.shownBefore(run), run);
            }
        }
        if (run.removals != null || sequence.obliterations.anySequenced()) {
            // The obliterates that arrived while the run was pending were only a prediction.
            run.removals = Link.filter(run.removals, Stamp::pending);
            run.removedByOthers = false;
            sequence.obliterateInserted(run, stamp);
        }
        sequence.refresh(run, stamp);
    }
}
