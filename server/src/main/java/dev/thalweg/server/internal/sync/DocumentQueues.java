package dev.thalweg.server.internal.sync;

import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.server.internal.session.TenantExecutor;
import java.util.ArrayDeque;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Threads for work on documents. Tasks of one document run one after another in the order in which they were submitted;
 * tasks of different documents run concurrently.
 */
/*
 * There are more threads than processors, so that the operating system divides the processors between long and short
 * tasks.
 */
final class DocumentQueues {
    private static final System.Logger LOG = SafeLog.of(DocumentQueues.class);
    /* Maximum number of tasks of one document before another document gets the thread. */
    private static final int MAX_TURN = 100;
    private static final int KEEP_ALIVE_SECONDS = 10;

    private final ThreadPoolExecutor threads;
    private final TenantExecutor turns;
    private final ScheduledThreadPoolExecutor timers;

    /** @param maxPerTenant number of documents of one tenant that run concurrently, at least 1 */
    DocumentQueues(int maxThreads, int maxPerTenant, ThreadFactory factory) {
        // The thread that was used last gets the next task, so a light load needs few. The turns limit their number.
        threads = new ThreadPoolExecutor(0, Integer.MAX_VALUE, KEEP_ALIVE_SECONDS, TimeUnit.SECONDS,
                new SynchronousQueue<>(), factory, new ThreadPoolExecutor.DiscardPolicy());
        turns = new TenantExecutor(threads, maxThreads, maxPerTenant);
        timers = new ScheduledThreadPoolExecutor(1, factory, new ThreadPoolExecutor.DiscardPolicy());
    }

    /** Runs a task that does not block after some milliseconds. */
    void schedule(int millis, Runnable task) {
        Future<?> _ = timers.schedule(() -> DocumentQueue.run(task), millis, TimeUnit.MILLISECONDS);
    }

    /** Returns an empty queue for a document of a tenant. */
    Executor queue(String tenantId) {
        return new DocumentQueue(tenantId);
    }

    private final class DocumentQueue implements Executor {
        private final String tenantId;
        private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
        private boolean scheduled;

        DocumentQueue(String tenantId) {
            this.tenantId = tenantId;
        }

        @Override
        public void execute(Runnable task) {
            synchronized (tasks) {
                tasks.add(task);
                if (scheduled) {
                    return;
                }
                scheduled = true;
            }
            turns.execute(tenantId, this::work);
        }

        private void work() {
            try {
                Runnable task = next();
                for (int i = 0; task != null; i++) {
                    run(task);
                    task = i < MAX_TURN ? next() : null;
                }
            } finally {
                // Also after an error, which ends the thread but must not block the document.
                boolean more;
                synchronized (tasks) {
                    more = !tasks.isEmpty();
                    scheduled = more;
                }
                if (more) {
                    turns.execute(tenantId, this::work);
                }
            }
        }

        private @Nullable Runnable next() {
            synchronized (tasks) {
                return tasks.poll();
            }
        }

        private static void run(Runnable task) {
            try {
                task.run();
            } catch (RuntimeException e) {
                LOG.log(System.Logger.Level.ERROR, "A task of a document failed", e);
            }
        }
    }

    /** Stops the threads; tasks that have not started are dropped. */
    void stop() {
        timers.shutdownNow();
        threads.shutdownNow();
    }
}
