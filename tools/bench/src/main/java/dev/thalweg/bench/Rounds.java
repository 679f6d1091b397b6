package dev.thalweg.bench;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/** Statistics of the rounds of a benchmark. */
public final class Rounds {
    private static final int FEWEST_TO_WRITE = 3;

    private Rounds() {}

    /** Returns the middle value, or the mean of the two middle ones. */
    public static double median(double... values) {
        double[] sorted = values.clone();
        Arrays.sort(sorted);
        return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
    }

    /** Returns the median of one figure of several rounds. */
    public static <T> double median(List<T> rounds, ToDoubleFunction<T> figure) {
        return median(rounds.stream().mapToDouble(figure).toArray());
    }

    /**
     * Returns the lowest and the highest value, such as {@code 1.2–3.4}.
     *
     * @param format of one value, for {@link String#format}
     */
    public static String range(String format, double... values) {
        return String.format(Locale.ROOT, format + "–" + format, Arrays.stream(values).min().orElseThrow(),
                Arrays.stream(values).max().orElseThrow());
    }

    /**
     * Checks the number of rounds before a benchmark starts.
     *
     * @param page into which the results will be written, if any
     * @throws IllegalArgumentException if there are too few rounds
     */
    public static void check(int rounds, @Nullable Path page) {
        int fewest = page == null ? 1 : FEWEST_TO_WRITE;
        if (rounds < fewest) {
            throw new IllegalArgumentException("the number of rounds is " + rounds + ", but must be at least " + fewest
                    + (page == null ? "" : " with --write"));
        }
    }
}
