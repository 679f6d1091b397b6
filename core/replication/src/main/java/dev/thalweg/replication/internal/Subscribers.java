package dev.thalweg.replication.internal;

import dev.thalweg.platform.Subscription;
import dev.thalweg.platform.internal.ThrowableCollector;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;

/**
 * A list of listeners with safe removal during notification. A cancelled listener is not called any more, not even for
 * earlier events. A new listener is called only for later events.
 *
 * @param <L> the type of the listeners
 */
public final class Subscribers<L> {
    private final List<Subscriber<L>> all = new ArrayList<>();

    private static final class Subscriber<L> {
        final L listener;
        boolean gone;

        Subscriber(L listener) {
            this.listener = listener;
        }
    }

    /** Adds a listener. */
    public Subscription add(L listener) {
        Subscriber<L> subscriber = new Subscriber<>(listener);
        all.add(subscriber);
        return () -> {
            subscriber.gone = true;
            all.removeIf(each -> each.gone);
        };
    }

    /** Returns whether there are no listeners. */
    public boolean isEmpty() {
        return all.isEmpty();
    }

    /**
     * Adds a call for each current listener to a queue.
     *
     * @param call notifies one listener
     */
    public void queue(Queue<Runnable> calls, Consumer<L> call) {
        for (Subscriber<L> subscriber : all) {
            calls.add(() -> {
                if (!subscriber.gone) {
                    call.accept(subscriber.listener);
                }
            });
        }
    }

    /**
     * Runs all calls in a queue, including those added meanwhile. If calls fail, the others still run, and the first
     * exception is thrown at the end.
     */
    public static void run(Queue<Runnable> calls) {
        ThrowableCollector errors = new ThrowableCollector();
        for (Runnable call = calls.poll(); call != null; call = calls.poll()) {
            errors.execute(call, Runnable::run);
        }
        errors.rethrow();
    }
}
