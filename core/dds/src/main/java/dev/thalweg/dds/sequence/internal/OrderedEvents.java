package dev.thalweg.dds.sequence.internal;

import java.util.AbstractList;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/**
 * Events with positions, which make sense only in order. Those of an edit that a listener makes wait until all
 * listeners have received the current one.
 *
 * @param <E> the events
 */
public class OrderedEvents<E> {
    private final ArrayDeque<E> events = new ArrayDeque<>();
    private int holds;

    /* Iterating over this list empties the queue, including the events that are added meanwhile. */
    private final List<E> draining = new AbstractList<>() {
        @Override
        public int size() {
            return events.size();
        }

        @Override
        public E get(int index) {
            return new ArrayList<>(events).get(index);
        }

        @Override
        public Iterator<E> iterator() {
            holds++;
            return new Iterator<>() {
                private boolean done;

                @Override
                public boolean hasNext() {
                    if (!done && events.isEmpty()) {
                        done = true;
                        holds--;
                    }
                    return !done;
                }

                @Override
                public E next() {
                    return events.removeFirst();
                }
            };
        }
    };

    /** Creates an empty queue. */
    public OrderedEvents() {}

    /** Appends an event. */
    public final void add(E event) {
        events.addLast(event);
    }

    /** Returns the events for the listeners, which must be iterated once. */
    public final List<E> take() {
        return holds > 0 || events.isEmpty() ? List.of() : draining;
    }

    /** Keeps events in the queue until {@link #release}. */
    public final void hold() {
        holds++;
    }

    /** Ends a {@link #hold}. */
    public final void release() {
        holds--;
    }
}
