package dev.thalweg.eventgraph;

import java.util.Arrays;

/**
 * The ordered units of a text, including deleted ones and ones that do not exist in the prepared version: the temporary
 * state that eg-walker builds for the concurrent part of a history. Consecutive units are stored as one span.
 *
 * <p>A unit has two states. In the <i>prepared</i> version it is not inserted yet (0), present (1), or deleted (2 and
 * more: one more for each concurrent deletion). In the <i>effect</i> version, which has all events processed so far, it
 * is present or was ever deleted.
 */
final class SpanTree {
    /** The text before the base version is a placeholder span of unknown text. Its units have ids from here on. */
    static final int PLACEHOLDER = 1 << 28;
    /** The length of the placeholder. */
    static final int PLACEHOLDER_LENGTH = 1 << 28;

    /**
     * Measures: units present in the prepared version, units present in the effect version, units of the placeholder.
     */
    static final int PREPARED = 0;
    static final int EFFECT = 1;
    static final int BEFORE = 2;

    /* The state of a span is its prepared state times two, plus one if it was ever deleted. */
    static final int INSERTED = 2;
    static final int EVER_DELETED = 1;

    /** The most units that {@link #isolate} leaves in one of the next spans. */
    private static final int MAX_REST = 256;
    /** Arrays more than this many times larger than needed are shrunk. */
    private static final int MAX_EXCESS = 4;

    /* The fields of a span. They are in one array, so that one copy makes room for a span. */
    private static final int ID = 0;
    private static final int LENGTH = 1;
    private static final int STATE = 2;
    private static final int LEFT = 3;
    private static final int RIGHT = 4;
    private static final int SPAN = 5;

    private final int capacity;
    private final LeafTree tree;
    private int[] spans;
    private int[] count = new int[16];
    private int leaves;
    private final int[] moved = new int[3];

    /*
     * By event, from `origin` on: the leaf of an inserted unit, or the unit that a deletion deleted. Not cleared
     * between uses, because only written elements are read.
     */
    private int[] where = new int[64];
    private int origin;
    /* The capacity reserved in `where`. */
    private int reserved;

    /* The cursor: a leaf, the index of a span in the array, and an offset in the span. */
    int leaf;
    int at;
    int offset;
    /** The number of units present in the effect version before the cursor. */
    int effect;

    SpanTree(int capacity, int fan) {
        this.capacity = capacity;
        tree = new LeafTree(3, fan);
        spans = new int[start(count.length)];
    }

    /**
     * Resets the tree to the placeholder.
     *
     * @param firstEvent the smallest id that will be inserted
     */
    void reset(int firstEvent) {
        origin = firstEvent;
        reserved = 0;
        tree.reset();
        leaves = 1;
        count[0] = 1;
        spans[ID] = PLACEHOLDER;
        spans[LENGTH] = PLACEHOLDER_LENGTH;
        spans[LEFT] = -1;
        spans[RIGHT] = -1;
        spans[STATE] = INSERTED;
        for (int measure = PREPARED; measure <= BEFORE; measure++) {
            tree.add(0, measure, PLACEHOLDER_LENGTH);
        }
        toStart();
    }

    /* Returns the index of the first span of a leaf. */
    private int start(int ofLeaf) {
        return ofLeaf * capacity * SPAN;
    }

    /* Returns the index after the last span of a leaf. */
    private int end(int ofLeaf) {
        return start(ofLeaf) + count[ofLeaf] * SPAN;
    }

    /** Returns the number of units present in the prepared or the effect version, minus {@link #PLACEHOLDER_LENGTH}. */
    int surplus(int measure) {
        return tree.total(measure) - PLACEHOLDER_LENGTH;
    }

    int id() {
        return spans[at + ID];
    }

    int length() {
        return spans[at + LENGTH];
    }

    /** Returns the left origin of the span's first unit, or -1. */
    int left() {
        return spans[at + LEFT];
    }

    /** Returns the right origin of all units of the span. */
    int right() {
        return spans[at + RIGHT];
    }

    int state() {
        return spans[at + STATE];
    }

    boolean isPrepared() {
        return spans[at + STATE] >> 1 == 1;
    }

    boolean isInEffect() {
        return (spans[at + STATE] & EVER_DELETED) == 0;
    }

    /** Moves the cursor to the start. */
    void toStart() {
        leaf = tree.first();
        at = start(leaf);
        offset = 0;
        effect = 0;
    }

    /** Moves the cursor to a unit by its position in the prepared version. */
    void toPosition(int position) {
        leaf = tree.find(PREPARED, position, EFFECT);
        int rest = tree.rest;
        int sum = tree.skipped;
        int i = start(leaf);
        while (true) {
            int s = spans[i + STATE];
            if (s >> 1 == 1) {
                if (rest < spans[i + LENGTH]) {
                    break;
                }
                rest -= spans[i + LENGTH];
            }
            if ((s & EVER_DELETED) == 0) {
                sum += spans[i + LENGTH];
            }
            i += SPAN;
        }
        at = i;
        offset = rest;
        effect = (spans[i + STATE] & EVER_DELETED) == 0 ? sum + rest : sum;
    }

    /** Moves the cursor to a unit by its id. Does not set {@link #effect}. */
    void toId(int unit) {
        int found = unit >= PLACEHOLDER ? tree.find(BEFORE, unit - PLACEHOLDER, BEFORE) : where[unit - origin];
        int start = start(found);
        int end = end(found);
        // The unit is often next to the last one.
        int i = found == leaf ? Math.max(start, at - 2 * SPAN) : start;
        while (unit < spans[i + ID] || unit >= spans[i + ID] + spans[i + LENGTH]) {
            i = i + SPAN == end ? start : i + SPAN;
        }
        leaf = found;
        at = i;
        offset = unit - spans[i + ID];
    }

    /** Moves the cursor to a unit by its position in a measure. Does not set {@link #effect}. */
    void toUnit(int measure, int position) {
        leaf = tree.find(measure, position, measure);
        int rest = tree.rest;
        int i = start(leaf);
        while (!counts(i, measure) || rest >= spans[i + LENGTH]) {
            rest -= counts(i, measure) ? spans[i + LENGTH] : 0;
            i += SPAN;
        }
        at = i;
        offset = rest;
    }

    /** Returns the width before the cursor in a measure. */
    int widthBefore(int measure) {
        int sum = tree.widthBefore(leaf, measure);
        for (int i = start(leaf); i < at; i += SPAN) {
            sum += counts(i, measure) ? spans[i + LENGTH] : 0;
        }
        return counts(at, measure) ? sum + offset : sum;
    }

    /** Returns whether the span at the cursor counts in a measure. */
    boolean counts(int measure) {
        return counts(at, measure);
    }

    private boolean counts(int slot, int measure) {
        return switch (measure) {
            case PREPARED -> spans[slot + STATE] >> 1 == 1;
            case EFFECT -> (spans[slot + STATE] & EVER_DELETED) == 0;
            default -> spans[slot + ID] >= PLACEHOLDER;
        };
    }

    /**
     * Moves the cursor to the next span.
     *
     * @return false if there is none
     */
    boolean next() {
        offset = 0;
        if (at + SPAN < end(leaf)) {
            at += SPAN;
            return true;
        }
        int after = tree.after(leaf);
        if (after < 0) {
            return false;
        }
        leaf = after;
        at = start(leaf);
        return true;
    }

    /** Returns whether a unit precedes another one. */
    boolean isBefore(int unit, int other) {
        if (unit >= PLACEHOLDER && other >= PLACEHOLDER) {
            return unit < other;
        }
        int leafHere = leaf;
        int atHere = at;
        int offsetHere = offset;
        toId(unit);
        int unitLeaf = leaf;
        int unitAt = at;
        toId(other);
        boolean before = unitLeaf != leaf ? tree.isBefore(unitLeaf, leaf) : unitAt != at ? unitAt < at : unit < other;
        leaf = leafHere;
        at = atHere;
        offset = offsetHere;
        return before;
    }

    /** Compares two values of {@link #at} by the order of their spans. The tree must not have changed since. */
    int compare(int span, int other) {
        int ownLeaf = span / start(1);
        int otherLeaf = other / start(1);
        return ownLeaf == otherLeaf ? span - other : tree.isBefore(ownLeaf, otherLeaf) ? -1 : 1;
    }

    /** Inserts units with consecutive ids at the cursor. */
    void insert(int unit, int units, int unitLeft, int unitRight) {
        if (offset == spans[at + LENGTH] && spans[at + ID] + spans[at + LENGTH] == unit
                && spans[at + RIGHT] == unitRight && spans[at + STATE] == INSERTED) {
            spans[at + LENGTH] += units;
        } else {
            boolean inside = offset > 0 && offset < spans[at + LENGTH];
            makeRoom(inside ? 2 : 1);
            if (inside) {
                split(offset);
            }
            if (offset > 0) {
                at += SPAN;
                offset = 0;
            }
            duplicate();
            spans[at + ID] = unit;
            spans[at + LENGTH] = units;
            spans[at + LEFT] = unitLeft;
            spans[at + RIGHT] = unitRight;
            spans[at + STATE] = INSERTED;
        }
        tree.add(leaf, PREPARED, units);
        tree.add(leaf, EFFECT, units);
        reserve(unit + units);
        Arrays.fill(where, unit - origin, unit + units - origin, leaf);
    }

    /** Splits spans so that {@code units} units from the cursor on are one span, and moves the cursor to its start. */
    void isolate(int units) {
        // A long rest would move with each split of its leaf, which records the new leaf of each of its units.
        while (spans[at + ID] < PLACEHOLDER && spans[at + LENGTH] - offset - units > MAX_REST) {
            makeRoom(1);
            split(spans[at + LENGTH] - MAX_REST);
        }
        int pieces = (offset > 0 ? 1 : 0) + (offset + units < spans[at + LENGTH] ? 1 : 0);
        if (pieces == 0) {
            return;
        }
        makeRoom(pieces);
        if (offset > 0) {
            split(offset);
            at += SPAN;
            offset = 0;
        }
        if (units < spans[at + LENGTH]) {
            split(units);
        }
    }

    /** Sets the state of the span at the cursor. */
    void setState(int next) {
        int old = spans[at + STATE];
        int units = spans[at + LENGTH];
        int prepared = (next >> 1 == 1 ? units : 0) - (old >> 1 == 1 ? units : 0);
        int inEffect = ((next & EVER_DELETED) == 0 ? units : 0) - ((old & EVER_DELETED) == 0 ? units : 0);
        spans[at + STATE] = next;
        if (prepared != 0) {
            tree.add(leaf, PREPARED, prepared);
        }
        if (inEffect != 0) {
            tree.add(leaf, EFFECT, inEffect);
        }
    }

    /** Records which unit an event deleted. */
    void setTarget(int event, int unit) {
        where[event - origin] = unit;
    }

    int target(int event) {
        return where[event - origin];
    }

    /** Reserves space to record events before {@code end}. */
    void reserve(int end) {
        reserved = Math.max(reserved, end - origin);
        if (end - origin > where.length) {
            where = IntList.resized(where, Math.max(end - origin, where.length + (where.length >> 1)));
        }
    }

    /** Shrinks arrays that are much larger than needed. */
    void trim() {
        int need = Math.max(16, 2 * leaves);
        if (count.length > MAX_EXCESS * need) {
            count = Arrays.copyOf(count, need);
            spans = IntList.resized(spans, start(need));
        }
        if (where.length > MAX_EXCESS * Math.max(64, reserved)) {
            where = IntList.resized(where, Math.max(64, reserved));
        }
    }

    /* Splits the span at the cursor after some units. The leaf must have room. */
    private void split(int units) {
        int next = at + SPAN;
        duplicate();
        spans[next + ID] += units;
        spans[next + LENGTH] -= units;
        spans[next + LEFT] = spans[at + ID] + units - 1;
        spans[at + LENGTH] = units;
    }

    /* Moves the span at the cursor and those after it, so that it is there twice. The leaf must have room. */
    private void duplicate() {
        int moving = end(leaf) - at;
        System.arraycopy(spans, at, spans, at + SPAN, moving);
        count[leaf]++;
    }

    /* Splits the leaf if it has no room for more spans. The cursor stays at its span. */
    private void makeRoom(int added) {
        if (count[leaf] + added <= capacity) {
            return;
        }
        if (leaves == count.length) {
            int more = 2 * leaves;
            count = Arrays.copyOf(count, more);
            spans = IntList.resized(spans, start(more));
        }
        int fresh = leaves++;
        int half = count[leaf] >> 1;
        int moving = count[leaf] - half;
        int from = start(leaf) + half * SPAN;
        int to = start(fresh);
        System.arraycopy(spans, from, spans, to, moving * SPAN);
        count[leaf] = half;
        count[fresh] = moving;
        Arrays.fill(moved, 0);
        for (int i = to; i < end(fresh); i += SPAN) {
            measure(i, moved);
            if (spans[i + ID] < PLACEHOLDER) {
                Arrays.fill(where, spans[i + ID] - origin, spans[i + ID] + spans[i + LENGTH] - origin, fresh);
            }
        }
        tree.split(leaf, fresh, moved);
        if (at >= from) {
            at = at - from + to;
            leaf = fresh;
        }
    }

    private void measure(int slot, int[] sums) {
        for (int measure = PREPARED; measure <= BEFORE; measure++) {
            if (counts(slot, measure)) {
                sums[measure] += spans[slot + LENGTH];
            }
        }
    }

    /** Checks internal consistency. For tests. */
    void check() {
        int[][] widths = new int[3][leaves];
        int under = PLACEHOLDER;
        for (int each = tree.first(); each >= 0; each = tree.after(each)) {
            if (count[each] < 1 || count[each] > capacity) {
                throw new IllegalStateException("leaf " + each + " holds " + count[each]);
            }
            int[] sums = new int[3];
            for (int i = start(each); i < end(each); i += SPAN) {
                measure(i, sums);
                if (spans[i + LENGTH] < 1) {
                    throw new IllegalStateException("a span of length " + spans[i + LENGTH]);
                }
                if (spans[i + ID] >= PLACEHOLDER) {
                    if (spans[i + ID] != under) {
                        throw new IllegalStateException("expected " + under + ", found " + spans[i + ID]);
                    }
                    under += spans[i + LENGTH];
                } else {
                    for (int unit = spans[i + ID]; unit < spans[i + ID] + spans[i + LENGTH]; unit++) {
                        if (where[unit - origin] != each) {
                            throw new IllegalStateException("unit " + unit + " is not in leaf " + each);
                        }
                    }
                }
            }
            for (int m = 0; m < 3; m++) {
                widths[m][each] = sums[m];
            }
        }
        if (under != PLACEHOLDER + PLACEHOLDER_LENGTH) {
            throw new IllegalStateException("the placeholder ends at " + under);
        }
        tree.check(widths);
    }
}
