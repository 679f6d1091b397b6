package dev.thalweg.platform.internal;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs several actions even if some of them throw, and throws the first exception afterwards. Used to notify listeners,
 * so that a failing one does not affect the others.
 */
public final class ThrowableCollector {
    private @Nullable Throwable first;

    /** Runs an action for each item, then throws the first exception, if there was one. */
    public static <T> void forEach(Iterable<T> items, Consumer<? super T> action) {
        ThrowableCollector collector = new ThrowableCollector();
        for (T item : items) {
            collector.execute(item, action);
        }
        collector.rethrow();
    }

    /** Runs an action for an item and stores its exception, if there is one. */
    public <T> void execute(T item, Consumer<? super T> action) {
        try {
            action.accept(item);
        } catch (Throwable e) {
            first = first == null ? e : first;
        }
    }

    /** Throws the first stored exception, if there is one. */
    public void rethrow() {
        if (first != null) {
            Throwables.rethrow(first);
        }
    }
}
