package dev.thalweg.dds.internal;

import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * A queue of this client's pending operations, oldest first. Kernels use it. Operations are compared by identity, since
 * two equal ones may be pending.
 *
 * @param <O> the operations
 */
public final class PendingOperations<O extends ChannelOperation> {
    private final ArrayDeque<O> pending = new ArrayDeque<>();

    /** Adds a submitted operation. */
    public void add(O operation) {
        pending.addLast(operation);
    }

    /**
     * Removes the oldest operation, which has been sequenced.
     *
     * @throws IllegalStateException if {@code operation} is not the oldest
     */
    public void acknowledge(O operation) {
        requireDue(pending.peekFirst(), operation);
        pending.removeFirst();
    }

    /**
     * Removes the newest operation.
     *
     * @throws IllegalStateException if {@code operation} is not the newest
     */
    public void rollback(O operation) {
        requireDue(pending.peekLast(), operation);
        pending.removeLast();
    }

    /** Returns all pending operations, oldest first. */
    public Iterable<O> all() {
        return pending;
    }

    /** Returns the newest pending operation, or null if there is none. */
    public @Nullable O newest() {
        return pending.peekLast();
    }

    /** Returns the number of pending operations. */
    public int size() {
        return pending.size();
    }

    /**
     * Checks that the expected operation is acknowledged or rolled back. For kernels with a queue of their own.
     *
     * @throws IllegalStateException if {@code operation} is not the object {@code due}
     */
    public static void requireDue(@Nullable ChannelOperation due, ChannelOperation operation) {
        if (due != operation) {
            throw new IllegalStateException(
                    "expected " + (due == null ? "no operation" : due.toJson().toJson()) + " but got "
                            + operation.toJson().toJson());
        }
    }
}
