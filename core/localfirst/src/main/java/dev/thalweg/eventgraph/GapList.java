package dev.thalweg.eventgraph;

import java.util.ArrayList;
import java.util.List;

/**
 * A list in which an insertion takes time in proportion to its distance from the previous one (a gap buffer).
 *
 * @param <T> the type of the elements
 */
final class GapList<T> {
    private final List<T> before = new ArrayList<>();
    /* The elements after the gap, the last one first. */
    private final List<T> after = new ArrayList<>();

    int size() {
        return before.size() + after.size();
    }

    T get(int index) {
        return index < before.size() ? before.get(index) : after.get(size() - 1 - index);
    }

    void add(int index, T element) {
        while (before.size() > index) {
            after.add(before.remove(before.size() - 1));
        }
        while (before.size() < index) {
            before.add(after.remove(after.size() - 1));
        }
        before.add(element);
    }
}
