package dev.thalweg.crdt;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A non-empty set of integers from 1, stored as sorted ranges that neither overlap nor touch. Immutable. */
final class Ranges {
    /*
     * A search tree, because changes that arrive in a random order leave many gaps. A subtree that has become unbalanced is
     * built again, as in a scapegoat tree.
     */
    private final @Nullable Ranges lower;
    private final int first;
    private final int last;
    private final @Nullable Ranges higher;
    private final int count;

    private Ranges(@Nullable Ranges lower, int first, int last, @Nullable Ranges higher) {
        this.lower = lower;
        this.first = first;
        this.last = last;
        this.higher = higher;
        count = count(lower) + 1 + count(higher);
    }

    static Ranges of(int number) {
        return new Ranges(null, number, number, null);
    }

    /* The bounds are the first and last number of each range, alternating. The indexes count ranges. */
    private static Ranges tree(int[] bounds, int from, int to) {
        int middle = (from + to) >>> 1;
        return new Ranges(from < middle ? tree(bounds, from, middle) : null, bounds[2 * middle], bounds[2 * middle + 1],
                middle + 1 < to ? tree(bounds, middle + 1, to) : null);
    }

    private int[] bounds() {
        int[] bounds = new int[2 * count];
        copy(this, bounds, 0);
        return bounds;
    }

    private static void copy(@Nullable Ranges tree, int[] bounds, int from) {
        if (tree != null) {
            int at = from + 2 * count(tree.lower);
            copy(tree.lower, bounds, from);
            bounds[at] = tree.first;
            bounds[at + 1] = tree.last;
            copy(tree.higher, bounds, at + 2);
        }
    }

    /** Returns the counters of a range of sorted dots of one replica. */
    static Ranges of(List<Dot> dots, int from, int to) {
        int[] bounds = new int[2 * (to - from)];
        int size = 0;
        for (int i = from; i < to; i++) {
            int counter = dots.get(i).counter();
            if (size > 0 && counter - 1 <= bounds[size - 1]) {
                bounds[size - 1] = counter;
            } else {
                bounds[size++] = counter;
                bounds[size++] = counter;
            }
        }
        return tree(bounds, 0, size / 2);
    }

    private static int count(@Nullable Ranges tree) {
        return tree == null ? 0 : tree.count;
    }

    int count() {
        return count;
    }

    private Ranges at(int range) {
        int before = count(lower);
        Ranges part = range < before ? lower : higher;
        return range == before || part == null ? this : part.at(range < before ? range : range - before - 1);
    }

    int first(int range) {
        return at(range).first;
    }

    int last(int range) {
        return at(range).last;
    }

    /** Returns the largest number. */
    int last() {
        return last(count - 1);
    }

    boolean contains(int number) {
        return containsAll(number, number);
    }

    private boolean containsAll(int from, int to) {
        Ranges tree = this;
        while (tree != null && (from < tree.first || from > tree.last)) {
            tree = from < tree.first ? tree.lower : tree.higher;
        }
        return tree != null && to <= tree.last;
    }

    boolean covers(@Nullable Ranges other) {
        return other == null || containsAll(other.first, other.last) && covers(other.lower) && covers(other.higher);
    }

    Ranges union(Ranges other) {
        if (covers(other)) {
            return this;
        }
        return other.count > count ? other.addAll(this) : addAll(other);
    }

    private Ranges addAll(@Nullable Ranges other) {
        return other == null ? this : add(this, other.first, other.last).addAll(other.lower).addAll(other.higher);
    }

    private static Ranges add(@Nullable Ranges tree, int from, int to) {
        if (tree == null) {
            return new Ranges(null, from, to, null);
        }
        Ranges lower = tree.lower;
        Ranges higher = tree.higher;
        int first = tree.first;
        int last = tree.last;
        if (to < first - 1) {
            lower = add(lower, from, to);
        } else if (from - 1 > last) {
            higher = add(higher, from, to);
        } else {
            first = Math.min(first, from);
            last = Math.max(last, to);
            for (; lower != null && lower.last() >= first - 1; lower = lower.withoutEnd(true)) {
                first = Math.min(first, lower.first(lower.count - 1));
            }
            for (; higher != null && higher.first(0) - 1 <= last; higher = higher.withoutEnd(false)) {
                last = Math.max(last, higher.last(0));
            }
        }
        Ranges added = new Ranges(lower, first, last, higher);
        boolean balanced = Math.max(count(lower), count(higher)) <= 3 * Math.min(count(lower), count(higher)) + 3;
        return balanced ? added : tree(added.bounds(), 0, added.count);
    }

    /* Removes the highest or the lowest range. */
    private @Nullable Ranges withoutEnd(boolean highest) {
        if (highest) {
            return higher == null ? lower : new Ranges(lower, first, last, higher.withoutEnd(true));
        }
        return lower == null ? higher : new Ranges(lower.withoutEnd(false), first, last, higher);
    }

    /** {@code [<first>,<last>,<first>,<last>,…]}. */
    JsonArray toJson() {
        List<JsonValue> numbers = new ArrayList<>(2 * count);
        addBounds(this, numbers);
        return new JsonArray(numbers);
    }

    private static void addBounds(@Nullable Ranges tree, List<JsonValue> numbers) {
        if (tree != null) {
            addBounds(tree.lower, numbers);
            numbers.add(new JsonNumber(tree.first));
            numbers.add(new JsonNumber(tree.last));
            addBounds(tree.higher, numbers);
        }
    }

    static Ranges read(JsonValue json, String what) throws ProtocolException {
        JsonArray array = JsonCasts.array(json, what);
        if (array.size() == 0 || array.size() % 2 != 0) {
            throw new ProtocolException(what + " must be pairs of numbers, had " + array.size() + " elements");
        }
        int[] bounds = new int[array.size()];
        int before = -1;
        for (int i = 0; i < bounds.length; i += 2) {
            // At least one number must be missing between two ranges.
            if (before > Integer.MAX_VALUE - 2) {
                throw new ProtocolException(what + " has a range after " + before);
            }
            bounds[i] = JsonCasts.integer(array.get(i), what + " first", before + 2, Integer.MAX_VALUE);
            bounds[i + 1] = JsonCasts.integer(array.get(i + 1), what + " last", bounds[i], Integer.MAX_VALUE);
            before = bounds[i + 1];
        }
        return tree(bounds, 0, bounds.length / 2);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return this == other
                || other instanceof Ranges that && count == that.count && covers(that) && that.covers(this);
    }

    @Override
    public int hashCode() {
        return 31 * first(0) + last() + count;
    }
}
