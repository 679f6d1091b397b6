package dev.thalweg.eventgraph;

import java.util.Arrays;

/** A growing list of ints. */
final class IntList {
    private static final int[] NONE = {};

    private int[] items;
    private int size;

    IntList() {
        this(16);
    }

    IntList(int capacity) {
        items = capacity == 0 ? NONE : new int[capacity];
    }

    /** Does what {@link Arrays#copyOf} does, which in JavaScript copies each value by itself. */
    static int[] resized(int[] values, int length) {
        int[] copy = new int[length];
        int count = Math.min(values.length, length);
        System.arraycopy(values, 0, copy, 0, count);
        return copy;
    }

    int size() {
        return size;
    }

    int get(int at) {
        return items[at];
    }

    int last() {
        return items[size - 1];
    }

    void set(int at, int value) {
        items[at] = value;
    }

    /** Reserves capacity for more values. */
    void reserve(int more) {
        if (size + more > items.length) {
            items = resized(items, size + more);
        }
    }

    void add(int value) {
        if (size == items.length) {
            items = resized(items, 2 * size + 4);
        }
        items[size++] = value;
    }

    void addAll(int[] values) {
        for (int value : values) {
            add(value);
        }
    }

    void addAll(IntList other) {
        reserve(other.size);
        System.arraycopy(other.items, 0, items, size, other.size);
        size += other.size;
    }

    int pop() {
        return items[--size];
    }

    /** Removes a value that occurs once. */
    void removeValue(int value) {
        int at = 0;
        while (items[at] != value) {
            at++;
        }
        remove(at, at + 1);
    }

    /** Removes the values from index {@code from} to before {@code to}. */
    void remove(int from, int to) {
        System.arraycopy(items, to, items, from, size - to);
        size -= to - from;
    }

    /** Removes all but the first {@code length} values. */
    void truncate(int length) {
        size = length;
    }

    void clear() {
        size = 0;
    }

    void sort() {
        // Most lists are sorted already, which the sort of browser programs does not notice.
        for (int i = 1; i < size; i++) {
            if (items[i - 1] > items[i]) {
                Arrays.sort(items, 0, size);
                return;
            }
        }
    }

    /** Returns the number of values below {@code value}, which is its insertion point. The list must be sorted. */
    int lowerBound(int value) {
        int low = 0;
        int high = size;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (items[middle] < value) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** Returns whether the list, which must be sorted, contains a value. */
    boolean has(int value) {
        int at = lowerBound(value);
        return at < size && items[at] == value;
    }

    int[] toArray() {
        return Arrays.copyOf(items, size);
    }
}
