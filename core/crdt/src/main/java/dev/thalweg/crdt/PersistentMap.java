package dev.thalweg.crdt;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An immutable map. A change copies the path to the key and shares everything else, in O(log n), so old versions of
 * large states are cheap to keep. The iteration order depends only on the hash codes of the keys, so it is the same on
 * every target and for every history; {@link #sorted} returns the natural order.
 *
 * @param <K> the type of the keys: strings, or other types with a defined hash code
 * @param <V> the type of the values
 */
final class PersistentMap<K extends Comparable<? super K>, V> implements Iterable<PersistentMap.Entry<K, V>> {
    /*
     * A B+ tree in which each node is a map itself. In the `slots` of a leaf, each key is followed by its value. Inner
     * nodes contain only their children, because every change copies them. `codes` contains the hash codes of the keys,
     * or of the first key in each child. The arrays have no spare capacity, so half-full nodes waste almost no memory.
     *
     * Entries are ordered by hash code, then by key. A lookup searches a few arrays of integers and compares only one
     * key; comparing strings at each step would take several times as long, mostly because of cache misses. Unlike a
     * hash table, the tree stays balanced even if a client chooses keys with equal hash codes, which is easy with
     * strings.
     *
     * All leaves have the same depth. So the parts that two trees with a common ancestor share are whole nodes of the
     * same height. A simultaneous traversal of both trees reaches each of them in both trees at the same time and skips
     * it.
     */
    private static final int MOST = 32;

    /* Far less than half of the maximum: merging nodes costs more than a few small ones. */
    private static final int LEAST = 6;

    /* The number of entries that remain in the last node when it is split. */
    private static final int LAST = 10;

    /* If fewer than one in FEW entries change, they are inserted one by one; otherwise the tree is rebuilt. */
    private static final int FEW = 8;

    private static final PersistentMap<?, ?> EMPTY = new PersistentMap<String, String>(new int[0], new Object[0], 0, 0);

    private final int[] codes;
    private final Object[] slots;
    private final int height;
    private final int size;

    private PersistentMap(int[] codes, Object[] slots, int height, int size) {
        this.codes = codes;
        this.slots = slots;
        this.height = height;
        this.size = size;
    }

    /** An entry. */
    static final class Entry<K, V> {
        final K key;
        final V value;

        Entry(K key, V value) {
            this.key = key;
            this.value = value;
        }
    }

    /* The empty map is valid for all types. */
    @SuppressWarnings("unchecked")
    static <K extends Comparable<? super K>, V> PersistentMap<K, V> empty() {
        return (PersistentMap<K, V>) EMPTY;
    }

    /** Returns a map with one entry. */
    static <K extends Comparable<? super K>, V> PersistentMap<K, V> of(K key, V value) {
        return new PersistentMap<>(new int[] {key.hashCode()}, new Object[] {key, value}, 0, 1);
    }

    int size() {
        return size;
    }

    boolean isEmpty() {
        return size == 0;
    }

    @Nullable
    V get(K key) {
        int code = key.hashCode();
        PersistentMap<K, V> node = this;
        while (node.height > 0) {
            node = node.child(node.childFor(code, key));
        }
        int place = node.find(code, key);
        return place < 0 ? null : node.value(place);
    }

    /**
     * Returns whether the map is a single leaf, whose entries {@link #keyAt} and {@link #valueAt} return without an
     * iterator.
     */
    boolean isSmall() {
        return height == 0;
    }

    /** Returns the key at an index of a {@linkplain #isSmall small} map. */
    K keyAt(int place) {
        return key(place);
    }

    /** Returns the value at an index of a {@linkplain #isSmall small} map. */
    V valueAt(int place) {
        return value(place);
    }

    boolean has(K key) {
        return get(key) != null;
    }

    PersistentMap<K, V> with(K key, V value) {
        return isEmpty() ? of(key, value) : change(key, before -> value);
    }

    PersistentMap<K, V> without(K key) {
        return change(key, before -> null);
    }

    /** Changes the value of a key with a single lookup. */
    PersistentMap<K, V> change(K key, Change<V> change) {
        PersistentMap<K, V> changed = change(key.hashCode(), key, change);
        if (changed.width() > 1) {
            return changed.width() > MOST ? changed.divided() : changed;
        }
        return changed.height > 0 ? changed.child(0) : changed.isEmpty() ? empty() : changed;
    }

    /**
     * Returns the entries of both maps. The cost depends on the entries of the other map that this one does not share.
     * Returns this map itself if it contains all of them.
     *
     * @param both merges the values of keys that both maps have, unless they are the same object
     */
    PersistentMap<K, V> union(PersistentMap<K, V> other, Join<V> both) {
        List<Entry<K, V>> changes = new ArrayList<>();
        differences(other, false, (key, mine, theirs) -> {
            V value = mine == null || theirs == null ? theirs : both.join(mine, theirs);
            if (value != null && !Identity.same(value, mine)) {
                changes.add(new Entry<>(key, value));
            }
        });
        if (changes.size() > size / FEW) {
            return rebuilt(changes);
        }
        PersistentMap<K, V> joined = this;
        for (Entry<K, V> change : changes) {
            joined = joined.with(change.key, change.value);
        }
        return joined;
    }

    /**
     * Visits the keys whose values are not the same object in both maps, and skips shared nodes.
     *
     * @param missing whether to visit keys that only this map has
     */
    void differences(PersistentMap<K, V> other, boolean missing, Difference<K, V> visitor) {
        if (!Identity.same(this, other)) {
            new Cursor<>(this).differences(new Cursor<>(other), missing, visitor);
        }
    }

    /** Returns the new value of a key, or null to remove it. */
    @FunctionalInterface
    interface Change<V> {
        @Nullable
        V change(@Nullable V before);
    }

    /** Merges the values of a key in two maps. */
    @FunctionalInterface
    interface Join<V> {
        V join(V mine, V theirs);
    }

    /** Receives a key at which two maps differ. At least one of the values is not null. */
    @FunctionalInterface
    interface Difference<K, V> {
        void visit(K key, @Nullable V mine, @Nullable V theirs);
    }

    /** Compares two values. */
    @FunctionalInterface
    interface Likeness<V> {
        boolean alike(V mine, V theirs);
    }

    /**
     * Returns whether both maps have the same structure with equal keys and values. The result may be false for equal
     * maps with different structures.
     */
    boolean isLike(PersistentMap<K, V> other, Likeness<V> values) {
        boolean alike = height == other.height && width() == other.width();
        for (int i = 0; alike && i < width(); i++) {
            alike = codes[i] == other.codes[i] && (height > 0 ? child(i).isLike(other.child(i), values)
                    : key(i).compareTo(other.key(i)) == 0 && values.alike(value(i), other.value(i)));
        }
        return alike;
    }

    @Override
    public Iterator<Entry<K, V>> iterator() {
        return new Cursor<>(this);
    }

    /** Returns the entries in the natural order of their keys. Strings are sorted by UTF-16 code unit. */
    List<Entry<K, V>> sorted() {
        List<Entry<K, V>> sorted = new ArrayList<>(size);
        if (size == 1) {
            sorted.add(new Entry<>(key(0), value(0)));
            return sorted;
        }
        for (Entry<K, V> entry : this) {
            sorted.add(entry);
        }
        sorted.sort((one, other) -> one.key.compareTo(other.key));
        return sorted;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        if (this == other) {
            return true;
        }
        if (!(other instanceof PersistentMap<?, ?> that) || that.size != size) {
            return false;
        }
        Iterator<? extends Entry<?, ?>> theirs = that.iterator();
        for (Entry<K, V> mine : this) {
            Entry<?, ?> their = theirs.next();
            if (!mine.key.equals(their.key) || !Objects.equals(mine.value, their.value)) {
                return false;
            }
        }
        return true;
    }

    @Override
    public int hashCode() {
        int hash = 1;
        for (Entry<K, V> entry : this) {
            hash = 31 * hash + (entry.key.hashCode() ^ Objects.hashCode(entry.value));
        }
        return hash;
    }

    /** Returns the height of the tree, for tests. */
    int height() {
        return height + 1;
    }

    /**
     * Checks all invariants, for tests.
     *
     * @throws IllegalStateException if one is violated
     */
    void check() {
        check(true);
    }

    private void check(boolean root) {
        int below = height == 0 ? width() : 0;
        if (width() > MOST || width() < (root ? height == 0 ? 0 : 2 : LEAST)) {
            throw new IllegalStateException("a node of " + width() + " at height " + height);
        }
        for (int i = 0; i < width(); i++) {
            if (codes[i] != key(i).hashCode() || i > 0 && side(i - 1, this, i) >= 0) {
                throw new IllegalStateException("key " + key(i) + " comes after " + key(i - 1));
            }
            if (height > 0) {
                child(i).check(false);
                below += child(i).size;
                if (child(i).height != height - 1) {
                    throw new IllegalStateException("below " + key(i) + " is a node at height " + child(i).height);
                }
            }
        }
        if (below != size) {
            throw new IllegalStateException("counted " + size + " of " + below);
        }
    }

    private int width() {
        return codes.length;
    }

    /* In an inner node, the first key of the child at this index. */
    @SuppressWarnings("unchecked") // leaves have keys at even indexes
    private K key(int place) {
        return height > 0 ? child(place).key(0) : (K) slots[2 * place];
    }

    @SuppressWarnings("unchecked") // leaves have values at odd indexes
    private V value(int place) {
        return (V) slots[2 * place + 1];
    }

    @SuppressWarnings("unchecked") // inner nodes contain only nodes
    private PersistentMap<K, V> child(int place) {
        return (PersistentMap<K, V>) slots[place];
    }

    /* The number of slots per key. */
    private static int stride(int height) {
        return height > 0 ? 1 : 2;
    }

    /* Compares the key at an index with one in another node. */
    private int side(int place, PersistentMap<K, V> other, int otherPlace) {
        int code = codes[place];
        int otherCode = other.codes[otherPlace];
        return code < otherCode ? -1 : code > otherCode ? 1 : key(place).compareTo(other.key(otherPlace));
    }

    private int side(K key, int place) {
        K other = key(place);
        return Identity.same(key, other) ? 0 : key.compareTo(other);
    }

    /* The index of a key, or the complement of its insertion index. */
    private int find(int code, K key) {
        int low = 0;
        int high = codes.length - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            int other = codes[middle];
            int side = code < other ? -1 : code > other ? 1 : side(key, middle);
            if (side == 0) {
                return middle;
            }
            if (side < 0) {
                high = middle - 1;
            } else {
                low = middle + 1;
            }
        }
        return ~low;
    }

    /* The index of the child to which a key belongs. */
    private int childFor(int code, K key) {
        int place = find(code, key);
        return place >= 0 ? place : Math.max(0, ~place - 1);
    }

    /* The result may have one entry too many or too few. */
    private PersistentMap<K, V> change(int code, K key, Change<V> change) {
        if (height > 0) {
            int place = childFor(code, key);
            PersistentMap<K, V> child = child(place);
            PersistentMap<K, V> changed = child.change(code, key, change);
            return Identity.same(changed, child) ? this : withChild(place, child, changed);
        }
        int place = find(code, key);
        V before = place < 0 ? null : value(place);
        V after = change.change(before);
        if (Identity.same(after, before)) {
            return this;
        }
        if (after == null) {
            return spliced(place, 1, 0, size - 1);
        }
        if (before == null) {
            PersistentMap<K, V> changed = spliced(~place, 0, 1, size + 1);
            changed.set(~place, code, key, after);
            return changed;
        }
        Object[] changed = slots.clone();
        changed[2 * place + 1] = after;
        return new PersistentMap<>(codes, changed, 0, size);
    }

    /* Replaces a child. */
    private PersistentMap<K, V> withChild(int place, PersistentMap<K, V> before, PersistentMap<K, V> child) {
        int total = size - before.size + child.size;
        if (child.width() < LEAST || child.width() > MOST) {
            return balanced(place, child, total);
        }
        Object[] changed = slots.clone();
        int[] numbers = codes;
        if (codes[place] != child.codes[0]) {
            numbers = codes.clone();
            numbers[place] = child.codes[0];
        }
        changed[place] = child;
        return new PersistentMap<>(numbers, changed, height, total);
    }

    /* Replaces a child that is too large, which is split, or too small, which is merged with a neighbour. */
    private PersistentMap<K, V> balanced(int place, PersistentMap<K, V> child, int total) {
        int width = child.width();
        int first = place;
        PersistentMap<K, V> all = child;
        if (width < LEAST) {
            first = Math.max(0, place - 1);
            PersistentMap<K, V> left = place == 0 ? child : child(first);
            PersistentMap<K, V> right = place == 0 ? child(1) : child;
            all = left.spliced(left.width(), 0, right.width(), left.size + right.size);
            System.arraycopy(right.codes, 0, all.codes, left.width(), right.width());
            System.arraycopy(right.slots, 0, all.slots, left.slots.length, right.slots.length);
        }
        int gone = width < LEAST ? 2 : 1;
        if (all.width() <= MOST) {
            PersistentMap<K, V> changed = spliced(first, gone, 1, total);
            changed.set(first, all);
            return changed;
        }
        PersistentMap<K, V> changed = spliced(first, gone, 2, total);
        // Maps that grow only at their end, as those of dots do, thus have fuller nodes.
        int half = place == width() - 1 ? all.width() - LAST : all.width() / 2;
        changed.set(first, all.part(0, half));
        changed.set(first + 1, all.part(half, all.width()));
        return changed;
    }

    /* Called only while a node is created. */
    private void set(int place, int code, Object key, Object value) {
        codes[place] = code;
        slots[2 * place] = key;
        slots[2 * place + 1] = value;
    }

    private void set(int place, PersistentMap<K, V> child) {
        codes[place] = child.codes[0];
        slots[place] = child;
    }

    private PersistentMap<K, V> part(int from, int to) {
        int below = to - from;
        if (height > 0) {
            below = 0;
            for (int i = from; i < to; i++) {
                below += child(i).size;
            }
        }
        int stride = stride(height);
        return new PersistentMap<>(Arrays.copyOfRange(codes, from, to),
                Arrays.copyOfRange(slots, stride * from, stride * to), height, below);
    }

    /* Returns a copy in which some entries are replaced by space for others. */
    private PersistentMap<K, V> spliced(int place, int gone, int room, int total) {
        int stride = stride(height);
        int after = place + gone;
        int width = codes.length + room - gone;
        int[] numbers = Arrays.copyOf(codes, width);
        System.arraycopy(codes, after, numbers, place + room, codes.length - after);
        Object[] changed = new Object[stride * width];
        System.arraycopy(slots, 0, changed, 0, stride * place);
        System.arraycopy(slots, stride * after, changed, stride * (place + room), slots.length - stride * after);
        return new PersistentMap<>(numbers, changed, height, total);
    }

    /* Applies many sorted changes by creating new nodes. */
    private PersistentMap<K, V> rebuilt(List<Entry<K, V>> changes) {
        List<Entry<K, V>> all = new ArrayList<>(size + changes.size());
        int next = 0;
        for (Entry<K, V> mine : this) {
            int side = -1;
            while (next < changes.size() && side < 0) {
                K key = changes.get(next).key;
                int code = key.hashCode();
                int other = mine.key.hashCode();
                side = code < other ? -1 : code > other ? 1 : key.compareTo(mine.key);
                if (side <= 0) {
                    all.add(changes.get(next++));
                }
            }
            if (side != 0) {
                all.add(mine);
            }
        }
        while (next < changes.size()) {
            all.add(changes.get(next++));
        }
        PersistentMap<K, V> leaf = new PersistentMap<>(new int[all.size()], new Object[2 * all.size()], 0, all.size());
        for (int i = 0; i < all.size(); i++) {
            K key = all.get(i).key;
            leaf.set(i, key.hashCode(), key, all.get(i).value);
        }
        return leaf.divided();
    }

    /* Returns this node, or a tree of its parts if it is too large. */
    private PersistentMap<K, V> divided() {
        PersistentMap<K, V> node = this;
        while (node.width() > MOST) {
            int parts = (node.width() + MOST - 1) / MOST;
            PersistentMap<K, V> above = new PersistentMap<>(new int[parts], new Object[parts], node.height + 1,
                    size);
            int from = 0;
            for (int i = 0; i < parts; i++) {
                int to = from + (node.width() - from) / (parts - i);
                above.set(i, node.part(from, to));
                from = to;
            }
            node = above;
        }
        return node;
    }

    /** Iterates over a map. The cursor is positioned before an entry or before a node that has not been entered yet. */
    static final class Cursor<K extends Comparable<? super K>, V> implements Iterator<Entry<K, V>> {
        /* The nodes on the path from the root and the index in each, by height. */
        private final PersistentMap<K, V>[] nodes;
        private final int[] places;
        private int height;

        @SuppressWarnings("unchecked") // contains no other types
        Cursor(PersistentMap<K, V> root) {
            nodes = (PersistentMap<K, V>[]) new PersistentMap<?, ?>[root.height + 1];
            places = new int[root.height + 1];
            height = root.isEmpty() ? 1 : root.height;
            nodes[root.height] = root;
        }

        @Override
        public boolean hasNext() {
            return height < nodes.length;
        }

        @Override
        public Entry<K, V> next() {
            if (!hasNext()) {
                throw new NoSuchElementException();
            }
            while (height > 0) {
                open();
            }
            Entry<K, V> entry = new Entry<>(nodes[0].key(places[0]), nodes[0].value(places[0]));
            skip();
            return entry;
        }

        /* The node before which the cursor is positioned, or null before an entry and at the end. */
        private @Nullable PersistentMap<K, V> node() {
            return height > 0 && hasNext() ? nodes[height].child(places[height]) : null;
        }

        private void open() {
            PersistentMap<K, V> child = nodes[height].child(places[height]);
            nodes[--height] = child;
            places[height] = 0;
        }

        private void skip() {
            while (hasNext() && ++places[height] == nodes[height].width()) {
                height++;
            }
        }

        private void differences(Cursor<K, V> theirs, boolean missing, Difference<K, V> visitor) {
            while (theirs.hasNext() || missing && hasNext()) {
                PersistentMap<K, V> my = node();
                PersistentMap<K, V> their = theirs.node();
                if (my != null && Identity.same(my, their)) {
                    skip();
                    theirs.skip();
                } else if (my != null && (their == null || my.height >= their.height)) {
                    if (!missing) {
                        seek(theirs);
                    }
                    open();
                } else if (their != null) {
                    theirs.open();
                } else {
                    visit(theirs, missing, visitor);
                }
            }
        }

        /* Compares the key at the cursor, or one some indexes later in the same node, with that of the other cursor. */
        private int side(int later, Cursor<K, V> theirs) {
            PersistentMap<K, V> node = nodes[height];
            PersistentMap<K, V> other = theirs.nodes[theirs.height];
            int mine = places[height] + later;
            int their = theirs.places[theirs.height];
            return mine == node.width() ? 1 : node.side(mine, other, their);
        }

        /* Skips the entries of this node before the other cursor's key, and returns whether there were any. */
        private boolean seek(Cursor<K, V> theirs) {
            if (side(1, theirs) > 0) {
                return false;
            }
            PersistentMap<K, V> other = theirs.nodes[theirs.height];
            int place = theirs.places[theirs.height];
            places[height] = nodes[height].childFor(other.codes[place], other.key(place));
            return true;
        }

        /* Both cursors are positioned before entries, or one is at its end. */
        private void visit(Cursor<K, V> theirs, boolean missing, Difference<K, V> visitor) {
            int side = !hasNext() ? 1 : !theirs.hasNext() ? -1 : side(0, theirs);
            Cursor<K, V> first = side > 0 ? theirs : this;
            K key = first.nodes[0].key(first.places[0]);
            if (side < 0 && !missing && seek(theirs)) {
                return;
            }
            V one = null;
            V two = null;
            if (side <= 0) {
                one = nodes[0].value(places[0]);
                skip();
            }
            if (side >= 0) {
                two = theirs.nodes[0].value(theirs.places[0]);
                theirs.skip();
            }
            if (!Identity.same(one, two) && (two != null || missing)) {
                visitor.visit(key, one, two);
            }
        }
    }
}
