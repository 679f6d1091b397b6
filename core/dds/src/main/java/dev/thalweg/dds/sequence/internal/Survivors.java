package dev.thalweg.dds.sequence.internal;

import dev.thalweg.dds.internal.Original;
import dev.thalweg.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Follows the units of one state of a sequence through later edits and through their copies, for a restore. */
public final class Survivors {
    /** A kernel with sequences. */
    public interface Source {
        /** Returns that of a string, or the rows and the columns of a matrix. */
        List<Sequence> sequences();
    }

    /**
     * What has become of adjacent units.
     *
     * @param earlier the position of the first one in the state that is followed
     * @param present its position now or that of its copy, or -1 if it is removed
     * @param name    the name for a copy of removed ones
     * @param place   the present position at which removed ones belong
     */
    public record Range(int earlier, int length, int present, boolean copied, @Nullable Original name, int place) {}

    private final Sequence sequence;
    private final Tracked units;

    /** Begins in the present state of a sequence that has no pending edits. */
    public Survivors(Sequence sequence) {
        this.sequence = sequence;
        units = new Tracked(sequence, new SequenceEdit.Insert(0, "", 0, JsonObject.EMPTY));
        sequence.positions().forEach(0, sequence.length(), (run, from, to) -> units.tag(run, run.properties));
    }

    /** Returns all units, in their earlier order. */
    public List<Range> ranges() {
        List<Range> ranges = new ArrayList<>();
        int earlier = 0;
        int place = 0;
        Run previous = null;
        for (Run run : units.inOrder()) {
            Run last = run.newest();
            Run left = last;
            while (left.shown == 0 && left != previous) {
                left = left.previous;
            }
            if (left != previous) {
                place = left.parent == null ? 0 : RunTree.shownBefore(left) + left.length;
            }
            previous = last;
            Original name = last.shown > 0 ? null : sequence.copies.name(last, 0, 0);
            ranges.add(new Range(earlier, run.length, last.shown > 0 ? RunTree.shownBefore(last) : -1, last != run,
                    name == null ? null : sequence.copies.withNeighbours(name, last, 0, 0), place));
            earlier += run.length;
        }
        return ranges;
    }
}
