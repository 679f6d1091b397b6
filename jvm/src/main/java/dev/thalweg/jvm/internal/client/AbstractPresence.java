package dev.thalweg.jvm.internal.client;

import dev.thalweg.dds.internal.Listeners;
import dev.thalweg.jvm.PresenceValue;
import dev.thalweg.platform.Subscription;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** What the presence of both kinds of documents shares: the thread, and the listeners. */
abstract class AbstractPresence<V> implements PresenceValue<V> {
    private final AbstractShared<?> document;
    private final Listeners<List<Other<V>>> listeners = new Listeners<>();
    private boolean subscribed;
    private boolean notifying;

    AbstractPresence(AbstractShared<?> document) {
        this.document = document;
    }

    @Override
    public final void set(V value) {
        document.<@Nullable Void>run(() -> {
            write(value);
            return null;
        });
    }

    @Override
    public final void clear() {
        document.<@Nullable Void>run(() -> {
            erase();
            return null;
        });
    }

    @Override
    public final List<Other<V>> others() {
        return document.run(this::remote);
    }

    @Override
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
