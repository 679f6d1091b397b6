package dev.thalweg.dds.internal;

import dev.thalweg.dds.Listener;
import dev.thalweg.platform.Subscription;
import dev.thalweg.platform.internal.ThrowableCollector;
import java.util.ArrayList;
import java.util.List;

/**
 * A list of listeners. One that is added or removed during a notification takes effect from the next event on. If a
 * listener throws, the others are still notified, and the first exception is thrown afterwards.
 *
 * @param <E> the events
 */
public final class Listeners<E> {
    private List<Listener<? super E>> listeners = List.of();

    /** Adds a listener until the returned subscription is cancelled. */
    public Subscription add(Listener<? super E> listener) {
        List<Listener<? super E>> more = new ArrayList<>(listeners.size() + 1);
        more.addAll(listeners);
        more.add(listener);
        listeners = more;
        return () -> remove(listener);
    }

    public boolean isEmpty() {
        return listeners.isEmpty();
    }

    /** Notifies all listeners of an event. */
    public void tell(E event) {
        if (!listeners.isEmpty()) {
            ThrowableCollector.forEach(listeners, listener -> listener.on(event));
        }
    }

    private void remove(Listener<? super E> listener) {
        List<Listener<? super E>> fewer = new ArrayList<>(listeners);
        for (int i = 0; i < fewer.size(); i++) {
            if (fewer.get(i) == listener) {
                fewer.remove(i);
                break;
            }
        }
        listeners = fewer;
    }
}
