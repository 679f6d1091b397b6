package dev.thalweg.eventgraph;

import java.util.Arrays;

/**
 * The inner nodes of a B+ tree whose leaves belong to the caller. Stores the order of the leaves and the width of each
 * in one or more measures. Finds a leaf by the total width before it in O(log n). Leaves and nodes are indexes into
 * arrays.
 */
final class LeafTree {
    private final int fan;
    /* By measure. The children of node n are at n * fan and following. */
    private final int[][] widths;
    private int[] child;
    private int[] count;
    private int[] level;
    private int[] parent;
    /* The index of a node in `child`. */
    private int[] nodeSlot = new int[16];
    private int nodes;
    /* Unused nodes, linked through `parent`; -1 ends the list. */
    private int free;
    private int root;
    private int[] leafParent = new int[16];
    private int[] leafSlot = new int[16];
    private int[] after = new int[16];
    private int[] before = new int[16];
    private final int[] totals;
    /* By measure: the leaf of the last query or -1, and the width before it. The next query is often for the same leaf. */
    private final int[] recent;
    private final int[] recentStart;

    /** Set by {@link #find}: the offset of the position in the leaf. */
    int rest;
    /** Set by {@link #find}: the total width of the preceding leaves in the other measure. */
    int skipped;

    LeafTree(int measures, int fan) {
        this.fan = fan;
        widths = new int[measures][16 * fan];
        totals = new int[measures];
        recent = new int[measures];
        recentStart = new int[measures];
        child = new int[16 * fan];
        count = new int[16];
        level = new int[16];
        parent = new int[16];
    }

    /** Resets the tree to leaf 0 with width 0. */
    void reset() {
        nodes = 1;
        free = -1;
        root = 0;
        count[0] = 1;
        level[0] = 1;
        parent[0] = -1;
        child[0] = 0;
        for (int m = 0; m < widths.length; m++) {
            widths[m][0] = 0;
            totals[m] = 0;
            recent[m] = -1;
        }
        adopt(0, 0);
        after[0] = -1;
        before[0] = -1;
    }

    int total(int measure) {
        return totals[measure];
    }

    /** Returns the next leaf, or -1. */
    int after(int leaf) {
        return after[leaf];
    }

    /** Returns the previous leaf, or -1. */
    int before(int leaf) {
        return before[leaf];
    }

    int first() {
        int node = root;
        while (level[node] > 1) {
            node = child[node * fan];
        }
        return child[node * fan];
    }

    /**
     * Finds the leaf that contains a position and sets {@link #rest} and {@link #skipped}.
     *
     * @param position less than the total width
     * @param other the measure for {@code skipped}
     */
    int find(int measure, int position, int other) {
        int[] own = widths[measure];
        int leaf = recent[measure];
        rest = position - recentStart[measure];
        if (leaf >= 0 && rest >= 0 && rest < own[leafSlot[leaf]]) {
            skipped = widthBefore(leaf, other);
            return leaf;
        }
        int[] others = widths[other];
        int left = position;
        int sum = 0;
        int node = root;
        while (true) {
            int at = node * fan;
            while (left >= own[at]) {
                left -= own[at];
                sum += others[at];
                at++;
            }
            if (level[node] == 1) {
                rest = left;
                skipped = sum;
                remember(child[at], measure, position - left);
                remember(child[at], other, sum);
                return child[at];
            }
            node = child[at];
        }
    }

    private void remember(int leaf, int measure, int start) {
        recent[measure] = leaf;
        recentStart[measure] = start;
    }

    /** Changes the width of a leaf. */
    void add(int leaf, int measure, int delta) {
        int[] own = widths[measure];
        int at = leafSlot[leaf];
        for (int node = leafParent[leaf]; node >= 0; node = parent[node]) {
            own[at] += delta;
            at = nodeSlot[node];
        }
        totals[measure] += delta;
        if (recent[measure] != leaf) {
            recent[measure] = -1;
        }
    }

    /** Inserts a leaf after another and moves a part of its width to the new one. */
    void split(int leaf, int fresh, int[] moved) {
        if (fresh >= leafParent.length) {
            int more = 2 * fresh;
            leafParent = Arrays.copyOf(leafParent, more);
            leafSlot = Arrays.copyOf(leafSlot, more);
            after = Arrays.copyOf(after, more);
            before = Arrays.copyOf(before, more);
        }
        after[fresh] = after[leaf];
        before[fresh] = leaf;
        if (after[leaf] >= 0) {
            before[after[leaf]] = fresh;
        }
        after[leaf] = fresh;
        insert(leafParent[leaf], leaf, fresh, moved);
    }

    /* Inserts the child `fresh` after `key`. The total width of the node does not change. */
    private void insert(int at, int key, int fresh, int[] moved) {
        int node = at;
        if (count[node] == fan) {
            splitNode(node);
            node = level[node] == 1 ? leafParent[key] : parent[key];
        }
        int slot = slot(node, key);
        int tail = node * fan + count[node] - slot - 1;
        System.arraycopy(child, slot + 1, child, slot + 2, tail);
        child[slot + 1] = fresh;
        for (int m = 0; m < widths.length; m++) {
            int[] own = widths[m];
            System.arraycopy(own, slot + 1, own, slot + 2, tail);
            own[slot] -= moved[m];
            own[slot + 1] = moved[m];
        }
        count[node]++;
        adopt(node, slot + 1);
    }

    private int slot(int node, int key) {
        return level[node] == 1 ? leafSlot[key] : nodeSlot[key];
    }

    /* Records where the children of a node are, from an index in `child` on. */
    private void adopt(int node, int from) {
        int[] parents = level[node] == 1 ? leafParent : parent;
        int[] slots = level[node] == 1 ? leafSlot : nodeSlot;
        for (int at = from; at < node * fan + count[node]; at++) {
            parents[child[at]] = node;
            slots[child[at]] = at;
        }
    }

    private void splitNode(int node) {
        if (parent[node] < 0) {
            int top = newNode(level[node] + 1);
            child[top * fan] = node;
            count[top] = 1;
            for (int m = 0; m < widths.length; m++) {
                widths[m][top * fan] = totals[m];
            }
            parent[top] = -1;
            adopt(top, top * fan);
            root = top;
        }
        int right = newNode(level[node]);
        int half = count[node] >> 1;
        int moving = count[node] - half;
        int[] moved = new int[widths.length];
        System.arraycopy(child, node * fan + half, child, right * fan, moving);
        for (int m = 0; m < widths.length; m++) {
            int[] own = widths[m];
            System.arraycopy(own, node * fan + half, own, right * fan, moving);
            for (int i = 0; i < moving; i++) {
                moved[m] += own[right * fan + i];
            }
        }
        count[node] = half;
        count[right] = moving;
        adopt(right, right * fan);
        insert(parent[node], node, right, moved);
    }

    private int newNode(int atLevel) {
        if (free >= 0) {
            int node = free;
            free = parent[node];
            level[node] = atLevel;
            return node;
        }
        if (nodes == count.length) {
            int more = 2 * nodes;
            count = Arrays.copyOf(count, more);
            level = Arrays.copyOf(level, more);
            parent = Arrays.copyOf(parent, more);
            nodeSlot = Arrays.copyOf(nodeSlot, more);
            child = Arrays.copyOf(child, more * fan);
            for (int m = 0; m < widths.length; m++) {
                widths[m] = Arrays.copyOf(widths[m], more * fan);
            }
        }
        level[nodes] = atLevel;
        return nodes++;
    }

    /** Removes a leaf of width 0 that is not the only one. */
    void remove(int leaf) {
        if (before[leaf] >= 0) {
            after[before[leaf]] = after[leaf];
        }
        if (after[leaf] >= 0) {
            before[after[leaf]] = before[leaf];
        }
        int key = leaf;
        int node = leafParent[leaf];
        while (count[node] == 1) {
            key = node;
            node = parent[node];
            release(key);
        }
        int slot = slot(node, key);
        int tail = node * fan + count[node] - slot - 1;
        System.arraycopy(child, slot + 1, child, slot, tail);
        for (int[] own : widths) {
            System.arraycopy(own, slot + 1, own, slot, tail);
        }
        count[node]--;
        adopt(node, slot);
        Arrays.fill(recent, -1);
        while (level[root] > 1 && count[root] == 1) {
            int old = root;
            root = child[root * fan];
            parent[root] = -1;
            release(old);
        }
    }

    private void release(int node) {
        parent[node] = free;
        free = node;
    }

    /** Returns the total width of the leaves before a leaf. */
    int widthBefore(int leaf, int measure) {
        if (recent[measure] != leaf) {
            int[] own = widths[measure];
            int sum = 0;
            int end = leafSlot[leaf];
            for (int node = leafParent[leaf]; node >= 0; node = parent[node]) {
                for (int at = node * fan; at < end; at++) {
                    sum += own[at];
                }
                end = nodeSlot[node];
            }
            remember(leaf, measure, sum);
        }
        return recentStart[measure];
    }

    /** Returns whether a leaf precedes another. */
    boolean isBefore(int leaf, int other) {
        int a = leaf;
        int b = other;
        int aboveA = leafParent[a];
        int aboveB = leafParent[b];
        while (aboveA != aboveB) {
            a = aboveA;
            b = aboveB;
            aboveA = parent[a];
            aboveB = parent[b];
        }
        return slot(aboveA, a) < slot(aboveA, b);
    }

    /**
     * Checks all sums and links. For tests.
     *
     * @throws IllegalStateException if one is wrong
     */
    void check(int[][] leafWidths) {
        int[] sums = new int[widths.length];
        int leaf = first();
        int previous = -1;
        leaf = check(root, sums, leafWidths, leaf);
        if (leaf != -1) {
            throw new IllegalStateException("leaf " + leaf + " is linked but not in the tree");
        }
        for (int m = 0; m < sums.length; m++) {
            if (sums[m] != totals[m]) {
                throw new IllegalStateException("total " + m + " is " + totals[m] + ", not " + sums[m]);
            }
        }
        for (int each = first(); each >= 0; each = after[each]) {
            if (before[each] != previous) {
                throw new IllegalStateException("leaf " + each + " does not lead back");
            }
            previous = each;
        }
    }

    private int check(int node, int[] sums, int[][] leafWidths, int expected) {
        int leaf = expected;
        for (int at = node * fan; at < node * fan + count[node]; at++) {
            int[] own = new int[widths.length];
            if (level[node] == 1) {
                if (child[at] != leaf || leafParent[leaf] != node || leafSlot[leaf] != at) {
                    throw new IllegalStateException("expected leaf " + leaf + ", found " + child[at]);
                }
                for (int m = 0; m < own.length; m++) {
                    own[m] = leafWidths[m][leaf];
                }
                leaf = after[leaf];
            } else {
                if (parent[child[at]] != node || nodeSlot[child[at]] != at || level[child[at]] != level[node] - 1) {
                    throw new IllegalStateException("node " + child[at] + " is not where it should be");
                }
                leaf = check(child[at], own, leafWidths, leaf);
            }
            for (int m = 0; m < own.length; m++) {
                if (own[m] != widths[m][at]) {
                    throw new IllegalStateException(
                            "width " + m + " of child " + child[at] + " is " + widths[m][at] + ", not " + own[m]);
                }
                sums[m] += own[m];
            }
        }
        return leaf;
    }
}
