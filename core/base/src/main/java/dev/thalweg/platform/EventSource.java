package dev.thalweg.platform;

import java.util.function.Consumer;

/**
 * A data structure, or a typed view of one, that describes its changes with events. {@code Shared.subscribe} takes any of them.
 *
 * @param <E> the events
 */
@FunctionalInterface
public interface EventSource<E> {
    /** Adds a listener for all events. Call this method, and cancel the subscription, on the client's thread. */
    Subscription listen(Consumer<? super E> listener);
}
