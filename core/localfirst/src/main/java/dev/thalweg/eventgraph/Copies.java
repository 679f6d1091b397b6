package dev.thalweg.eventgraph;

import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Maps deleted units to the copies that undo and redo inserted in their place. */
final class Copies {
    /*
     * Each map is keyed by the first of some consecutive units and holds the first of their counterparts and the count.
     * `sources`: from a copy to the unit it was made of.
     */
    private final NavigableMap<Integer, Range> sources = new TreeMap<>();
    /* From a copy to the first unit in its chain of copies. */
    private final NavigableMap<Integer, Range> originals = new TreeMap<>();
    private final NavigableMap<Integer, Range> latest = new TreeMap<>();

    private record Range(int to, int count) {}

    /** Records that consecutive units from {@code copy} on were inserted to restore those from {@code unit} on. */
    void add(int unit, int copy, int count) {
        put(sources, copy, unit, count);
        for (int done = 0; done < count;) {
            int original = find(originals, unit + done);
            int length = Math.min(count - done, extent(originals, unit + done));
            put(originals, copy + done, original, length);
            put(latest, original, copy + done, length);
            done += length;
        }
    }

    /** Returns how many units from one on have consecutive {@link #latest} copies. There may be more. */
    int alike(int unit) {
        return Math.min(extent(originals, unit), extent(latest, find(originals, unit)));
    }

    /** Returns the latest copy of a unit, or the unit itself if it was never copied. */
    int latest(int unit) {
        return find(latest, find(originals, unit));
    }

    /**
     * Returns the position at which to restore a unit.
     *
     * @param position the position of the deleted unit itself
     * @param step the first event of the step that deleted it
     * @param near the number of preceding units to check one by one; beyond it, a binary search assumes that the units
     *             are ordered, which only moves can violate
     */
    /*
     * A restored unit is inserted before all deleted units at its position, including those that were to its left. So
     * units that were restored after the step may stand before this unit's position but belong after it. What counts is
     * the order at the time of the step. Units that were first inserted after the step follow their left neighbour.
     */
    int place(UnitHistory units, int unit, int position, int step, int near) {
        int high = position;
        for (int checked = 0; checked < near; checked++) {
            int earlier = lastOld(units, high - 1, step);
            if (!belongsAfter(units, earlier, unit, step)) {
                return high;
            }
            high = earlier;
        }
        int low = 0;
        while (low < high) {
            int middle = (low + high) >>> 1;
            int earlier = lastOld(units, middle, step);
            if (belongsAfter(units, earlier, unit, step)) {
                high = earlier;
            } else {
                low = middle + 1;
            }
        }
        return high;
    }

    /* Returns the last position up to one whose unit, or its original, is older than a step, or -1. */
    private int lastOld(UnitHistory units, int position, int step) {
        int at = position;
        while (at >= 0) {
            int here = units.unitAt(at);
            if (before(here, step) < step) {
                break;
            }
            Map.Entry<Integer, Range> copied = sources.floorEntry(here);
            int first = Math.max(step, copied == null ? 0 : copied.getKey() + copied.getValue().count());
            at -= 1 + Math.max(0, Math.min(here - first, units.consecutiveBefore(at)));
        }
        return at;
    }

    private boolean belongsAfter(UnitHistory units, int position, int unit, int step) {
        if (position < 0) {
            return false;
        }
        int here = units.unitAt(position);
        int then = before(here, step);
        return then != here && units.isBefore(unit, then);
    }

    /* Returns what a unit was before an event: the unit itself, or the unit it is a copy of if it was copied later. */
    private int before(int unit, int event) {
        int then = unit;
        int source = find(sources, then);
        while (then >= event && source != then) {
            then = source;
            source = find(sources, then);
        }
        return then;
    }

    private static int find(NavigableMap<Integer, Range> ranges, int unit) {
        Map.Entry<Integer, Range> entry = ranges.floorEntry(unit);
        if (entry == null) {
            return unit;
        }
        int from = entry.getKey();
        Range range = entry.getValue();
        return unit - from < range.count() ? range.to() + (unit - from) : unit;
    }

    /* Returns how many units from one on have consecutive counterparts. */
    private static int extent(NavigableMap<Integer, Range> ranges, int unit) {
        Map.Entry<Integer, Range> entry = ranges.floorEntry(unit);
        int rest = entry == null ? 0 : entry.getKey() + entry.getValue().count() - unit;
        if (rest > 0) {
            return rest;
        }
        Map.Entry<Integer, Range> next = ranges.ceilingEntry(unit);
        return next == null ? Integer.MAX_VALUE : next.getKey() - unit;
    }

    private static void put(NavigableMap<Integer, Range> ranges, int unit, int to, int count) {
        int end = unit + count;
        Map.Entry<Integer, Range> entry = ranges.floorEntry(end - 1);
        for (; entry != null; entry = ranges.floorEntry(end - 1)) {
            int from = entry.getKey();
            Range range = entry.getValue();
            if (from + range.count() > end) {
                ranges.put(end, new Range(range.to() + end - from, from + range.count() - end));
            }
            if (from >= unit) {
                ranges.remove(from);
            } else if (from + range.count() >= unit && range.to() + unit - from == to) {
                ranges.put(from, new Range(range.to(), end - from));
                return;
            } else {
                ranges.put(from, new Range(range.to(), Math.min(range.count(), unit - from)));
                break;
            }
        }
        ranges.put(unit, new Range(to, count));
    }
}
