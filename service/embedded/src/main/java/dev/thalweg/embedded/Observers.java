package dev.thalweg.embedded;

import dev.thalweg.jvm.CallObserver;
import dev.thalweg.jvm.events.DocumentEdited;
import dev.thalweg.jvm.internal.ObservedCall;
import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.platform.Subscription;
import dev.thalweg.server.ServerMonitor;
import dev.thalweg.server.auth.TokenError;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.service.internal.retention.Deleted;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The listeners and metrics of an embedded service, which can be added while it runs. Thread-safe. */
final class Observers implements ServerMonitor {
    private static final System.Logger LOG = SafeLog.of(EmbeddedService.class);

    private final List<EditQueue> listeners = new CopyOnWriteArrayList<>();
    private final AtomicLong finishedCalls = new AtomicLong();
    private final Duration time;
    private final int threads;
    private final List<CallObserver> calls;
    private volatile ServerMonitor metrics = ServerMonitor.of(List.of());
    private volatile Consumer<Deleted> deletions = data -> {};
    private volatile @Nullable Throwable fatal;
    /* Guarded by this. */
    private boolean stopped;

    /**
     * @param time how long listeners may take to catch up
     * @param threads of each listener
     */
    Observers(Duration time, int threads, List<CallObserver> calls) {
        this.threads = threads;
        this.time = time;
        this.calls = calls;
    }

    synchronized Subscription add(Consumer<? super DocumentEdited> listener) {
        if (stopped) {
            throw new IllegalStateException("the service is closed");
        }
        EditQueue queue = EditQueue.start(event -> {
            try {
                ObservedCall.ofListener(event.tenantId(), event.documentId(), event.users())
                        .run(calls, () -> listener.accept(event));
            } finally {
                finishedCalls.incrementAndGet();
            }
        }, threads);
        listeners.add(queue);
        return () -> {
            listeners.remove(queue);
            var _ = queue.stop();
        };
    }

    synchronized void add(ServerMonitor monitor, Consumer<Deleted> deleted) {
        metrics = ServerMonitor.of(List.of(metrics, monitor));
        deletions = deletions.andThen(deleted);
    }

    /**
     * Waits until the listeners have handled all edits, including those that they make meanwhile, or the time is over.
     *
     * @param reported completes when the edits that have been made so far have reached this monitor
     */
    void drain(Supplier<CompletableFuture<?>> reported) throws InterruptedException {
        long end = System.nanoTime() + time.toNanos();
        long before = -1;
        // Each call of a listener may have made another edit.
        while (!listeners.isEmpty() && before != finishedCalls.get() && end - System.nanoTime() > 0) {
            before = finishedCalls.get();
            try {
                reported.get().get(end - System.nanoTime(), TimeUnit.NANOSECONDS);
            } catch (ExecutionException | TimeoutException e) {
                LOG.log(System.Logger.Level.DEBUG, "Edits that are not stored are reported when their client closes",
                        e);
            }
            catchUp(end);
        }
    }

    private void catchUp(long end) throws InterruptedException {
        for (EditQueue queue : listeners) {
            queue.catchUp(end);
        }
    }

    /** Returns whether the caller is one of the listeners. */
    boolean isOwnThread() {
        return listeners.stream().anyMatch(EditQueue::isOwnThread);
    }

    /** Lets the listeners catch up, and ends their threads. */
    void stop() throws InterruptedException {
        synchronized (this) {
            stopped = true;
        }
        try {
            catchUp(System.nanoTime() + time.toNanos());
        } finally {
            for (EditQueue queue : listeners) {
                if (queue.isOwnThread()) {
                    // A listener that closes the service can catch up only afterwards.
                    queue.finish();
                    continue;
                }
                List<String> missed = queue.stop();
                if (!missed.isEmpty()) {
                    LOG.log(System.Logger.Level.WARNING,
                            "The service has stopped before a listener was told of the edits"
                                    + " of {0} documents, among them {1}",
                            missed.size(), missed.stream().limit(100).toList());
                }
            }
            listeners.clear();
        }
    }

    /** Returns the error after which the service is unreliable, or null. */
    @Nullable
    Throwable fatal() {
        return fatal;
    }

    void crashed(Throwable error) {
        fatal = error;
    }

    void deleted(Deleted data) {
        deletions.accept(data);
    }

    @Override
    public void edited(DocumentEdited edits) {
        for (EditQueue queue : listeners) {
            queue.add(edits);
        }
    }

    @Override
    public void broadcast(DocumentKey document, int operations, long nanos) {
        metrics.broadcast(document, operations, nanos);
    }

    @Override
    public void stored(long nanos, boolean succeeded) {
        metrics.stored(nanos, succeeded);
    }

    @Override
    public void replicaLoaded(DocumentKey document, long nanos) {
        metrics.replicaLoaded(document, nanos);
    }

    @Override
    public void rejected(DocumentKey document, String reason) {
        metrics.rejected(document, reason);
    }

    @Override
    public void deferred(DocumentKey document, String reason) {
        metrics.deferred(document, reason);
    }

    @Override
    public void refused(TokenError reason) {
        metrics.refused(reason);
    }

    @Override
    public void failed(DocumentKey document, String message, Throwable cause) {
        // In most services this is the only monitor, so it must log.
        ServerMonitor.super.failed(document, message, cause);
        metrics.failed(document, message, cause);
    }
}
