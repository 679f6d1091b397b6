package dev.thalweg.jvm;

import dev.thalweg.platform.Subscription;
import java.util.List;
import java.util.function.Consumer;

/**
 * A value that each client of a document has for itself and shows to the others as long as it is connected. It is not part of
 * the document. All threads may use it; listeners run on the client's thread and must not block.
 *
 * @param <V> the type of the value
 */
public interface PresenceValue<V> {
    /**
     * The value of another client.
     *
     * @param id    of the client, unique in the document
     * @param name  of the user, or the client's id if the token names none
     * @param value the latest
     * @param <V>   the type of the value
     */
    record Other<V>(String id, String name, V value) {}

    /**
     * Sets this client's value.
     *
     * @throws IllegalArgumentException if its codec cannot encode it, or it is longer than 16,384 characters of JSON
     */
    void set(V value);

    /** Removes this client's value. */
    void clear();

    /** Returns the values of all other clients that are connected and have one. */
    List<Other<V>> others();

    /** Notifies a listener of the values of all other clients whenever one of them changes. */
    Subscription subscribe(Consumer<? super List<Other<V>>> listener);
}
