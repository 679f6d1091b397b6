package dev.thalweg.dds.sequence.internal;

import dev.thalweg.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * If several clients remove the same units, only the undo of the removal that was sequenced first brings them back. This
 * client can have undone a pending removal before it receives an earlier one. It then removes its copy again.
 */
public final class SupersededCopies {
    /**
     * The insertion that has replaced a tombstone.
     *
     * @param shift the index of a unit in the content of the copy, minus its index in that of the tombstone
     */
    record Copy(Stamp insertion, int shift) {}

    private final Sequence sequence;
    /* Null while nothing waits for its removal. */
    private @Nullable Tracked waiting;

    SupersededCopies(Sequence sequence) {
        this.sequence = sequence;
    }

    /** Called for a run of which another client has made the first sequenced removal. */
    void supersede(Run tombstone) {
        Copy copy = tombstone.copy;
        if (copy == null || !copy.insertion.pending()) {
            return;
        }
        int from = tombstone.start + copy.shift;
        int to = from + tombstone.length;
        for (Run run : copy.insertion.inOrder()) {
            if (run.start < to && run.start + run.length > from && !run.superseded) {
                Run part = run.start < from ? sequence.tree.split(run, from - run.start) : run;
                shorten(part, to - part.start);
                if (waiting == null) {
                    waiting = Tracked.remote(sequence, new SequenceEdit.Insert(0, "", 0, JsonObject.EMPTY), false);
                }
                waiting.tag(part, part.properties);
                part.superseded = true;
                // After a redo and another undo, the copy has a copy.
                supersede(part);
            }
        }
    }

    private void shorten(Run run, int length) {
        if (run.length > length) {
            sequence.tree.split(run, length);
        }
    }

    /**
     * Finds the tombstones that an insertion of a stored undo replaces, which the store does not say.
     *
     * @param undoes see {@link dev.thalweg.dds.internal.Restores#undoes}
     */
    void findOriginals(Stamp insertion, int undoes) {
        Run copy = insertion.get(0);
        int found = 0;
        for (Run run : removedAround(copy)) {
            int length = Math.min(run.length, copy.length - found);
            if (length > 0 && (copy.content instanceof Units
                    ? undoes == Stamp.PENDING || run.pending() || run.insertion.sequenceNumber == undoes
                            || Objects.requireNonNull(run.firstRemoval()).undoes == undoes
                    : TextPairs.text(run).regionMatches(0, TextPairs.text(copy), found, length))) {
                shorten(run, length);
                run.copy = new Copy(insertion, found - run.start);
                found += length;
            }
        }
    }

    /* Returns the tombstones of pending removals in the gap of a run that lack a copy, in the order of their undo. */
    private static List<Run> removedAround(Run copy) {
        Run first = copy;
        for (Run run = copy; run != null && (run.shown == 0 || run.pending()); run = RunTree.adjacent(run, false)) {
            first = run;
        }
        List<Run> runs = new ArrayList<>();
        for (Run run = first; run != null && (run.shown == 0 || run.pending()); run = RunTree.adjacent(run, true)) {
            if (run.shown == 0 && run.copy == null && run.removedAt() == Stamp.PENDING) {
                runs.add(run);
            }
        }
        runs.sort((one, other) -> Objects.requireNonNull(other.firstRemoval()).order
                - Objects.requireNonNull(one.firstRemoval()).order);
        return runs;
    }

    /** Returns whether {@link #remove} must be called once this client has caught up. */
    public boolean isWaiting() {
        return waiting != null;
    }

    /** Returns whether no undo may bring a run back. Until the removal, an undo's copy of it waits in its place. */
    boolean hasRemoved(Run run) {
        return run.superseded && (waiting == null || waiting.tagOf(run) == null);
    }

    /** Returns whether a unit is a superseded copy. */
    public static boolean contains(Units units, int index) {
        Run run = units.run(index);
        return run != null && run.superseded;
    }

    /** Removes the superseded copies that are shown and meet a condition. */
    public void remove(Predicate<Run> removable, Tracked.Editor editor) {
        Tracked found = waiting;
        waiting = null;
        if (found == null) {
            return;
        }
        try {
            for (Run run : found.inOrder()) {
                run.superseded = run.shown == 0 || removable.test(run);
                if (run.shown > 0 && run.superseded) {
                    int start = RunTree.shownBefore(run);
                    editor.apply(new SequenceEdit.Remove(start, start + run.length));
                }
            }
        } finally {
            found.release();
        }
    }
}
