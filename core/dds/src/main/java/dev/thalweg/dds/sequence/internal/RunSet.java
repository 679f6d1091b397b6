package dev.thalweg.dds.sequence.internal;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A set of runs that also gets both parts when one of them is split. It may list runs that have left the tree. */
abstract class RunSet {
    private static final Run[] NONE = new Run[0];

    /* Most sets have one run, and need no array. */
    private @Nullable Run first;
    private Run[] others = NONE;
    private int size;
    /** Whether the set is no longer needed. */
    boolean expired;

    final int size() {
        return size;
    }

    final Run get(int index) {
        Run run = first;
        return index == 0 && run != null ? run : others[index - 1];
    }

    final void add(Run run) {
        if (expired) {
            return;
        }
        if (size == 0) {
            first = run;
        } else {
            if (size > others.length) {
                others = Arrays.copyOf(others, size * 2);
            }
            others[size - 1] = run;
        }
        size++;
    }

    final void clear() {
        first = null;
        others = NONE;
        size = 0;
    }

    /** Returns the runs that are in the tree, in the order of the sequence. */
    final List<Run> inOrder() {
        List<Run> runs = new ArrayList<>(size);
        for (int i = 0; i < size; i++) {
            if (get(i).parent != null) {
                runs.add(get(i));
            }
        }
        if (runs.size() > 1) {
            runs.sort(RunTree::compare);
        }
        return runs;
    }
}
