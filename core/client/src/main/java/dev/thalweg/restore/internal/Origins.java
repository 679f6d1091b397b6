package dev.thalweg.restore.internal;

import java.util.ArrayList;
import java.util.List;

/**
 * Follows the edits of a sequence, and knows the earlier position of each of its elements: characters, rows or columns.
 * The cost of an edit depends on its distance from the previous one.
 */
final class Origins {
    /** @param earlier the position of its first element, or {@link Alignment#NONE} if they were inserted later */
    private record Run(int earlier, int count) {}

    private final List<Run> runs = new ArrayList<>();
    /* The run at which the last edit ended, and its present position. */
    private int index;
    private int position;

    /** Begins in a state with a number of elements, of which some are earlier ones. */
    Origins(Lines kept, int size) {
        int end = 0;
        for (Lines.Run run : kept.runs()) {
            append(Alignment.NONE, run.present() - end);
            append(run.earlier(), run.count());
            end = run.present() + run.count();
        }
        append(Alignment.NONE, size - end);
    }

    /** Begins in the earlier state. */
    Origins(int size) {
        append(0, size);
    }

    private void append(int earlier, int count) {
        if (count > 0) {
            runs.add(new Run(earlier, count));
        }
    }

    /** Follows an edit. */
    void changed(int start, int removed, int inserted) {
        int first = split(start);
        runs.subList(first, split(start + removed)).clear();
        index = first;
        position = start;
        if (inserted > 0 && first > 0 && runs.get(first - 1).earlier == Alignment.NONE) {
            runs.set(first - 1, new Run(Alignment.NONE, runs.get(first - 1).count + inserted));
            position += inserted;
        } else if (inserted > 0) {
            runs.add(first, new Run(Alignment.NONE, inserted));
        }
    }

    /* Makes a run begin at a position, and returns its index. */
    private int split(int at) {
        while (position > at) {
            position -= runs.get(--index).count;
        }
        while (index < runs.size() && position + runs.get(index).count <= at) {
            position += runs.get(index++).count;
        }
        if (position < at) {
            Run run = runs.get(index);
            int head = at - position;
            runs.set(index, new Run(run.earlier, head));
            runs.add(++index, new Run(run.earlier == Alignment.NONE ? Alignment.NONE : run.earlier + head,
                    run.count - head));
            position = at;
        }
        return index;
    }

    /** Returns the earlier elements that still exist. */
    Lines kept() {
        Lines kept = new Lines();
        int present = 0;
        for (Run run : runs) {
            kept.add(run.earlier, present, run.earlier == Alignment.NONE ? 0 : run.count);
            present += run.count;
        }
        return kept;
    }
}
