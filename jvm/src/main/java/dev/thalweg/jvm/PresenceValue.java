package dev.thalweg.jvm;

import dev.thalweg.dds.Listeners;
import dev.thalweg.platform.Subscription;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A value that each client of a document has for itself and shows to the others as long as it is connected. It is not part of
 * the document. All threads may use it; listeners run on the client's thread and must not block.
 *
 * @param <V> the type of the value
 */
public abstract class PresenceValue<V> {
    private final Shared<?> document;
    private final Listeners<List<Other<V>>> listeners = new Listeners<>();
    private boolean subscribed;
    private boolean notifying;

    PresenceValue(Shared<?> document) {
        this.document = document;
    }

    /**
     * The value of another client.
     *
     * @param id    of the client, unique in the document
     * @param name  of the user, or the client's id if the token names none
     * @param value the latest
     * @param <V>   the type of the value
     */
    public record Other<V>(String id, String name, V value) {}

    /**
     * Sets this client's value.
     *
     * @throws IllegalArgumentException if its codec cannot encode it, or it is longer than 16,384 characters of JSON
     */
    public final void set(V value) {
        document.<@Nullable Void>run(() -> {
            write(value);
            return null;
        });
    }

    /** Removes this client's value. */
    public final void clear() {
        document.<@Nullable Void>run(() -> {
            erase();
            return null;
        });
    }

    /** Returns the values of all other clients that are connected and have one. */
    public final List<Other<V>> others() {
        return document.run(this::remote);
    }

    /** Notifies a listener of the values of all other clients whenever one of them changes. */
    public final Subscription subscribe(Consumer<? super List<Other<V>>> listener) {
        Subscription subscription = document.run(() -> {
            subscribed = true;
            return listeners.add(listener::accept);
        });
        return () -> document.platform().execute(subscription::cancel);
    }

    abstract void write(V value);

    abstract void erase();

    abstract List<Other<V>> remote();

    /** Notifies listeners at the end of this turn. */
    final void changed() {
        // A program that only polls need not decode all values after each change.
        if (subscribed && !notifying) {
            notifying = true;
            document.platform().platform().timers().schedule(0, () -> {
                notifying = false;
                if (!document.ended()) {
                    listeners.tell(remote());
                }
            });
        }
    }
}
