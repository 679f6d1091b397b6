package dev.thalweg.eventgraph;

import java.util.Arrays;

/** A mutable text with edits in O(log n), measured in UTF-16 units. Does not check surrogate pairs. */
final class Rope {
    private static final int MEASURE = 0;
    private static final char[] NO_CHARS = {};

    /*
     * Leaves are gap buffers, so typing in one place moves no text. The leaf of the last edit is cached with its
     * position, and its change in length is added to the tree only when an edit goes elsewhere (`unsettled`).
     */
    private final int capacity;
    private final LeafTree tree;
    private char[][] chars = new char[16][];
    private int[] gap = new int[16];
    private int[] gapEnd = new int[16];
    private int leaves;
    /* The first unused leaf; gap[] has the next one. -1 for none. */
    private int free = -1;
    private int length;

    private int leaf;
    private int leafStart;
    private int unsettled;

    /* The text as it was loaded, until it is edited: many texts are only read. */
    private String loaded = "";

    Rope() {
        this(1024, 32);
    }

    Rope(int capacity, int fan) {
        this.capacity = capacity;
        tree = new LeafTree(1, fan);
        clear();
    }

    void clear() {
        tree.reset();
        leaves = 1;
        free = -1;
        chars[0] = new char[capacity];
        gap[0] = 0;
        gapEnd[0] = capacity;
        leaf = 0;
        leafStart = 0;
        unsettled = 0;
        length = 0;
    }

    int length() {
        return length;
    }

    /** Sets the content of an empty rope. */
    void load(String text) {
        if (length > 0) {
            throw new IllegalStateException("the text is not empty");
        }
        loaded = text;
        length = text.length();
    }

    /* Builds the tree from the loaded text. */
    private void buildTree() {
        char[] text = loaded.toCharArray();
        loaded = "";
        length = 0;
        insert(0, text, 0, text.length);
    }

    private int leafLength(int which) {
        return capacity - gapEnd[which] + gap[which];
    }

    private void settle() {
        if (unsettled != 0) {
            tree.add(leaf, MEASURE, unsettled);
            unsettled = 0;
        }
    }

    /* Makes the leaf that contains a unit the current one. */
    private void seek(int position) {
        settle();
        leaf = tree.find(MEASURE, position, MEASURE);
        leafStart = position - tree.rest;
    }

    private void seekForInsert(int position) {
        if (position < leafStart || position > leafStart + leafLength(leaf)) {
            seek(position == 0 ? 0 : position - 1);
        }
    }

    private void moveGap(int offset) {
        char[] own = chars[leaf];
        int from = gap[leaf];
        int to = gapEnd[leaf];
        if (offset < from) {
            Chars.copy(own, offset, own, to - (from - offset), from - offset);
            gapEnd[leaf] = to - (from - offset);
            gap[leaf] = offset;
        } else if (offset > from) {
            Chars.copy(own, to, own, from, offset - from);
            gapEnd[leaf] = to + (offset - from);
            gap[leaf] = offset;
        }
    }

    void insert(int position, char[] source, int from, int count) {
        if (count == 0) {
            return;
        }
        if (!loaded.isEmpty()) {
            buildTree();
        }
        seekForInsert(position);
        if (count > gapEnd[leaf] - gap[leaf]) {
            if (count <= capacity / 2) {
                splitForRoom(position);
            } else {
                insertLong(position, source, from, count);
                return;
            }
        }
        put(position, source, from, count);
    }

    private void put(int position, char[] source, int from, int count) {
        moveGap(position - leafStart);
        Chars.copy(source, from, chars[leaf], gap[leaf], count);
        gap[leaf] += count;
        unsettled += count;
        length += count;
    }

    /* Splits the leaf in half and selects the half that contains the position. */
    private void splitForRoom(int position) {
        int half = leafLength(leaf) / 2;
        int fresh = cut(half);
        if (position - leafStart > half) {
            leafStart += half;
            leaf = fresh;
        }
    }

    /* Moves the text after the position to a new leaf, and inserts the new text in leaves before it. */
    private void insertLong(int position, char[] source, int from, int count) {
        if (position - leafStart < leafLength(leaf)) {
            cut(position - leafStart);
        }
        settle();
        // Leaves space for later edits.
        int size = capacity - capacity / 4;
        for (int done = 0; done < count; done += size) {
            int fresh = newLeaf();
            tree.split(leaf, fresh, new int[] {0});
            leafStart = position + done;
            leaf = fresh;
            put(leafStart, source, from + done, Math.min(size, count - done));
            settle();
        }
    }

    /* Moves the text after an offset of the current leaf to a new leaf. */
    private int cut(int offset) {
        settle();
        moveGap(offset);
        int fresh = newLeaf();
        int moved = capacity - gapEnd[leaf];
        Chars.copy(chars[leaf], gapEnd[leaf], chars[fresh], 0, moved);
        gap[fresh] = moved;
        gapEnd[leaf] = capacity;
        tree.split(leaf, fresh, new int[] {moved});
        return fresh;
    }

    private int newLeaf() {
        int fresh;
        if (free >= 0) {
            fresh = free;
            free = gap[fresh];
        } else {
            if (leaves == chars.length) {
                chars = Arrays.copyOf(chars, 2 * leaves);
                gap = Arrays.copyOf(gap, 2 * leaves);
                gapEnd = Arrays.copyOf(gapEnd, 2 * leaves);
            }
            fresh = leaves++;
        }
        chars[fresh] = new char[capacity];
        gap[fresh] = 0;
        gapEnd[fresh] = capacity;
        return fresh;
    }

    void delete(int position, int count) {
        if (!loaded.isEmpty()) {
            buildTree();
        }
        int left = count;
        while (left > 0) {
            if (position < leafStart || position >= leafStart + leafLength(leaf)) {
                seek(position);
            }
            int offset = position - leafStart;
            int take = Math.min(left, leafLength(leaf) - offset);
            if (offset + take == gap[leaf]) {
                gap[leaf] = offset;
            } else {
                moveGap(offset);
                gapEnd[leaf] += take;
            }
            unsettled -= take;
            length -= take;
            left -= take;
            if (leafLength(leaf) == 0) {
                dropLeaf();
            }
        }
    }

    private void dropLeaf() {
        settle();
        int empty = leaf;
        int before = tree.before(empty);
        int after = tree.after(empty);
        if (before < 0 && after < 0) {
            return;
        }
        tree.remove(empty);
        chars[empty] = NO_CHARS;
        gap[empty] = free;
        gapEnd[empty] = 0;
        free = empty;
        if (before >= 0) {
            leaf = before;
            leafStart -= leafLength(before);
        } else {
            leaf = after;
        }
    }

    char charAt(int position) {
        if (!loaded.isEmpty()) {
            return loaded.charAt(position);
        }
        if (position < leafStart || position >= leafStart + leafLength(leaf)) {
            seek(position);
        }
        int offset = position - leafStart;
        return chars[leaf][offset < gap[leaf] ? offset : offset + gapEnd[leaf] - gap[leaf]];
    }

    /** Returns the text from {@code from} to before {@code to}. */
    String text(int from, int to) {
        if (from == to) {
            return "";
        }
        if (!loaded.isEmpty()) {
            return loaded.substring(from, to);
        }
        seek(from);
        char[] out = new char[to - from];
        int at = 0;
        int offset = from - leafStart;
        for (int each = leaf; at < out.length; each = tree.after(each)) {
            int take = Math.min(out.length - at, leafLength(each) - offset);
            int first = Math.max(0, Math.min(take, gap[each] - offset));
            System.arraycopy(chars[each], offset, out, at, first);
            System.arraycopy(chars[each], offset + first + gapEnd[each] - gap[each], out, at + first, take - first);
            at += take;
            offset = 0;
        }
        return new String(out);
    }

    /** Checks internal consistency. For tests. */
    void check() {
        if (!loaded.isEmpty()) {
            buildTree();
        }
        settle();
        int[] widths = new int[leaves];
        for (int i = 0; i < leaves; i++) {
            widths[i] = leafLength(i);
        }
        tree.check(new int[][] {widths});
        if (tree.total(MEASURE) != length) {
            throw new IllegalStateException("length is " + length + ", leaves hold " + tree.total(MEASURE));
        }
    }
}
