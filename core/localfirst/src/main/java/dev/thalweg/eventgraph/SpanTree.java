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

    private final int capacity;
    private final LeafTree tree;
    private int[] id;
    private int[] length;
    private int[] left;
    private int[] right;
    private int[] state;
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

    /* The cursor: a leaf, the index of a span in the arrays, and an offset in the span. */
    int leaf;
    int at;
    int offset;
    /** The number of units present in the effect version before the cursor. */
    int effect;

    SpanTree(int capacity, int fan) {
        this.capacity = capacity;
        tree = new LeafTree(3, fan);
        id = new int[16 * capacity];
        length = new int[16 * capacity];
        left = new int[16 * capacity];
        right = new int[16 * capacity];
        state = new int[16 * capacity];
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
        id[0] = PLACEHOLDER;
        length[0] = PLACEHOLDER_LENGTH;
        left[0] = -1;
        right[0] = -1;
        state[0] = INSERTED;
        tree.addBoth(0, PLACEHOLDER_LENGTH, PLACEHOLDER_LENGTH);
        tree.add(0, BEFORE, PLACEHOLDER_LENGTH);
    }

    /** Returns the number of units present in the prepared or the effect version, minus {@link #PLACEHOLDER_LENGTH}. */
    int surplus(int measure) {
        return tree.total(measure) - PLACEHOLDER_LENGTH;
    }

    int id() {
        return id[at];
    }

    int length() {
        return length[at];
    }

    /** Returns the left origin of the span's first unit, or -1. */
    int left() {
        return left[at];
    }

    /** Returns the right origin of all units of the span. */
    int right() {
        return right[at];
    }

    int state() {
        return state[at];
    }

    boolean isPrepared() {
        return state[at] >> 1 == 1;
    }

    boolean isInEffect() {
        return (state[at] & EVER_DELETED) == 0;
    }

    /** Moves the cursor to the start. */
    void toStart() {
        leaf = tree.first();
        at = leaf * capacity;
        offset = 0;
        effect = 0;
    }

    /** Moves the cursor to a unit by its position in the prepared version. */
    void toPosition(int position) {
        leaf = tree.find(PREPARED, position, EFFECT);
        int rest = tree.rest;
        int sum = tree.skipped;
        int i = leaf * capacity;
        while (true) {
            int s = state[i];
            if (s >> 1 == 1) {
                if (rest < length[i]) {
                    break;
                }
                rest -= length[i];
            }
            if ((s & EVER_DELETED) == 0) {
                sum += length[i];
            }
            i++;
        }
        at = i;
        offset = rest;
        effect = (state[i] & EVER_DELETED) == 0 ? sum + rest : sum;
    }

    /** Moves the cursor to a unit by its id. Does not set {@link #effect}. */
    void toId(int unit) {
        leaf = unit >= PLACEHOLDER ? tree.find(BEFORE, unit - PLACEHOLDER, BEFORE) : where[unit - origin];
        int i = leaf * capacity;
        while (unit < id[i] || unit >= id[i] + length[i]) {
            i++;
        }
        at = i;
        offset = unit - id[i];
    }

    /** Moves the cursor to a unit by its position in a measure. Does not set {@link #effect}. */
    void toUnit(int measure, int position) {
        leaf = tree.find(measure, position, measure);
        int rest = tree.rest;
        int i = leaf * capacity;
        while (!counts(i, measure) || rest >= length[i]) {
            rest -= counts(i, measure) ? length[i] : 0;
            i++;
        }
        at = i;
        offset = rest;
    }

    /** Returns the width before the cursor in a measure. */
    int widthBefore(int measure) {
        int sum = tree.widthBefore(leaf, measure);
        for (int i = leaf * capacity; i < at; i++) {
            sum += counts(i, measure) ? length[i] : 0;
        }
        return counts(at, measure) ? sum + offset : sum;
    }

    /** Returns whether the span at the cursor counts in a measure. */
    boolean counts(int measure) {
        return counts(at, measure);
    }

    private boolean counts(int slot, int measure) {
        return switch (measure) {
            case PREPARED -> state[slot] >> 1 == 1;
            case EFFECT -> (state[slot] & EVER_DELETED) == 0;
            default -> id[slot] >= PLACEHOLDER;
        };
    }

    /**
     * Moves the cursor to the next span.
     *
     * @return false if there is none
     */
    boolean next() {
        offset = 0;
        if (at + 1 < leaf * capacity + count[leaf]) {
            at++;
            return true;
        }
        int after = tree.after(leaf);
        if (after < 0) {
            return false;
        }
        leaf = after;
        at = leaf * capacity;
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

    /** Inserts units with consecutive ids at the cursor. */
    void insert(int unit, int units, int unitLeft, int unitRight) {
        if (offset == length[at] && id[at] + length[at] == unit && right[at] == unitRight && state[at] == INSERTED) {
            length[at] += units;
        } else {
            boolean inside = offset > 0 && offset < length[at];
            makeRoom(inside ? 2 : 1);
            if (inside) {
                split(offset);
            }
            if (offset > 0) {
                at++;
                offset = 0;
            }
            open(at);
            id[at] = unit;
            length[at] = units;
            left[at] = unitLeft;
            right[at] = unitRight;
            state[at] = INSERTED;
        }
        tree.addBoth(leaf, units, units);
        reserve(unit + units);
        Arrays.fill(where, unit - origin, unit + units - origin, leaf);
    }

    /** Splits spans so that {@code units} units from the cursor on are one span, and moves the cursor to its start. */
    void isolate(int units) {
        // A long rest would move with each split of its leaf, which records the new leaf of each of its units.
        while (id[at] < PLACEHOLDER && length[at] - offset - units > MAX_REST) {
            makeRoom(1);
            split(length[at] - MAX_REST);
        }
        int pieces = (offset > 0 ? 1 : 0) + (offset + units < length[at] ? 1 : 0);
        if (pieces == 0) {
            return;
        }
        makeRoom(pieces);
        if (offset > 0) {
            split(offset);
            at++;
            offset = 0;
        }
        if (units < length[at]) {
            split(units);
        }
    }

    /** Sets the state of the span at the cursor. */
    void setState(int next) {
        int old = state[at];
        int units = length[at];
        int prepared = (next >> 1 == 1 ? units : 0) - (old >> 1 == 1 ? units : 0);
        int inEffect = ((next & EVER_DELETED) == 0 ? units : 0) - ((old & EVER_DELETED) == 0 ? units : 0);
        state[at] = next;
        if (prepared != 0 || inEffect != 0) {
            tree.addBoth(leaf, prepared, inEffect);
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
            where = Arrays.copyOf(where, Math.max(end - origin, where.length + (where.length >> 1)));
        }
    }

    /** Shrinks arrays that are much larger than needed. */
    void trim() {
        int need = Math.max(16, 2 * leaves);
        if (count.length > MAX_EXCESS * need) {
            count = Arrays.copyOf(count, need);
            id = Arrays.copyOf(id, need * capacity);
            length = Arrays.copyOf(length, need * capacity);
            left = Arrays.copyOf(left, need * capacity);
            right = Arrays.copyOf(right, need * capacity);
            state = Arrays.copyOf(state, need * capacity);
        }
        if (where.length > MAX_EXCESS * Math.max(64, reserved)) {
            where = Arrays.copyOf(where, Math.max(64, reserved));
        }
    }

    /* Splits the span at the cursor after some units. The leaf must have room. */
    private void split(int units) {
        int first = at;
        at++;
        open(at);
        at = first;
        id[at + 1] = id[at] + units;
        length[at + 1] = length[at] - units;
        left[at + 1] = id[at] + units - 1;
        right[at + 1] = right[at];
        state[at + 1] = state[at];
        length[at] = units;
    }

    private void open(int slot) {
        int tail = leaf * capacity + count[leaf] - slot;
        System.arraycopy(id, slot, id, slot + 1, tail);
        System.arraycopy(length, slot, length, slot + 1, tail);
        System.arraycopy(left, slot, left, slot + 1, tail);
        System.arraycopy(right, slot, right, slot + 1, tail);
        System.arraycopy(state, slot, state, slot + 1, tail);
        count[leaf]++;
    }

    /* Splits the leaf if it has no room for more spans. The cursor stays at its span. */
    private void makeRoom(int spans) {
        if (count[leaf] + spans <= capacity) {
            return;
        }
        if (leaves == count.length) {
            int more = 2 * leaves;
            count = Arrays.copyOf(count, more);
            id = Arrays.copyOf(id, more * capacity);
            length = Arrays.copyOf(length, more * capacity);
            left = Arrays.copyOf(left, more * capacity);
            right = Arrays.copyOf(right, more * capacity);
            state = Arrays.copyOf(state, more * capacity);
        }
        int fresh = leaves++;
        int half = count[leaf] >> 1;
        int moving = count[leaf] - half;
        int from = leaf * capacity + half;
        int to = fresh * capacity;
        System.arraycopy(id, from, id, to, moving);
        System.arraycopy(length, from, length, to, moving);
        System.arraycopy(left, from, left, to, moving);
        System.arraycopy(right, from, right, to, moving);
        System.arraycopy(state, from, state, to, moving);
        count[leaf] = half;
        count[fresh] = moving;
        Arrays.fill(moved, 0);
        for (int i = to; i < to + moving; i++) {
            measure(i, moved);
            if (id[i] < PLACEHOLDER) {
                Arrays.fill(where, id[i] - origin, id[i] + length[i] - origin, fresh);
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
                sums[measure] += length[slot];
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
            for (int i = each * capacity; i < each * capacity + count[each]; i++) {
                measure(i, sums);
                if (length[i] < 1) {
                    throw new IllegalStateException("a span of length " + length[i]);
                }
                if (id[i] >= PLACEHOLDER) {
                    if (id[i] != under) {
                        throw new IllegalStateException("expected " + under + ", found " + id[i]);
                    }
                    under += length[i];
                } else {
                    for (int unit = id[i]; unit < id[i] + length[i]; unit++) {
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
