package dev.thalweg.restore.internal;

import dev.thalweg.restore.internal.Alignment.Gap;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/** The rows, columns or characters that an earlier state has in common with the present one, in their order. */
final class Lines {
    /** Adjacent lines, with the position of the first in both states. */
    record Run(int earlier, int present, int count) {}

    private final List<Run> runs = new ArrayList<>();

    /** Converts the present position for each earlier one, which can be {@link Alignment#NONE}. */
    static Lines of(int[] matching) {
        Lines lines = new Lines();
        for (int from = 0, to; from < matching.length; from = to) {
            to = from + 1;
            if (matching[from] != Alignment.NONE) {
                while (to < matching.length && matching[to] == matching[to - 1] + 1) {
                    to++;
                }
                lines.add(from, matching[from], to - from);
            }
        }
        return lines;
    }

    /** Returns the present position for each earlier one, or {@link Alignment#NONE}. */
    int[] matching(int earlierCount) {
        int[] matching = Alignment.unmatched(earlierCount);
        for (Run run : runs) {
            for (int i = 0; i < run.count; i++) {
                matching[run.earlier + i] = run.present + i;
            }
        }
        return matching;
    }

    /** Adds lines after all others. */
    Lines add(int earlier, int present, int count) {
        if (count > 0) {
            runs.add(new Run(earlier, present, count));
        }
        return this;
    }

    List<Run> runs() {
        return runs;
    }

    /** Returns the ranges before, between and after these lines, unless they are empty in both states. */
    List<Gap> gaps(int earlierCount, int presentCount) {
        List<Gap> gaps = new ArrayList<>();
        int earlier = 0;
        int present = 0;
        for (int i = 0; i <= runs.size(); i++) {
            Run run = i < runs.size() ? runs.get(i) : new Run(earlierCount, presentCount, 0);
            if (run.earlier > earlier || run.present > present) {
                gaps.add(new Gap(earlier, run.earlier, present, run.present));
            }
            earlier = run.earlier + run.count;
            present = run.present + run.count;
        }
        return gaps;
    }

    /** Removes all other present lines, and inserts empty ones for all other earlier lines. */
    void restore(int earlierCount, int presentCount, BiConsumer<Integer, Integer> insert,
            BiConsumer<Integer, Integer> remove) {
        for (Gap gap : gaps(earlierCount, presentCount)) {
            remove.accept(gap.from(), gap.otherTo() - gap.otherFrom());
            insert.accept(gap.from(), gap.to() - gap.from());
        }
    }

    /** Returns the run with a line of the earlier state, or null. */
    @Nullable
    Run withEarlier(int line) {
        return find(line, Run::earlier);
    }

    /** Returns the run with a line of the present state, or null. */
    @Nullable
    Run withPresent(int line) {
        return find(line, Run::present);
    }

    /** Returns the earlier position of a present line, or -1 if it had none. */
    int earlier(int present) {
        Run run = withPresent(present);
        return run == null ? -1 : run.earlier + present - run.present;
    }

    /** Returns the present position of an earlier line, or -1 if it has none. */
    int present(int earlier) {
        Run run = withEarlier(earlier);
        return run == null ? -1 : run.present + earlier - run.earlier;
    }

    private @Nullable Run find(int line, ToIntFunction<Run> start) {
        for (int low = 0, high = runs.size(); low < high;) {
            int middle = (low + high) >>> 1;
            Run run = runs.get(middle);
            if (line < start.applyAsInt(run)) {
                high = middle;
            } else if (line - start.applyAsInt(run) >= run.count) {
                low = middle + 1;
            } else {
                return run;
            }
        }
        return null;
    }
}
