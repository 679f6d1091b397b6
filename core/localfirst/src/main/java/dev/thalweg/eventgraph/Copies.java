package dev.thalweg.eventgraph;

/** Maps deleted units to the copies that undo and redo inserted in their place. */
final class Copies {
    /*
     * By unit, at least up to the last copy: the distance from a copy back to the first unit in its chain of copies, which is
     * negative, or from that original to its latest copy. It is 0 for all other units.
     */
    private int[] links = {};
    /* For each call of `add`: the first copy, the unit after the last one, and the unit that the first was made of. */
    private final IntList starts = new IntList(0);
    private final IntList ends = new IntList(0);
    private final IntList sources = new IntList(0);

    /**
     * Records that consecutive units from {@code copy} on were inserted to restore those from {@code unit} on. They are
     * newer than all earlier copies.
     */
    void add(int unit, int copy, int count) {
        starts.add(copy);
        ends.add(copy + count);
        sources.add(unit);
        if (links.length < copy + count) {
            links = IntList.resized(links, Math.max(copy + count, 2 * links.length));
        }
        for (int i = 0; i < count; i++) {
            int original = original(unit + i);
            links[copy + i] = original - copy - i;
            links[original] = copy + i - original;
        }
    }

    /** Returns how many units from one on have latest copies that are consecutive too, up to a limit. */
    int alike(int unit, int limit) {
        int copy = latest(unit);
        int count = 1;
        while (count < limit && latest(unit + count) == copy + count) {
            count++;
        }
        return count;
    }

    /** Returns whether an event or a later one has inserted a copy. */
    boolean haveAnyFrom(int event) {
        return ends.size() > 0 && ends.last() > event;
    }

    /** Returns the latest copy of a unit, or the unit itself if it was never copied. */
    int latest(int unit) {
        int original = original(unit);
        return original + link(original);
    }

    private int original(int unit) {
        return unit + Math.min(0, link(unit));
    }

    private int link(int unit) {
        return unit >= 0 && unit < links.length ? links[unit] : 0;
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
        if (!haveAnyFrom(step)) {
            return position;
        }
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
            int copied = starts.lowerBound(here + 1) - 1;
            int first = Math.max(step, copied < 0 ? 0 : ends.get(copied));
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
        while (then >= event && link(then) < 0) {
            int copied = starts.lowerBound(then + 1) - 1;
            then += sources.get(copied) - starts.get(copied);
        }
        return then;
    }
}
