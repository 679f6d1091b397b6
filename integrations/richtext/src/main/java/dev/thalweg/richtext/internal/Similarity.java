package dev.thalweg.richtext.internal;

import java.util.List;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Measures how many words two texts share. The words of a text are the sorted hash codes of {@link #words}. */
public final class Similarity {
    /** Letters, digits and combining marks in a row, or one ideograph. */
    public static final Pattern WORD = Pattern
            .compile("[\\p{L}\\p{N}\\p{M}&&[^\\p{IsIdeographic}]]++|\\p{IsIdeographic}");

    /** Tells which coefficient two elements must exceed to be versions of each other. */
    @FunctionalInterface
    public interface Threshold {
        double of(int index, int otherIndex);
    }

    private Similarity() {}

    public static int[] words(String text) {
        return WORD.matcher(text).results().mapToInt(word -> word.group().hashCode()).sorted().toArray();
    }

    /** Returns whether two adjacent characters belong to one word. */
    public static boolean isOneWord(char first, char second) {
        return WORD.matcher(String.valueOf(new char[] {first, second})).matches();
    }

    /** Returns the Dice coefficient of two sorted lists, from 0 to 1. It is 0 if both are empty. */
    public static double dice(int[] one, int[] other) {
        int common = 0;
        for (int i = 0, j = 0; i < one.length && j < other.length;) {
            int order = Integer.compare(one[i], other[j]);
            common += order == 0 ? 1 : 0;
            i += order <= 0 ? 1 : 0;
            j += order >= 0 ? 1 : 0;
        }
        return 2.0 * common / Math.max(1, one.length + other.length);
    }

    /**
     * Matches each element of a gap with the most similar one after the last match, unless a later element is more
     * similar to that.
     *
     * @param window how far ahead it searches, which keeps the time linear
     */
    public static void match(Diff.Gap gap, IntFunction<String> one, IntFunction<String> other, Threshold threshold,
            int window, int[] matching) {
        List<int[]> own = IntStream.range(gap.from(), gap.to()).mapToObj(one).map(Similarity::words).toList();
        List<int[]> others = IntStream.range(gap.otherFrom(), gap.otherTo()).mapToObj(other).map(Similarity::words)
                .toList();
        for (int i = 0, next = 0; i < own.size(); i++) {
            double most = 0;
            int best = Diff.NONE;
            for (int j = next; j < Math.min(others.size(), next + window); j++) {
                double similarity = dice(own.get(i), others.get(j));
                if (similarity > most && similarity > threshold.of(gap.from() + i, gap.otherFrom() + j)) {
                    most = similarity;
                    best = j;
                }
            }
            for (int rival = i + 1; best != Diff.NONE && rival < Math.min(own.size(), i + window); rival++) {
                best = dice(own.get(rival), others.get(best)) > most ? Diff.NONE : best;
            }
            if (best != Diff.NONE) {
                matching[gap.from() + i] = gap.otherFrom() + best;
                next = best + 1;
            }
        }
    }
}
