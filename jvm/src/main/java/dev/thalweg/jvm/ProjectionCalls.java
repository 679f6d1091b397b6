package dev.thalweg.jvm;

import dev.thalweg.jvm.internal.SafeLog;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * The threads that call the handler of a projection. A slow call gives its place to other documents, and one that exceeds
 * the time limit is interrupted. Thread-safe.
 */
/* An interrupt does not end every call, for example not one that reads from a socket. So its thread is replaced. */
final class ProjectionCalls {
    private static final System.Logger LOG = SafeLog.of(Projection.class);
    private static final int THREADS = 4;
    /* If even more calls are slow, the destination has failed, and further calls would only use up memory. */
    private static final int MAX_SLOW = 60;
    private static final Duration SLOW = Duration.ofSeconds(10);

    /* Its fields are guarded by the enclosing object. */
    private static final class Call {
        final String documentId;
        final Thread thread = Thread.currentThread();
        final long started = System.nanoTime();
        boolean slow;
        boolean interrupted;

        Call(String documentId) {
            this.documentId = documentId;
        }
    }

    private final String name;
    private final Duration limit;
    private final ThreadPoolExecutor workers;
    private final Set<Call> running = ConcurrentHashMap.newKeySet();

    ProjectionCalls(String name, Duration limit, ThreadFactory threads) {
        this.name = name;
        this.limit = limit;
        workers = new ThreadPoolExecutor(THREADS, THREADS, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), threads);
    }

    void execute(String documentId, Runnable task) {
        workers.execute(() -> {
            Call call = new Call(documentId);
            running.add(call);
            try {
                task.run();
            } finally {
                ended(call);
            }
        });
    }

    private synchronized void ended(Call call) {
        running.remove(call);
        if (call.slow) {
            resize();
        }
    }

    /** Looks for calls that take too long. Called regularly. */
    synchronized void check() {
        for (Call call : running) {
            Duration time = Duration.ofNanos(System.nanoTime() - call.started);
            boolean overdue = time.compareTo(limit) >= 0;
            if (!call.slow && (overdue || time.compareTo(SLOW) >= 0)) {
                call.slow = true;
                resize();
                LOG.log(System.Logger.Level.WARNING, "The projection {0} has been handling the document {1} for {2} ms."
                        + " Other documents continue meanwhile.", name, call.documentId,
                        Long.toString(time.toMillis()));
            }
            if (overdue && !call.interrupted) {
                call.interrupted = true;
                call.thread.interrupt();
            }
        }
    }

    private void resize() {
        int size = THREADS + Math.min(MAX_SLOW, slow().size());
        // The core size must never exceed the maximum.
        workers.setMaximumPoolSize(Math.max(size, workers.getCorePoolSize()));
        workers.setCorePoolSize(size);
        workers.setMaximumPoolSize(size);
    }

    /** Returns the ids of the documents whose calls are slow. */
    synchronized List<String> slow() {
        return running.stream().filter(call -> call.slow).map(call -> call.documentId).sorted().toList();
    }

    /** Starts no further calls, and returns whether the others have ended in time. */
    boolean finish(long seconds) throws InterruptedException {
        workers.shutdown();
        return workers.awaitTermination(seconds, TimeUnit.SECONDS);
    }

    /** Interrupts the remaining calls. */
    void abort() {
        var unused = workers.shutdownNow();
    }
}
