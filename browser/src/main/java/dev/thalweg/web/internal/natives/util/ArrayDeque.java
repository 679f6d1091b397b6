package dev.thalweg.web.internal.natives.util;

import java.util.AbstractCollection;
import java.util.Collection;
import java.util.Deque;
import java.util.Iterator;
import java.util.NoSuchElementException;
import org.jspecify.annotations.Nullable;

/** A smaller implementation of {@link java.util.ArrayDeque}: a circular array. */
@SuppressWarnings({"NullAway", "unchecked"}) // the signatures are java.util's, which say nothing of null
public class ArrayDeque<E> extends AbstractCollection<E> implements Deque<E> {
    /* Many deques stay empty, and an array is two objects in JavaScript. */
    private static final Object[] EMPTY = {};

    private Object[] items = EMPTY;
    private int first;
    private int size;

    /** Creates an empty deque. */
    public ArrayDeque() {}

    /** Creates an empty deque and ignores the capacity. */
    public ArrayDeque(int capacity) {}

    /** Creates a copy. */
    public ArrayDeque(Collection<? extends E> all) {
        addAll(all);
    }

    private int slot(int index) {
        return first + index & items.length - 1;
    }

    private @Nullable E at(int index) {
        return size == 0 ? null : (E) items[slot(index)];
    }

    private static <E> E required(@Nullable E item) {
        if (item == null) {
            throw new NoSuchElementException();
        }
        return item;
    }

    /* Increments the size, after doubling the array if it is full. */
    private void grow() {
        if (size == items.length) {
            Object[] more = new Object[size == 0 ? 8 : 2 * size];
            for (int i = 0; i < size; i++) {
                more[i] = at(i);
            }
            items = more;
            first = 0;
        }
        size++;
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public void clear() {
        items = EMPTY;
        first = 0;
        size = 0;
    }

    @Override
    public void addFirst(E item) {
        grow();
        first = slot(-1);
        items[first] = item;
    }

    @Override
    public void addLast(E item) {
        grow();
        items[slot(size - 1)] = item;
    }

    @Override
    public @Nullable E peekFirst() {
        return at(0);
    }

    @Override
    public @Nullable E peekLast() {
        return at(size - 1);
    }

    @Override
    public @Nullable E pollFirst() {
        E item = at(0);
        if (item != null) {
            items[first] = null;
            first = slot(1);
            size--;
        }
        return item;
    }

    @Override
    public @Nullable E pollLast() {
        E item = at(size - 1);
        if (item != null) {
            items[slot(--size)] = null;
        }
        return item;
    }

    private void remove(int index) {
        for (int i = index; i < size - 1; i++) {
            items[slot(i)] = at(i + 1);
        }
        pollLast();
    }

    private Iterator<E> iterator(int from, int step) {
        return new Iterator<>() {
            private int next = from;

            @Override
            public boolean hasNext() {
                return next >= 0 && next < size;
            }

            @Override
            public E next() {
                E item = required(hasNext() ? at(next) : null);
                next += step;
                return item;
            }

            @Override
            public void remove() {
                ArrayDeque.this.remove(next - step);
                next -= step > 0 ? 1 : 0;
            }
        };
    }

    @Override
    public Iterator<E> iterator() {
        return iterator(0, 1);
    }

    @Override
    public Iterator<E> descendingIterator() {
        return iterator(size - 1, -1);
    }

    @Override
    public boolean removeFirstOccurrence(Object item) {
        return remove(item);
    }

    @Override
    public boolean removeLastOccurrence(Object item) {
        for (Iterator<E> each = descendingIterator(); each.hasNext();) {
            if (each.next().equals(item)) {
                each.remove();
                return true;
            }
        }
        return false;
    }

    @Override
    public boolean add(E item) {
        addLast(item);
        return true;
    }

    @Override
    public boolean offer(E item) {
        return add(item);
    }

    @Override
    public boolean offerLast(E item) {
        return add(item);
    }

    @Override
    public boolean offerFirst(E item) {
        addFirst(item);
        return true;
    }

    @Override
    public void push(E item) {
        addFirst(item);
    }

    @Override
    public @Nullable E peek() {
        return peekFirst();
    }

    @Override
    public @Nullable E poll() {
        return pollFirst();
    }

    @Override
    public E getFirst() {
        return required(peekFirst());
    }

    @Override
    public E getLast() {
        return required(peekLast());
    }

    @Override
    public E element() {
        return getFirst();
    }

    @Override
    public E removeFirst() {
        return required(pollFirst());
    }

    @Override
    public E removeLast() {
        return required(pollLast());
    }

    @Override
    public E remove() {
        return removeFirst();
    }

    @Override
    public E pop() {
        return removeFirst();
    }
}
