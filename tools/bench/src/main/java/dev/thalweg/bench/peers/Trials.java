package dev.thalweg.bench.peers;

import dev.thalweg.bench.Rounds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Measures a task: a warm-up, then as many rounds as the time allows. */
final class Trials {
    private static final int MOST = 25;
    private static final int FEWEST = 3;
    private static final int MOST_TO_WARM_UP = 5000;

    private final double millis;

    /**
     * @param seconds for each task of a library, at least half of them for the warm-up; a single round if it takes
     *                longer
     */
    Trials(double seconds) {
        millis = seconds * 500;
    }

    /**
     * The result.
     *
     * @param rounds number of measured rounds
     */
    record Outcome(double median, double best, int rounds, Library.Round last) {
        /** Returns the median and the minimum in milliseconds, or the duration of a single round. */
        String cell() {
            return rounds == 1 ? figure(median) : figure(median) + " / " + figure(best);
        }

        static String figure(double value) {
            return String.format(Locale.ROOT, value < 10 ? "%.2f" : value < 100 ? "%.1f" : "%,.0f", value);
        }
    }

    /**
     * Measures a task.
     *
     * @return null when the library does not support it
     */
    @Nullable
    Outcome measure(Library library, Path work, String task) throws IOException {
        Library.Round round = library.play(work, task);
        if (round == null) {
            return null;
        }
        double spent = round.millis();
        if (spent > 2 * millis) {
            return new Outcome(spent, spent, 1, round);
        }
        for (int i = 0; spent < library.warmUp() * millis && i < MOST_TO_WARM_UP; i++) {
            spent += again(library, work, task, round).millis();
        }
        double[] times = new double[MOST];
        int count = 0;
        for (spent = 0; count < MOST && (count < FEWEST || spent < millis); count++) {
            times[count] = again(library, work, task, round).millis();
            spent += times[count];
        }
        Arrays.sort(times, 0, count);
        return new Outcome(Rounds.median(Arrays.copyOf(times, count)), times[0], count, round);
    }

    private static Library.Round again(Library library, Path work, String task, Library.Round before)
            throws IOException {
        Library.Round round = library.play(work, task);
        if (round == null || !round.length().equals(before.length())) {
            throw new IllegalStateException(library.title() + " yields different results in two rounds: " + task);
        }
        return round;
    }
}
