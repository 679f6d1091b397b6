package dev.thalweg.dds.sequence.internal;

import dev.thalweg.json.JsonObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A gap between two units that a restore has kept, into which undos of this client have inserted copies. The restore may
 * have inserted the same units there. Its units stay, because other clients can be editing them, and receive the edits
 * that were made in the copies.
 */
public final class DoubledRange {
    /** The target of a copy that the restore has not brought back. It stays. */
    public static final int SINGLE = -1;
    /** The target of a copy that belongs to a change which the restore has reverted. It is removed. */
    static final int REVERTED = -2;
    /* The number of runs that are searched for the restored units if the gap has none. */
    private static final int NEARBY = 64;

    /** Some runs in their order, whose units are numbered from 0. */
    public final class Span {
        final TreeMap<Integer, Run> runs = new TreeMap<>();
        int length;

        private Span() {}

        /** Returns the number of units. */
        public int length() {
            return length;
        }

        /** Returns the run with a unit. */
        public Run run(int offset) {
            return Objects.requireNonNull(runs.floorEntry(offset)).getValue();
        }

        /** Returns the index of a unit in the content of its run. */
        public int index(int offset) {
            Map.Entry<Integer, Run> entry = Objects.requireNonNull(runs.floorEntry(offset));
            return entry.getValue().start + offset - entry.getKey();
        }

        private void add(Run run) {
            runs.put(length, run);
            length += run.length;
        }

        /** Keeps each undo of this client from bringing back a removed unit, because a copy has taken its place. */
        public void supersede(int offset, int count) {
            for (int next = offset; next < offset + count;) {
                Run run = isolate(next, offset + count - next);
                run.superseded = true;
                next += run.length;
            }
        }

        /* Returns the run that begins with a unit and has at most a length, splitting one if necessary. */
        private Run isolate(int offset, int most) {
            Run run = run(offset);
            if (index(offset) > run.start) {
                run = sequence.tree.split(run, index(offset) - run.start);
                runs.put(offset, run);
            }
            if (run.length > most) {
                runs.put(offset + most, sequence.tree.split(run, most));
            }
            return run;
        }
    }

    /** The copies, including those that have been removed again. */
    public final Span own = new Span();
    /** The shown units of the restore. */
    public final Span restored = new Span();
    /** The units of the restore that have been removed since, for example by another restore. */
    public final Span removed = new Span();
    final Reinsertions.Doubled doubled;
    /** What was inserted directly before and behind the copies since, by the offset among these. */
    final Map<Integer, List<Run>> before = new HashMap<>();
    final Map<Integer, List<Run>> behind = new HashMap<>();
    /**
     * Whether the restore has kept the delimiter of another block than the copies have, so that some of its units lie
     * beyond that. The restored units then have an unused offset in its place.
     */
    boolean shifted;
    /** Whether the restored units may have another origin, so that similar text does not count as the same. */
    boolean uncertain;
    private final Sequence sequence;
    private boolean shown;

    /** @param remaining the copies that no range has yet; those of this one are removed from it */
    DoubledRange(Sequence sequence, Reinsertions.Doubled doubled, Run first, Set<Run> remaining) {
        this.sequence = sequence;
        this.doubled = doubled;
        Run start = first;
        for (Run run = first; run != null && !isKept(run); run = RunTree.adjacent(run, false)) {
            start = run;
        }
        List<Run> found = new ArrayList<>();
        Run end = read(start, remaining, found);
        String text = first.content instanceof Units ? "" : TextPairs.text(own);
        List<Run> left = beyond(RunTree.adjacent(start, false), text, TextPairs.MARKER, false);
        List<Run> right = beyond(end, text, '\n', true);
        shifted = !left.isEmpty() || !right.isEmpty();
        uncertain = doubled.assumed();
        if (found.isEmpty() && !shifted && removed.length == 0) {
            uncertain = true;
            boolean lines = first.content instanceof Units;
            findNearby(lines ? RunTree.adjacent(start, false) : end, !lines, found);
        }
        left.forEach(restored::add);
        restored.length += left.isEmpty() ? 0 : 1;
        found.forEach(restored::add);
        restored.length += right.isEmpty() ? 0 : 1;
        right.forEach(restored::add);
    }

    /* Reads the gap, and returns the run behind it. */
    private @Nullable Run read(Run start, Set<Run> remaining, List<Run> found) {
        List<Run> inserted = new ArrayList<>();
        Run copy = null;
        Run run = start;
        for (; run != null && !isKept(run); run = RunTree.adjacent(run, true)) {
            if (remaining.remove(run)) {
                if (copy == null) {
                    before.put(own.length, inserted);
                }
                copy = run;
                shown |= run.shown > 0;
                own.add(run);
                inserted = new ArrayList<>(0);
                behind.put(own.length, inserted);
            } else if (isRestored(run)) {
                found.add(run);
                copy = null;
                inserted = new ArrayList<>();
            } else if (doubled.restored().tagOf(run) != null && doubled.own().tagOf(run) == null) {
                removed.add(run);
            } else if (run.shown > 0 && (run.pending() || run.insertion.sender == sequence.self
                    || copy != null && run.insertion.reference >= copy.insertion.sequenceNumber)) {
                inserted.add(run);
            }
        }
        return run;
    }

    /* Returns the restored runs beyond a kept delimiter, if the copies have one that is not at that end. */
    private List<Run> beyond(@Nullable Run kept, String text, char delimiter, boolean forward) {
        List<Run> found = new ArrayList<>();
        if (kept == null || text.indexOf(delimiter) < 0 || text.charAt(forward ? text.length() - 1 : 0) == delimiter
                || kept.length > 1 || TextPairs.text(kept).charAt(0) != delimiter) {
            return found;
        }
        Run run = RunTree.adjacent(kept, forward);
        for (; run != null && !isKept(run); run = RunTree.adjacent(run, forward)) {
            if (isRestored(run)) {
                found.add(forward ? found.size() : 0, run);
            }
        }
        return found;
    }

    /*
     * What another client has inserted next to the originals while they were being removed can lie between them and
     * their copies. So this finds the next gap with restored runs, unless that has copies of its own.
     */
    private void findNearby(@Nullable Run kept, boolean forward, List<Run> found) {
        Run run = kept;
        for (int i = 0; run != null && (found.isEmpty() ? i < NEARBY : !isKept(run)); i++) {
            if (doubled.own().tagOf(run) != null) {
                found.clear();
                return;
            }
            if (isRestored(run)) {
                found.add(forward ? found.size() : 0, run);
            }
            run = RunTree.adjacent(run, forward);
        }
    }

    private boolean isKept(Run run) {
        return run.shown > 0 && run.insertion.sequenceNumber <= doubled.seen() && doubled.own().tagOf(run) == null
                && doubled.restored().tagOf(run) == null;
    }

    /* One that has taken the place of a copy has its tag as well. */
    private boolean isRestored(Run run) {
        return run.shown > 0 && doubled.restored().tagOf(run) != null && doubled.own().tagOf(run) == null;
    }

    /** Returns whether both the copies and the restore show something. */
    public boolean hasBoth() {
        return shown && restored.length > 0;
    }

    /** Returns the changes of the properties of a copy since its insertion. */
    JsonObject annotated(Run copy) {
        return Properties.difference(Objects.requireNonNull(doubled.own().tagOf(copy)).before(), copy.properties);
    }

    /** Does what {@link #merge} does, for text and markers. */
    public void mergeText(Tracked.Editor editor) {
        if (shown && removed.length > 0) {
            new TextPairs(this, removed).supersede();
        }
        if (hasBoth()) {
            merge(new TextPairs(this, restored).find(), editor);
        }
    }

    /**
     * Removes the doubled copies, and repeats their edits in the restored units.
     *
     * @param targets for each copy the offset of the restored unit that replaces it, or {@link #SINGLE}
     */
    public void merge(int[] targets, Tracked.Editor editor) {
        // What stays is moved behind the counterpart of the previous copy, or else before that of the next one.
        Run previous = null;
        List<Run> waiting = new ArrayList<>();
        for (int offset = 0; offset < targets.length;) {
            if (before.containsKey(offset)) {
                previous = null;
                waiting = before.getOrDefault(offset, waiting);
            }
            int target = targets[offset];
            int most = own.isolate(offset, Integer.MAX_VALUE).length;
            int length = 1;
            while (length < most && targets[offset + length] == (target < 0 ? target : target + length)) {
                length++;
            }
            Run counterpart = target < 0 ? null : restored.isolate(target, length);
            Run copy = own.isolate(offset, counterpart == null ? length : counterpart.length);
            if (counterpart != null) {
                replace(copy, counterpart, editor);
                // The neighbours of a shifted delimiter belong to another block than those of its counterpart.
                previous = shifted && isOuterDelimiter(copy, offset) ? null : counterpart;
                Run next = previous;
                for (int i = waiting.size() - 1; i >= 0 && next != null; i--) {
                    next = move(waiting.get(i), RunTree.shownBefore(next), editor);
                }
                waiting.clear();
            } else if (target == REVERTED) {
                remove(copy, editor);
            } else if (copy.shown > 0) {
                waiting.add(copy);
            }
            offset += copy.length;
            waiting.addAll(behind.getOrDefault(offset, List.of()));
            if (previous != null) {
                for (Run run : waiting) {
                    previous = move(run, RunTree.shownBefore(previous) + previous.shown, editor);
                }
                waiting.clear();
            }
        }
    }

    private boolean isOuterDelimiter(Run copy, int offset) {
        return copy.length == 1 && (copy.content instanceof String ? offset == 0 && TextPairs.text(copy).equals("\n")
                : offset == own.length - 1);
    }

    private void replace(Run copy, Run counterpart, Tracked.Editor editor) {
        JsonObject values = annotated(copy);
        if (copy.shown == 0) {
            remove(counterpart, editor);
        } else if (values.size() > 0) {
            int start = RunTree.shownBefore(counterpart);
            editor.apply(new SequenceEdit.Annotate(start, start + counterpart.length, values, JsonObject.EMPTY));
        }
        Tracked.inherit(copy, counterpart);
        remove(copy, editor);
    }

    /* Returns the run that has the units afterwards. Moving a line that others know would lose their writes to it. */
    private static Run move(Run run, int position, Tracked.Editor editor) {
        int start = RunTree.shownBefore(run);
        if (start == position || start + run.length == position || run.content instanceof Units && !run.pending()) {
            return run;
        }
        Run moved = Tracked.insertCopy(run, position, editor);
        remove(run, editor);
        return moved;
    }

    private static void remove(Run run, Tracked.Editor editor) {
        if (run.shown > 0) {
            int start = RunTree.shownBefore(run);
            editor.apply(new SequenceEdit.Remove(start, start + run.length));
        }
    }
}
