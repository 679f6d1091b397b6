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

    /** Returns the first range that ends after a number, or {@link #size}. The ranges must be ascending. */
    int find(int number) {
        int low = 0;
        for (int high = size(); low < high;) {
            int middle = low + high >>> 1;
            if (end(middle) > number) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }

    /** Removes the numbers from one on. The ranges must be ascending. */
    void removeFrom(int number) {
        while (size() > 0 && bounds.last() > number) {
            int start = start(size() - 1);
            total -= bounds.last() - start;
            bounds.pop();
            bounds.pop();
            if (start < number) {
                add(start, number - start);
            }
        }
    }

    /** Returns the numbers that are in these ranges and in none of the others, sorted and each once. */
    Ranges without(Ranges others) {
        // The two lowest bits of an edge tell whose it is, and whether it is an end.
        IntList edges = new IntList(bounds.size() + others.bounds.size());
        for (int i = 0; i < bounds.size(); i++) {
            edges.add(bounds.get(i) << 2 | i & 1);
        }
        for (int i = 0; i < others.bounds.size(); i++) {
            edges.add(others.bounds.get(i) << 2 | 2 | i & 1);
        }
        edges.sort();
        Ranges rest = new Ranges();
        int[] open = new int[2];
        int from = 0;
        for (int i = 0; i < edges.size(); i++) {
            int edge = edges.get(i);
            if (open[0] > 0 && open[1] == 0 && edge >> 2 > from) {
                rest.add(from, (edge >> 2) - from);
            }
            from = edge >> 2;
            open[edge >> 1 & 1] += (edge & 1) == 0 ? 1 : -1;
        }
        return rest;
    }
}
