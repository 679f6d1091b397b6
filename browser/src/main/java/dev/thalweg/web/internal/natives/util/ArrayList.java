package dev.thalweg.web.internal.natives.util;

import java.util.AbstractList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.Objects;
import java.util.RandomAccess;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A smaller implementation of {@link java.util.ArrayList}. */
@SuppressWarnings({"NullAway", "unchecked"}) // the signatures are java.util's, which say nothing of null
public class ArrayList<E> extends AbstractList<E> implements RandomAccess {
    /* Many lists stay empty, and an array is two objects in JavaScript. DEFAULT grows to 8 at once. */
    private static final Object[] NONE = {};
    private static final Object[] DEFAULT = {};

    private Object[] items;
    private int size;

    /** Creates an empty list. */
    public ArrayList() {
        items = DEFAULT;
    }

    /** Creates an empty list with a capacity. */
    public ArrayList(int capacity) {
        items = capacity == 0 ? NONE : new Object[capacity];
    }

    /** Creates a copy. */
    public ArrayList(Collection<? extends E> all) {
        this(all.size());
        addAll(all);
    }

    /** Grows the array to at least a capacity. */
    public void ensureCapacity(int capacity) {
        if (capacity > items.length) {
            items = Arrays.copyOf(items, Math.max(capacity, items == DEFAULT ? 8 : 2 * items.length));
        }
    }

    /** Shrinks the array to the size. */
    public void trimToSize() {
        items = Arrays.copyOf(items, size);
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public E get(int index) {
        return (E) items[Objects.checkIndex(index, size)];
    }

    @Override
    public E set(int index, E item) {
        E before = get(index);
        items[index] = item;
        return before;
    }

    @Override
    public boolean add(E item) {
        ensureCapacity(size + 1);
        items[size++] = item;
        return true;
    }

    @Override
    public void add(int index, E item) {
        Objects.checkIndex(index, size + 1);
        ensureCapacity(size + 1);
        System.arraycopy(items, index, items, index + 1, size++ - index);
        items[index] = item;
    }

    @Override
    public E remove(int index) {
        E gone = get(index);
        System.arraycopy(items, index + 1, items, index, --size - index);
        items[size] = null;
        return gone;
    }

    /* The inherited method moves the rest of the list for each removed item. */
    @Override
    public boolean removeIf(Predicate<? super E> filter) {
        Object[] kept = new Object[size];
        int count = 0;
        for (int i = 0; i < size; i++) {
            if (!filter.test((E) items[i])) {
                kept[count++] = items[i];
            }
        }
        boolean changed = count < size;
        items = kept;
        size = count;
        return changed;
    }

    @Override
    public void clear() {
        Arrays.fill(items, 0, size, null);
        size = 0;
    }

    @Override
    public void sort(@Nullable Comparator<? super E> order) {
        sort(order == null ? (Comparator<E>) Comparator.naturalOrder() : order, 0, size);
    }

    /* Merge sort, which is stable as the contract of List.sort requires. */
    private void sort(Comparator<? super E> order, int from, int to) {
        int half = (from + to) >>> 1;
        if (half > from) {
            sort(order, from, half);
            sort(order, half, to);
            if (order.compare((E) items[half], (E) items[half - 1]) >= 0) {
                // Most lists are sorted already.
                return;
            }
            Object[] left = Arrays.copyOfRange(items, from, half);
            int right = half;
            int at = from;
            for (Object item : left) {
                while (right < to && order.compare((E) items[right], (E) item) < 0) {
                    items[at++] = items[right++];
                }
                items[at++] = item;
            }
        }
    }
}
