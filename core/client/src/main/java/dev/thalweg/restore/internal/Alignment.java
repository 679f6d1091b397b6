package dev.thalweg.restore.internal;

import dev.thalweg.schema.internal.Subsequence;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Matches equal elements of two sequences in their order. */
final class Alignment {
    static final int NONE = -1;
    /* The memory of Myers' algorithm grows with the square of this. */
    private static final int MAX_DIFFERENCES = 500;
    private static final int MAX_DEPTH = 4;

    /** Elements of both sequences between two matches. One of the ranges may be empty. */
    record Gap(int from, int to, int otherFrom, int otherTo) {}

    private final int[] one;
    private final int[] other;
    private final int[] matching;

    /** @param matching receives the index in the other sequence for each matched element of the first */
    Alignment(int[] one, int[] other, int[] matching) {
        this.one = one;
        this.other = other;
        this.matching = matching;
    }

    static int[] unmatched(int size) {
        int[] matching = new int[size];
        Arrays.fill(matching, NONE);
        return matching;
    }

    /** Returns what a matching leaves over of a range. */
    static List<Gap> gaps(int[] matching, Gap range) {
        List<Gap> gaps = new ArrayList<>();
        int from = range.from();
        int otherFrom = range.otherFrom();
        for (int i = from; i <= range.to(); i++) {
            int match = i == range.to() ? range.otherTo() : matching[i];
            if (match != NONE) {
                if (i > from || match > otherFrom) {
                    gaps.add(new Gap(from, i, otherFrom, match));
                }
                from = i + 1;
                otherFrom = match + 1;
            }
        }
        return gaps;
    }

    /** Matches as many elements of a range as possible, or fewer where very many differ. */
    void match(Gap range) {
        match(range, 0);
    }

    private void match(Gap range, int depth) {
        int from = range.from();
        int otherFrom = range.otherFrom();
        int to = range.to();
        int otherTo = range.otherTo();
        while (from < to && otherFrom < otherTo && one[from] == other[otherFrom]) {
            matching[from++] = otherFrom++;
        }
        while (from < to && otherFrom < otherTo && one[to - 1] == other[otherTo - 1]) {
            matching[--to] = --otherTo;
        }
        Gap rest = new Gap(from, to, otherFrom, otherTo);
        if (from < to && otherFrom < otherTo && !matchShortest(rest) && depth < MAX_DEPTH && matchUnique(rest)) {
            gaps(matching, rest).forEach(gap -> match(gap, depth + 1));
        }
    }

    /* Myers' algorithm. Returns false, without matches, if there are too many differences. */
    private boolean matchShortest(Gap gap) {
        int size = gap.to() - gap.from();
        int otherSize = gap.otherTo() - gap.otherFrom();
        // For d differences, of which i skip an element of the first sequence: how far one gets in that sequence.
        List<int[]> reach = new ArrayList<>();
        for (int d = 0; d <= MAX_DIFFERENCES; d++) {
            int[] row = new int[d + 1];
            reach.add(row);
            for (int i = 0; i <= d; i++) {
                int x = start(reach, d, i);
                int y = x - (2 * i - d);
                for (; x < size && y < otherSize && one[gap.from() + x] == other[gap.otherFrom() + y]; y++) {
                    x++;
                }
                row[i] = x;
                if (x == size && y == otherSize) {
                    trace(gap, reach, i);
                    return true;
                }
            }
        }
        return false;
    }

    private void trace(Gap gap, List<int[]> reach, int last) {
        int i = last;
        for (int d = reach.size() - 1; d >= 0; d--) {
            for (int x = start(reach, d, i); x < reach.get(d)[i]; x++) {
                matching[gap.from() + x] = gap.otherFrom() + x - (2 * i - d);
            }
            i -= d > 0 && skipsOwn(reach.get(d - 1), i) ? 1 : 0;
        }
    }

    private static int start(List<int[]> reach, int d, int i) {
        if (d == 0) {
            return 0;
        }
        int[] before = reach.get(d - 1);
        return skipsOwn(before, i) ? before[i - 1] + 1 : before[i];
    }

    private static boolean skipsOwn(int[] before, int i) {
        return i == before.length || i > 0 && before[i - 1] >= before[i];
    }

    /** Matches elements that occur once in both ranges, as patience diff does, and returns whether there are any. */
    boolean matchUnique(Gap gap) {
        Map<Integer, Integer> own = unique(one, gap.from(), gap.to());
        Map<Integer, Integer> others = unique(other, gap.otherFrom(), gap.otherTo());
        int[] candidates = new int[gap.to() - gap.from()];
        for (int i = 0; i < candidates.length; i++) {
            int element = one[gap.from() + i];
            candidates[i] = own.getOrDefault(element, NONE) == NONE ? NONE : others.getOrDefault(element, NONE);
        }
        boolean[] chosen = Subsequence.increasing(candidates);
        boolean any = false;
        for (int i = 0; i < chosen.length; i++) {
            if (chosen[i]) {
                matching[gap.from() + i] = candidates[i];
                any = true;
            }
        }
        return any;
    }

    private static Map<Integer, Integer> unique(int[] elements, int from, int to) {
        Map<Integer, Integer> indexes = new HashMap<>();
        for (int i = from; i < to; i++) {
            indexes.merge(elements[i], i, (first, second) -> NONE);
        }
        return indexes;
    }
}
