package dev.thalweg.richtext.internal;

import com.github.difflib.algorithm.Change;
import com.github.difflib.algorithm.DiffAlgorithmListener;
import com.github.difflib.algorithm.myers.MyersDiff;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Matches the elements of two sequences in their order. A matching has an index in the second for each of the first. */
public final class Diff {
    public static final int NONE = -1;
    /* The time of Myers' algorithm grows with the square of this. */
    private static final int MAX_DIFFERENCES = 2_000;

    /** Elements without a match in both sequences, between two matches. Neither range is empty. */
    public record Gap(int from, int to, int otherFrom, int otherTo) {}

    private static final class TooDifferent extends RuntimeException {}

    private Diff() {}

    public static int[] unmatched(int size) {
        int[] matching = new int[size];
        Arrays.fill(matching, NONE);
        return matching;
    }

    public static int[] invert(int[] matching, int otherSize) {
        int[] inverse = unmatched(otherSize);
        for (int i = 0; i < matching.length; i++) {
            if (matching[i] != NONE) {
                inverse[matching[i]] = i;
            }
        }
        return inverse;
    }

    public static List<Gap> gaps(int[] matching, int otherSize) {
        List<Gap> gaps = new ArrayList<>();
        int from = 0;
        int otherFrom = 0;
        for (int i = 0; i <= matching.length; i++) {
            int other = i == matching.length ? otherSize : matching[i];
            if (other != NONE) {
                if (i > from && other > otherFrom) {
                    gaps.add(new Gap(from, i, otherFrom, other));
                }
                from = i + 1;
                otherFrom = other + 1;
            }
        }
        return gaps;
    }

    /** Matches equal elements at both ends of each gap. */
    public static void matchEnds(List<String> one, List<String> other, int[] matching) {
        for (Gap gap : gaps(matching, other.size())) {
            int from = gap.from();
            int otherFrom = gap.otherFrom();
            while (from < gap.to() && otherFrom < gap.otherTo() && one.get(from).equals(other.get(otherFrom))) {
                matching[from++] = otherFrom++;
            }
            int to = gap.to();
            int otherTo = gap.otherTo();
            while (to > from && otherTo > otherFrom && one.get(to - 1).equals(other.get(otherTo - 1))) {
                matching[--to] = --otherTo;
            }
        }
    }

    /** Matches as many equal elements as possible in each gap, except blank ones and where too many differ. */
    public static void matchEqual(List<String> one, List<String> other, int[] matching) {
        for (Gap gap : gaps(matching, other.size())) {
            List<Integer> own = candidates(one, gap.from(), gap.to(), other.subList(gap.otherFrom(), gap.otherTo()));
            List<Integer> others = candidates(other, gap.otherFrom(), gap.otherTo(), one.subList(gap.from(), gap.to()));
            List<Change> changes;
            try {
                changes = new MyersDiff<String>().computeDiff(own.stream().map(one::get).toList(),
                        others.stream().map(other::get).toList(), new Bound());
            } catch (TooDifferent e) {
                continue;
            }
            boolean[] deleted = new boolean[own.size()];
            boolean[] inserted = new boolean[others.size()];
            for (Change change : changes) {
                Arrays.fill(deleted, change.startOriginal, change.endOriginal, true);
                Arrays.fill(inserted, change.startRevised, change.endRevised, true);
            }
            for (int i = 0, j = 0; i < own.size(); i++) {
                if (!deleted[i]) {
                    while (inserted[j]) {
                        j++;
                    }
                    matching[own.get(i)] = others.get(j++);
                }
            }
        }
    }

    /* Leaving out what the other sequence lacks makes the usual revision, with new text, cheap. */
    private static List<Integer> candidates(List<String> elements, int from, int to, List<String> other) {
        Set<String> present = new HashSet<>(other);
        List<Integer> indexes = new ArrayList<>();
        for (int i = from; i < to; i++) {
            if (!elements.get(i).isBlank() && present.contains(elements.get(i))) {
                indexes.add(i);
            }
        }
        return indexes;
    }

    private static final class Bound implements DiffAlgorithmListener {
        @Override
        public void diffStart() {}

        @Override
        public void diffStep(int differences, int max) {
            if (differences > MAX_DIFFERENCES) {
                throw new TooDifferent();
            }
        }

        @Override
        public void diffEnd() {}
    }
}
