package dev.thalweg.service.internal.operations;

import dev.thalweg.server.ServerMonitor;
import dev.thalweg.server.storage.DocumentKey;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Returns the memory of closed documents to the operating system while nobody edits. The JVM would keep it, in case that
 * it needs as much again.
 */
public final class IdleMemory implements ServerMonitor, AutoCloseable {
    private static final int INTERVAL_SECONDS = 10;
    /* Together they use some 20 MB, which is worth a pause of about 0.1 s. */
    private static final int DOCUMENTS = 1000;

    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(task -> {
        Thread thread = new Thread(task, "thalweg-idle-memory");
        thread.setDaemon(true);
        return thread;
    });
    private final AtomicInteger closed = new AtomicInteger();
    private volatile boolean edited;

    /** Starts to observe. */
    public IdleMemory() {
        var _ = timer.scheduleWithFixedDelay(this::check, INTERVAL_SECONDS, INTERVAL_SECONDS, TimeUnit.SECONDS);
    }

    private void check() {
        if (!edited && closed.get() >= DOCUMENTS) {
            closed.set(0);
            System.gc();
        }
        edited = false;
    }

    @Override
    public void broadcast(DocumentKey document, int operations, long nanos) {
        edited = true;
    }

    @Override
    public void unloaded(DocumentKey document) {
        closed.incrementAndGet();
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
