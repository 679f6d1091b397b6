package dev.thalweg.eventgraph;

/** A growing list of ranges of numbers. A range that begins where the last one ends extends it. */
final class Ranges {
    private final IntList bounds = new IntList();
    private int total;

    /** Returns the number of ranges. */
    int size() {
        return bounds.size() >> 1;
    }

    int start(int range) {
        return bounds.get(2 * range);
    }

    /** Returns the number after the last one of a range. */
    int end(int range) {
        return bounds.get(2 * range + 1);
    }

    /** Returns the sum of the lengths of all ranges. */
    int total() {
        return total;
    }

    void add(int start, int count) {
        if (bounds.size() > 0 && bounds.last() == start) {
            bounds.pop();
        } else {
            bounds.add(start);
        }
        bounds.add(start + count);
        total += count;
    }
}
