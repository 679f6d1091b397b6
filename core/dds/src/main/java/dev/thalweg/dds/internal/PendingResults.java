package dev.thalweg.dds.internal;

import dev.thalweg.dds.Listener;
import dev.thalweg.platform.internal.ThrowableCollector;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The listeners that wait for the results of this client's pending operations, one per operation, in the order in which
 * the operations were submitted. Handles use it for operations that take effect only when they are sequenced. Each
 * listener is notified exactly once.
 *
 * @param <R> the results
 */
public final class PendingResults<R> {
    /*
     * The service sequences a client's operations in the order of their submission, and a rollback removes the newest
     * first. The next operation to complete is therefore at one of the two ends, and no key is needed. A listener is
     * removed before it is notified, because it may submit the next operation. After `close`, results are ignored.
     */
    private final ArrayDeque<Listener<? super R>> waiting = new ArrayDeque<>();
    private boolean closed;

    /** Adds the listener of the operation that has just been submitted. */
    public void add(Listener<? super R> listener) {
        waiting.addLast(listener);
    }

    /** Notifies the listener of the oldest pending operation, which has been sequenced. */
    public void settleOldest(R result) {
        complete(waiting.pollFirst(), result);
    }

    /** Notifies the listener of the newest pending operation, which has been rolled back. */
    public void settleNewest(R result) {
        complete(waiting.pollLast(), result);
    }

    /** Notifies all remaining listeners, oldest first. Later results are ignored. */
    public void close(R result) {
        closed = true;
        List<Listener<? super R>> all = new ArrayList<>(waiting);
        waiting.clear();
        ThrowableCollector.forEach(all, listener -> listener.on(result));
    }

    private void complete(@Nullable Listener<? super R> due, R result) {
        if (due != null) {
            due.on(result);
        } else if (!closed) {
            throw new IllegalStateException("no listener waits for the completed operation");
        }
    }
}
