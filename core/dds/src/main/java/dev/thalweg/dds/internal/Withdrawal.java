package dev.thalweg.dds.internal;

import dev.thalweg.dds.ChannelEvent;
import dev.thalweg.dds.Listener;
import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Removes pending operations from a kernel that need not be its newest ones, for example because the service has
 * rejected them. None of the pending operations may be on its way, and all are resubmitted afterwards.
 *
 * <p>The container goes through its batches, oldest first. It tries to {@link #keep} the operations of each, and
 * otherwise {@linkplain #remove removes} them all, newest first. This class rolls everything back, and makes the kept
 * operations again. Kernels whose operations depend on each other override the protected methods.
 *
 * @param <O> the operations
 * @param <E> the events
 */
public class Withdrawal<O extends ChannelOperation, E extends ChannelEvent> {
    /** The operations that have been removed so far. */
    protected final List<O> removed = new ArrayList<>();
    private final Kernel<O, E> kernel;
    private final List<Entry<O, E>> entries = new ArrayList<>();
    /* The events after the first rollback. */
    private final List<E> events = new ArrayList<>();
    /* The operations that undo or redo removed ones. */
    private final List<Object> reverting = new ArrayList<>();
    private @Nullable OperationObserver<? super O> observer;
    private Listener<List<E>> listeners = told -> {};

    private static final class Entry<O, E> {
        final O operation;
        /* The events of its rollback. */
        List<E> events = List.of();
        /* What is pending in its place. */
        @Nullable
        O kept;

        Entry(O operation) {
            this.operation = operation;
        }
    }

    /** Creates a withdrawal for a kernel. */
    public Withdrawal(Kernel<O, E> kernel) {
        this.kernel = kernel;
    }

    /**
     * Begins.
     *
     * @param operations the newest pending operations, oldest first; the other methods take indexes into this list
     */
    public final void start(List<O> operations, @Nullable OperationObserver<? super O> channelObserver,
            Listener<List<E>> channelListeners) {
        observer = channelObserver;
        listeners = channelListeners;
        operations.forEach(operation -> entries.add(new Entry<>(operation)));
        for (int i = entries.size() - 1; i >= 0; i--) {
            entries.get(i).events = setAside(entries.get(i).operation);
        }
    }

    /** Keeps the next operation. Returns it or its replacement, or null if it needs one that was removed. */
    /* Compares by identity: two pending operations can be equal. */
    public final @Nullable ChannelOperation keep(int index) {
        Entry<O, E> entry = entries.get(index);
        for (Object operation : reverting) {
            if (operation == entry.operation) {
                return null;
            }
        }
        entry.kept = again(entry.operation);
        WithdrawalObserver.Correction correction = observer instanceof WithdrawalObserver taking
                ? taking.correction(entry.operation) : null;
        if (entry.kept != null && correction != null) {
            entry.kept = writing(entry.kept, correction.value());
        }
        if (entry.kept != null) {
            report(entry.kept, putBack(entry.kept));
        }
        return entry.kept;
    }

    /** Returns whether an operation writes to a key or a cell what a removed one has left there. */
    public final boolean repeatsRemoved(ChannelOperation write) {
        for (O operation : removed) {
            if (operation.equals(write)
                    || operation instanceof KeyedOperation.Clear && write instanceof KeyedOperation.Delete) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether a removed operation has made or brought back the node with an identifier, and no node has it now. */
    public boolean hasTaken(String identifier) {
        return false;
    }

    /** Removes an operation. If it was kept, it must be the newest of those. */
    public final void remove(int index) {
        Entry<O, E> entry = entries.get(index);
        O kept = entry.kept;
        if (kept != null) {
            report(kept, setAside(kept));
            entry.kept = null;
        }
        removed.add(entry.operation);
        discard(kept == null ? entry.operation : kept);
        if (observer instanceof WithdrawalObserver taking) {
            reverting.addAll(taking.withdrawing(entry.operation));
        }
    }

    /** Ends the withdrawal. Returns the task that notifies the observer and the listeners. */
    public final Runnable finish() {
        List<E> all = new ArrayList<>();
        for (int i = entries.size() - 1; i >= 0; i--) {
            Entry<O, E> entry = entries.get(i);
            if (entry.kept == null || !isSilent(entry.operation)) {
                all.addAll(entry.events);
            }
            if (entry.kept != null && entry.kept != entry.operation && observer instanceof WithdrawalObserver taking) {
                taking.replaced(entry.operation, entry.kept);
            }
        }
        all.addAll(events);
        List<E> due = finished(all);
        OperationObserver<? super O> told = observer;
        return () -> {
            try {
                if (told != null) {
                    removed.forEach(told::dropped);
                }
            } finally {
                listeners.on(due);
            }
        };
    }

    /** Takes the newest operation out of the kernel, until it is {@linkplain #putBack put back} or discarded. */
    protected List<E> setAside(O operation) {
        return kernel.rollback(operation);
    }

    /**
     * Returns the operation that has the meaning of a later one without the {@link #removed} ones, or null if there is
     * none. By default, that is so if its author waits for a result, because the rollback has aborted it.
     */
    protected @Nullable O again(O operation) {
        return operation.repeatable(false) ? operation : null;
    }

    /** Returns a replacement for a write to a key or cell that writes another value, or deletes it for null. */
    protected @Nullable O writing(O operation, @Nullable JsonValue value) {
        return operation;
    }

    /** Makes the result of {@link #again} or {@link #writing} pending. */
    protected List<E> putBack(O operation) {
        return kernel.local(operation);
    }

    /** Called for a removed operation, which has been set aside. */
    protected void discard(O operation) {}

    /**
     * Returns whether listeners need not learn that a kept operation was set aside and put back. They must if events
     * contain new values, which would be wrong for the removed operations alone.
     */
    protected boolean isSilent(O operation) {
        return operation instanceof KeyedOperation;
    }

    /** Called at the end, with the events so far. Returns those for the listeners. */
    protected List<E> finished(List<E> all) {
        return all;
    }

    private void report(O kept, List<E> more) {
        if (!isSilent(kept)) {
            events.addAll(more);
        }
    }
}
