package dev.thalweg.spring.internal.rows;

import dev.thalweg.spring.internal.rows.transaction.CommitListeners;
import dev.thalweg.spring.internal.rows.transaction.ConnectionLimits;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The threads of all links. Those that work in the background are few, so that edits get their turn at the connections. */
public final class LinkThreads {
    private final ThreadFactory factory = Thread.ofPlatform().name("thalweg-rows-", 1).daemon()
            .inheritInheritableThreadLocals(false).factory();
    private final ClassLoader loader = Thread.currentThread().getContextClassLoader();

    final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(this::thread);
    public final ExecutorService calls = Executors.newCachedThreadPool(this::thread);
    public final ExecutorService polls = pool(2);
    public final ExecutorService refreshes = pool(3);
    /** For the refreshes that the application asks for. A job's thousands must not delay those of open forms. */
    final ExecutorService requests = pool(1);
    /** Looks for the documents of new rows. */
    final ExecutorService insertions = pool(1);
    /** Limits how many of the {@link #calls} are in a transaction. */
    public final ConnectionLimits connections;
    /** Watches the {@link #calls} that have committed, and still have their connection. */
    public final CommitListeners listeners = new CommitListeners();

    /** @param maxConnections of each pool; null for half of it */
    public LinkThreads(@Nullable Integer maxConnections) {
        connections = new ConnectionLimits(maxConnections);
    }

    private Thread thread(Runnable work) {
        Thread thread = factory.newThread(work);
        thread.setContextClassLoader(loader);
        return thread;
    }

    private ExecutorService pool(int size) {
        return new ThreadPoolExecutor(size, size, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), this::thread,
                new ThreadPoolExecutor.DiscardPolicy());
    }

    /** Drops the waiting work, and interrupts none that has begun. */
    public void close() {
        calls.shutdown();
        timer.shutdown();
        for (ExecutorService pool : List.of(polls, refreshes, requests, insertions)) {
            pool.shutdown();
            ((ThreadPoolExecutor) pool).getQueue().clear();
        }
    }
}
