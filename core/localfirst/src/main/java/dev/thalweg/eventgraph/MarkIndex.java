package dev.thalweg.eventgraph;

import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The marks in effect at each position of a text. The sequence of all units, including deleted ones, is divided at the
 * anchors of marks. In each section, the latest mark of each name is in effect. Marks are never removed, so the order
 * in which they are added does not matter.
 */
final class MarkIndex {
    /*
     * The boundaries are in a sorted list with binary search; comparing two asks the history which unit comes first.
     * New boundaries are usually close to each other, so a gap buffer is cheaper than a tree.
     */
    private final TextHistory history;
    private final GapList<Boundary> boundaries = new GapList<>();
    private final List<Boundary> changed = new ArrayList<>();
    /* For marks made by undo: the original mark that each restores. */
    private final NavigableMap<Integer, Integer> restored = new TreeMap<>();
    /* Marks before this event cannot be reverted any more. */
    private int forgotten;

    /** A boundary, with the marks in effect from there to the next one. */
    static final class Boundary {
        final TextCursor place;
        /** -1 for the start of the text, MAX_VALUE for its end. */
        final int unit;
        /** The event of the latest mark, by name. */
        final Map<String, Integer> latest;
        /* The marks in effect before the pending changes; null if nothing changed. */
        private @Nullable Map<String, Integer> before;
        /* For undo: pairs of a mark and the one that it replaced here, or -1. Boundaries share these arrays. */
        private int[] replaced = {};

        Boundary(TextCursor place, int unit, Map<String, Integer> latest) {
            this.place = place;
            this.unit = unit;
            this.latest = latest;
        }
    }

    MarkIndex(TextHistory history) {
        this.history = history;
        boundaries.add(0, new Boundary(new TextCursor(null, Affinity.BEFORE), -1, new TreeMap<>()));
    }

    int size() {
        return boundaries.size();
    }

    Boundary boundary(int at) {
        return boundaries.get(at);
    }

    private int unit(TextCursor place) {
        EventId id = place.unit();
        return id != null ? history.units().requireUnit(id)
                : place.affinity() == Affinity.BEFORE ? -1 : Integer.MAX_VALUE;
    }

    /* Whether a boundary is at or before a position. */
    private boolean isAtMost(Boundary boundary, int unit, Affinity affinity) {
        if (boundary.unit == unit) {
            return boundary.place.affinity() == affinity || affinity == Affinity.BEFORE;
        }
        if (boundary.unit < 0 || unit < 0 || boundary.unit == Integer.MAX_VALUE || unit == Integer.MAX_VALUE) {
            return boundary.unit < unit;
        }
        return history.units().isBefore(boundary.unit, unit);
    }

    /**
     * Returns the last boundary at or before a position, which is after the unit if the affinity is BEFORE and before
     * it otherwise.
     */
    int find(int unit, Affinity affinity) {
        int low = 0;
        int high = boundaries.size() - 1;
        while (low < high) {
            int middle = (low + high + 1) >>> 1;
            if (isAtMost(boundaries.get(middle), unit, affinity)) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low;
    }

    /** Returns whether a position, as in {@link #find}, is after the section that begins at a boundary. */
    boolean isAfter(int at, int unit, Affinity affinity) {
        return at + 1 < boundaries.size() && isAtMost(boundaries.get(at + 1), unit, affinity);
    }

    private int findOrAdd(TextCursor place) {
        int unit = unit(place);
        int found = find(unit, place.affinity());
        Boundary boundary = boundaries.get(found);
        if (boundary.unit == unit && boundary.place.affinity() == place.affinity()) {
            return found;
        }
        Boundary fresh = new Boundary(place, unit, new TreeMap<>(boundary.latest));
        fresh.replaced = boundary.replaced;
        Map<String, Integer> before = boundary.before;
        if (before != null) {
            fresh.before = new TreeMap<>(before);
            changed.add(fresh);
        }
        boundaries.add(found + 1, fresh);
        return found + 1;
    }

    /**
     * A section in which a new mark replaced another one.
     *
     * @param event the replaced mark, or -1 for none
     */
    record Replaced(TextCursor start, TextCursor end, int event) {}

    /** A part of the text. */
    record Range(TextCursor start, TextCursor end) {}

    /**
     * Adds a mark, which takes effect where no later mark of its name exists.
     *
     * @param revertible whether to record the marks that it replaces
     */
    void add(int event, TextMark mark, boolean revertible) {
        int from = findOrAdd(mark.start());
        int to = findOrAdd(mark.end());
        // If the end is before the start, nothing is marked and the extra boundary is harmless.
        EventGraph graph = history.document().graph();
        for (int i = from; i < to; i++) {
            Boundary boundary = boundaries.get(i);
            Integer other = boundary.latest.get(mark.name());
            if (other == null || graph.compareTimes(event, other) > 0) {
                if (boundary.before == null) {
                    boundary.before = new TreeMap<>(boundary.latest);
                    changed.add(boundary);
                }
                boundary.latest.put(mark.name(), event);
                if (revertible) {
                    boundary.replaced = with(boundary.replaced, event, other == null ? -1 : other);
                }
            }
        }
    }

    /* Returns the pairs of the marks that can still be reverted, and a new one. They are ordered by event. */
    private int[] with(int[] pairs, int event, int other) {
        int first = 0;
        while (first < pairs.length && pairs[first] < forgotten) {
            first += 2;
        }
        int[] more = new int[pairs.length - first + 2];
        System.arraycopy(pairs, first, more, 0, pairs.length - first);
        more[more.length - 2] = event;
        more[more.length - 1] = other;
        return more;
    }

    /** Records that a mark restores another one. */
    void restore(int event, int original) {
        restored.put(event, original(original));
    }

    private int original(int event) {
        return restored.getOrDefault(event, event);
    }

    /** Returns whether two marks are the same or restore the same one; null stands for no mark. */
    boolean isSame(@Nullable Integer one, @Nullable Integer other) {
        if (one == null || other == null) {
            return one == null && other == null;
        }
        return original(one) == original(other);
    }

    /** Discards what is recorded about marks before an event. */
    void forgetRestored(int event) {
        IntKeys.remove(restored, 0, event);
        forgotten = Math.max(forgotten, event);
    }

    /**
     * Returns the sections in which a mark has replaced others and is still in effect, itself or through one that
     * restores it.
     *
     * @param ranges include all of these sections; they may overlap
     */
    List<Replaced> where(int event, String name, List<Range> ranges) {
        IntList sections = new IntList();
        for (Range range : ranges) {
            int from = findOrAdd(range.start());
            for (int to = findOrAdd(range.end()); from < to; from++) {
                sections.add(from);
            }
        }
        sections.sort();
        List<Replaced> found = new ArrayList<>();
        for (int i = 0; i < sections.size(); i++) {
            int at = sections.get(i);
            Boundary boundary = boundaries.get(at);
            int pair = boundary.replaced.length - 2;
            while (pair >= 0 && boundary.replaced[pair] > event) {
                pair -= 2;
            }
            if (pair < 0 || boundary.replaced[pair] != event || i > 0 && sections.get(i - 1) == at
                    || !isSame(boundary.latest.get(name), event)) {
                continue;
            }
            int before = boundary.replaced[pair + 1];
            Replaced last = found.isEmpty() ? null : found.get(found.size() - 1);
            TextCursor start = boundary.place;
            if (last != null && last.end().equals(start) && last.event() == before) {
                start = found.remove(found.size() - 1).start();
            }
            found.add(new Replaced(start, boundaries.get(at + 1).place, before));
        }
        return found;
    }

    /**
     * Treats copies of units as if marks had replaced the same there as at the original units.
     *
     * @param originals the boundary before the original units
     * @param natural the boundary before the copies, which are all in its section
     * @param ranges by mark that can be reverted: the ranges for {@link #where}, to which the copies are added
     */
    void copy(Boundary originals, Boundary natural, Range copies, Map<Integer, List<Range>> ranges) {
        int[] pairs = originals.replaced;
        if (Arrays.equals(pairs, natural.replaced)) {
            return;
        }
        // The end first, so that the section after the copies keeps its pairs.
        findOrAdd(copies.end());
        boundaries.get(findOrAdd(copies.start())).replaced = pairs;
        for (int i = 0; i < pairs.length; i += 2) {
            List<Range> ofMark = ranges.get(pairs[i]);
            if (ofMark != null) {
                ofMark.add(copies);
            }
        }
    }

    /** Returns the value of a mark, or JSON null for none. */
    JsonValue value(@Nullable Integer event) {
        return event == null ? JsonNull.NULL : history.document().mark(event).value();
    }

    /** Returns the properties in effect after a boundary. */
    JsonObject attributes(Boundary boundary) {
        if (boundary.latest.isEmpty()) {
            return JsonObject.EMPTY;
        }
        JsonObject.Builder attributes = JsonObject.builder();
        boundary.latest.forEach((name, event) -> {
            JsonValue value = value(event);
            if (value != JsonNull.NULL) {
                attributes.put(name, value);
            }
        });
        return attributes.build();
    }

    /** A range of the text whose properties changed. */
    record Changed(int from, int to, JsonObject attributes) {}

    /** Returns and resets the pending changes, in order, as ranges of the current text. */
    List<Changed> changes() {
        List<Changed> changes = changesSoFar();
        changed.forEach(boundary -> boundary.before = null);
        changed.clear();
        changes.sort((a, b) -> Integer.compare(a.from(), b.from()));
        return changes;
    }

    /** Returns the pending changes in any order. */
    private List<Changed> changesSoFar() {
        List<Changed> changes = new ArrayList<>();
        for (Boundary boundary : changed) {
            Map<String, Integer> before = boundary.before;
            JsonObject difference = before == null ? JsonObject.EMPTY : difference(before, boundary.latest);
            if (difference.size() > 0) {
                int from = position(boundary);
                int to = endOf(boundary);
                if (from < to) {
                    changes.add(new Changed(from, to, difference));
                }
            }
        }
        return changes;
    }

    private JsonObject difference(Map<String, Integer> before, Map<String, Integer> after) {
        JsonObject.Builder difference = JsonObject.builder();
        after.forEach((name, event) -> {
            JsonValue value = value(event);
            if (!value.equals(value(before.get(name)))) {
                difference.put(name, value);
            }
        });
        return difference.build();
    }

    /** Returns the position of a boundary in the current text. */
    int position(Boundary boundary) {
        return history.position(boundary.place);
    }

    private int endOf(Boundary boundary) {
        return end(find(boundary.unit, boundary.place.affinity()));
    }

    /** Returns the end of a section in the current text. */
    int end(int at) {
        return at + 1 < boundaries.size() ? position(boundaries.get(at + 1)) : history.document().length();
    }
}
