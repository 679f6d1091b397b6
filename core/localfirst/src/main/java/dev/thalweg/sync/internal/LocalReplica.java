package dev.thalweg.sync.internal;

import dev.thalweg.eventgraph.EventDocument;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Timers;
import dev.thalweg.replication.StreamExtent;
import dev.thalweg.sync.SyncSession;
import java.util.ArrayDeque;

/**
 * Persists the events of a document before they are sent to others. Pass {@link #stored} to
 * {@link SyncSession#pushUpTo}; for other ways of sending, use {@link #whenStored}.
 *
 * <p>This lets a replica keep its agent after a restart, but only if the stored data is never copied or restored. A new
 * agent after each start is always safe.
 *
 * <p>Not thread-safe.
 */
/*
 * A program may end at any moment and restart with the same agent. If others had received events that were not
 * persisted, it would reuse their ids for different events.
 */
public final class LocalReplica {
    private static final double RETRY_MILLIS = 2_000;

    private final EventDocument<?> document;
    private final Store store;
    private final Timers timers;
    private final Listener listener;
    private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();
    private boolean storing;
    private int stored;

    /** Stores events durably, for example {@link SyncJournal#append}. */
    @FunctionalInterface
    public interface Store {
        /**
         * Appends events. Called again only after the outcome.
         *
         * @param events the encoded events
         * @param outcome receives the new extent of the stream when the events are durable
         */
        void append(byte[] events, Outcome<StreamExtent> outcome);
    }

    /** Receives the results of writes. */
    public interface Listener {
        /** Called when {@link LocalReplica#stored} has increased. */
        void stored(StreamExtent extent);

        /** Called when a write failed. It is retried after two seconds. */
        void failed(Failure failure);
    }

    private record Waiting(int events, Runnable task) {}

    /**
     * Creates a replica.
     *
     * @param document the document to persist
     * @param stored the number of its events that are already persisted
     * @param store where to persist events
     * @param timers schedules retries
     * @param listener receives the results
     */
    public LocalReplica(EventDocument<?> document, int stored, Store store, Timers timers, Listener listener) {
        this.document = document;
        this.stored = stored;
        this.store = store;
        this.timers = timers;
        this.listener = listener;
    }

    /** Returns the number of persisted events, in the order in which they were added to the document. */
    public int stored() {
        return stored;
    }

    /** Returns whether all events are persisted. */
    public boolean isStored() {
        return stored == document.graph().size();
    }

    /** Runs a task when all events that the document has now are persisted, for example to send them. */
    public void whenStored(Runnable task) {
        if (isStored()) {
            task.run();
        } else {
            waiting.add(new Waiting(document.graph().size(), task));
            changed();
        }
    }

    /** Persists new events. Call this method after each change of the document. */
    public void changed() {
        if (storing || isStored()) {
            return;
        }
        storing = true;
        int size = document.graph().size();
        store.append(document.encodeFrom(stored), new Outcome<>() {
            @Override
            public void succeeded(StreamExtent extent) {
                storing = false;
                stored = size;
                listener.stored(extent);
                Waiting first = waiting.peek();
                while (first != null && first.events() <= stored) {
                    waiting.remove();
                    first.task().run();
                    first = waiting.peek();
                }
                changed();
            }

            @Override
            public void failed(Failure failure) {
                listener.failed(failure);
                timers.schedule(RETRY_MILLIS, () -> {
                    storing = false;
                    changed();
                });
            }
        });
    }
}
