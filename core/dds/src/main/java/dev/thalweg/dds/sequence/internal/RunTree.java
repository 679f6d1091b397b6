package dev.thalweg.dds.sequence.internal;

import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A B+ tree of the runs of a sequence. It converts between positions and runs in logarithmic time, in any view. */
/*
 * The leaves have the runs in their order, including tombstones and pending insertions. The invariant, which `check`
 * tests, is that each node has the sums of its items by the three measures of Item. A position is found by descending
 * along these sums, and the position of a run by climbing.
 *
 * The text was "abcde". Bob's removal of "bc" has the sequence number 7, and Ada's "x" at the end is pending. Her tree
 * has these runs:
 *
 *     run        a  bc  de  x  sum
 *     shown      1   0   2  1    4
 *     live       1   0   2  0    3
 *     sequenced  1   2   2  0    5
 *
 * For Ada, the position 3 is "x". In the operation of a third client with the reference sequence number 6, it is "d",
 * because that view has "bc" and lacks "x". No sum fits such a view. But a subtree without an insertion or removal
 * after 6 has its `live` units there, so only the other subtrees are measured, and Node caches their lengths.
 */
final class RunTree {
    private final int capacity;
    Node root;
    /** The offset in its run of the unit that was found last. */
    int foundOffset;
    /** The tombstones that a copy can name after they have left the window; see {@link Copies}. */
    final TreeMap<Long, Run> named = new TreeMap<>();
    /** Counts the splits that have also split other runs. */
    int chainSplits;

    RunTree(int capacity) {
        this.capacity = capacity;
        root = new Node(true, capacity);
    }

    /**
     * Returns the run with a unit of a view, or null if there is none, and sets {@link #foundOffset}.
     *
     * @param view null for what this client shows
     */
    @Nullable
    Run find(int position, @Nullable View view) {
        Node node = root;
        int length = view == null ? node.shown : node.lengthIn(view);
        if (position < 0 || position >= length) {
            return null;
        }
        int offset = position;
        while (true) {
            // In a long sequence, most of the time goes into loading items from memory, so start at the nearer end.
            boolean forward = offset <= length >> 1;
            int step = forward ? 1 : -1;
            int rest = forward ? offset : length - 1 - offset;
            Item[] items = node.items;
            Item item;
            for (int i = forward ? 0 : node.count - 1;; i += step) {
                item = items[i];
                length = view == null ? item.shown : item.lengthIn(view);
                if (rest < length) {
                    break;
                }
                rest -= length;
            }
            offset = forward ? rest : length - 1 - rest;
            if (node.leaf) {
                foundOffset = offset;
                return (Run) item;
            }
            node = (Node) item;
        }
    }

    /** Returns the number of shown units before a run. */
    static int shownBefore(Run run) {
        int units = 0;
        Item item = run;
        for (Node node = run.parent; node != null; node = node.parent) {
            Item[] items = node.items;
            if (item.index <= node.count >> 1) {
                for (int i = item.index - 1; i >= 0; i--) {
                    units += items[i].shown;
                }
            } else {
                units += node.shown;
                for (int i = item.index; i < node.count; i++) {
                    units -= items[i].shown;
                }
            }
            item = node;
        }
        return units;
    }

    /** Returns the number of units of a view before a run. */
    static int before(Run run, View view) {
        int units = 0;
        Item item = run;
        for (Node node = run.parent; node != null; node = node.parent) {
            for (int i = item.index - 1; i >= 0; i--) {
                units += node.items[i].lengthIn(view);
            }
            item = node;
        }
        return units;
    }

    /** Returns the first run, or null if there is none. */
    @Nullable
    Run first() {
        return root.count == 0 ? null : edge(root, true);
    }

    /** Returns the run behind or before another one, or null if there is none. */
    static @Nullable Run adjacent(Run run, boolean forward) {
        Item item = run;
        for (Node node = run.parent; node != null; node = node.parent) {
            int at = forward ? item.index + 1 : item.index - 1;
            if (at >= 0 && at < node.count) {
                return edge(node.items[at], forward);
            }
            item = node;
        }
        return null;
    }

    private static Run edge(Item top, boolean first) {
        Item item = top;
        while (item instanceof Node node) {
            item = node.items[first ? 0 : node.count - 1];
        }
        return (Run) item;
    }

    /** Returns the nearest run in a direction that has units by a measure, or null if there is none. */
    static @Nullable Run nearest(Run run, int measure, boolean forward) {
        int step = forward ? 1 : -1;
        Item item = run;
        for (Node node = run.parent; node != null; node = node.parent) {
            for (int i = item.index + step; i >= 0 && i < node.count; i += step) {
                if (node.items[i].units(measure) > 0) {
                    return edge(node.items[i], measure, forward);
                }
            }
            item = node;
        }
        return null;
    }

    /** Returns the first or last run that has units by a measure, below an item that has some. */
    static Run edge(Item top, int measure, boolean first) {
        Item item = top;
        while (item instanceof Node node) {
            int i = first ? 0 : node.count - 1;
            while (node.items[i].units(measure) == 0) {
                i += first ? 1 : -1;
            }
            item = node.items[i];
        }
        return (Run) item;
    }

    /** Compares the places of two runs of a tree. */
    static int compare(Run first, Run second) {
        Item one = first;
        Item other = second;
        while (one.parent != other.parent && one.parent != null && other.parent != null) {
            one = one.parent;
            other = other.parent;
        }
        return one.index - other.index;
    }

    /** Inserts a run behind another one, or at the start for null. For the cause, see {@link Node#grow}. */
    void insertAfter(@Nullable Run left, Run run, @Nullable Stamp cause) {
        run.recount();
        Node leaf = root;
        if (left != null) {
            leaf = parent(left);
        }
        while (!leaf.leaf) {
            leaf = (Node) leaf.items[0];
        }
        add(leaf, left == null ? 0 : left.index + 1, run);
        parent(run).grow(run.shown, run.live, run.sequenced, cause);
    }

    /** Inserts a run before another one, or at the end for null. */
    void insertBefore(@Nullable Run right, Run run, @Nullable Stamp cause) {
        insertAfter(right != null ? adjacent(right, false) : root.count == 0 ? null : edge(root, false), run, cause);
    }

    /** Splits a run and its chain of copies at an offset inside it, and returns the second part of the run. */
    Run split(Run run, int offset) {
        Run rest = cut(run, offset);
        Run next = rest;
        for (Run each = run.original; each != null; each = each.original) {
            Run part = cut(each, offset);
            Copies.connect(part, next);
            next = part;
            chainSplits++;
        }
        Run previous = rest;
        for (Run each = run.copy; each != null; each = each.copy) {
            Run part = cut(each, offset);
            Copies.connect(previous, part);
            previous = part;
            chainSplits++;
        }
        for (Run last = LogicalOrder.withCopies(run); next != null; next = next.copy) {
            LogicalOrder.link(last, next);
            last = next;
        }
        return rest;
    }

    private Run cut(Run run, int offset) {
        Node leaf = parent(run);
        if (leaf.count == capacity) {
            divide(leaf);
            leaf = parent(run);
        }
        Run rest = run.cut(offset);
        add(leaf, run.index + 1, rest);
        if (run.name != null) {
            rest.name = run.name + offset;
            named.put(rest.name, rest);
        }
        return rest;
    }

    /** Updates the sums after the stamps of a run have changed. */
    static void update(Run run, @Nullable Stamp cause) {
        int shown = run.shown;
        int live = run.live;
        int sequenced = run.sequenced;
        run.recount();
        parent(run).grow(run.shown - shown, run.live - live, run.sequenced - sequenced, cause);
    }

    void remove(Run run) {
        Node leaf = parent(run);
        leaf.grow(-run.shown, -run.live, -run.sequenced, null);
        unlink(run);
        rebalance(leaf);
    }

    /**
     * Removes a node if it is empty, or joins it with a sibling if both are small.
     *
     * @return the node that has got the items of another one, or null
     */
    @Nullable
    Node rebalance(Node node) {
        Node parent = node.parent;
        if (parent == null) {
            while (!root.leaf && root.count <= 1) {
                root = root.count == 0 ? new Node(true, capacity) : (Node) root.items[0];
                root.parent = null;
            }
            return null;
        }
        Node joined = null;
        if (node.count == 0) {
            unlink(node);
        } else {
            joined = join(parent, node.index - 1);
            if (joined == null) {
                joined = join(parent, node.index);
            }
            if (joined == null) {
                return null;
            }
        }
        rebalance(parent);
        return joined;
    }

    private @Nullable Node join(Node parent, int at) {
        if (at < 0 || at + 1 >= parent.count) {
            return null;
        }
        Node left = (Node) parent.items[at];
        Node right = (Node) parent.items[at + 1];
        if (left.count + right.count > capacity * 3 / 4) {
            return null;
        }
        for (int i = 0; i < right.count; i++) {
            left.set(left.count++, right.items[i]);
        }
        right.truncate(0);
        left.newest = Math.max(left.newest, right.newest);
        left.recount();
        unlink(right);
        return left;
    }

    private static void unlink(Item item) {
        Node node = parent(item);
        for (int i = item.index + 1; i < node.count; i++) {
            node.set(i - 1, node.items[i]);
        }
        node.truncate(node.count - 1);
        item.parent = null;
    }

    /* Does not change the sums. */
    private void add(Node into, int index, Item item) {
        Node node = into;
        int at = index;
        if (node.count == capacity) {
            Node right = divide(node);
            if (at > node.count) {
                at -= node.count;
                node = right;
            }
        }
        Item[] items = node.items;
        for (int i = node.count++; i > at; i--) {
            Item moved = items[i - 1];
            items[i] = moved;
            moved.index = i;
        }
        node.set(at, item);
    }

    private Node divide(Node node) {
        Node parent = node.parent;
        if (parent == null) {
            parent = new Node(false, capacity);
            parent.set(parent.count++, node);
            parent.newest = node.newest;
            parent.recount();
            root = parent;
        } else if (parent.count == capacity) {
            divide(parent);
            parent = parent(node);
        }
        Node right = new Node(node.leaf, capacity);
        for (int i = capacity / 2; i < capacity; i++) {
            right.set(right.count++, node.items[i]);
        }
        node.truncate(capacity / 2);
        right.newest = node.newest;
        node.recount();
        right.recount();
        add(parent, node.index + 1, right);
        return right;
    }

    static Node parent(Item item) {
        Node parent = item.parent;
        if (parent == null) {
            throw new IllegalStateException("the item is not in a tree");
        }
        return parent;
    }

    /** Throws an {@link IllegalStateException} if a sum or a link below an item is wrong. */
    static void check(Item item) {
        int shown = item.shown;
        int live = item.live;
        int sequenced = item.sequenced;
        if (item instanceof Node node) {
            for (int i = 0; i < node.count; i++) {
                Item child = node.items[i];
                if (child.parent != node || child.index != i || child instanceof Node below && below.count == 0) {
                    throw new IllegalStateException("item " + i + " of a node is empty or not linked");
                }
                check(child);
                shown -= child.shown;
                live -= child.live;
                sequenced -= child.sequenced;
            }
        } else {
            ((Run) item).recount();
            shown -= item.shown;
            live -= item.live;
            sequenced -= item.sequenced;
        }
        if (shown != 0 || live != 0 || sequenced != 0) {
            throw new IllegalStateException("sums are wrong by " + shown + ", " + live + " and " + sequenced);
        }
    }
}
