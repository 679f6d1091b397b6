package dev.thalweg.jvm.internal.projection;

import dev.thalweg.jvm.Projection;
import dev.thalweg.jvm.internal.FeedReader.DocumentId;
import dev.thalweg.jvm.internal.SafeLog;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The threads that call the handler of a projection. A slow call gives its place to other documents, and one that exceeds
 * the time limit is interrupted. Tenants take turns. Thread-safe.
 */
/* An interrupt does not end every call, for example not one that reads from a socket. So its thread is replaced. */
public final class ProjectionCalls {
    private static final System.Logger LOG = SafeLog.of(Projection.class);
    private static final int THREADS = 4;
    /* Only for tenants without a running call, so that these need not wait for the calls of a busy one. */
    private static final int SPARE_THREADS = 4;
    /* A tenant whose calls hang must leave most of MAX_SLOW to the others. */
    private static final int MAX_OF_ONE_TENANT = 8;
    private static final long IDLE_SECONDS = 10;
    /* If even more calls are slow, the destination has failed, and further calls would only use up memory. */
    private static final int MAX_SLOW = 60;
    private static final Duration SLOW = Duration.ofSeconds(10);

    /* Its fields are guarded by the enclosing object. */
    private static final class Call {
        final DocumentId document;
        final Runnable task;
        /* Null until it has begun. */
        @Nullable
        Thread thread;
        long started;
        boolean slow;
        boolean interrupted;

        Call(DocumentId document, Runnable task) {
            this.document = document;
            this.task = task;
        }
    }

    private final String name;
    private final Duration limit;
    private final int maxOfTenant;
    private final ThreadPoolExecutor workers;
    private final List<Call> running = new ArrayList<>();
    /* By tenant, in the order of their turns. No queue is empty. */
    private final Map<String, Queue<Call>> waiting = new LinkedHashMap<>();

    public ProjectionCalls(String name, Duration limit, boolean severalTenants, ThreadFactory threads) {
        this.name = name;
        this.limit = limit;
        maxOfTenant = severalTenants ? MAX_OF_ONE_TENANT : Integer.MAX_VALUE;
        workers = new ThreadPoolExecutor(0, Integer.MAX_VALUE, IDLE_SECONDS, TimeUnit.SECONDS, new SynchronousQueue<>(),
                threads);
    }

    public synchronized void execute(DocumentId document, Runnable task) {
        waiting.computeIfAbsent(document.tenant(), tenant -> new ArrayDeque<>()).add(new Call(document, task));
        dispatch();
    }

    private void dispatch() {
        for (Call call = next(); call != null; call = next()) {
            Call first = call;
            workers.execute(() -> work(first));
        }
    }

    /* Returns the call whose turn it is, which then counts as running, or null if none may start. */
    private @Nullable Call next() {
        long counted = running.size() - Math.min(MAX_SLOW, running.stream().filter(call -> call.slow).count());
        if (counted >= THREADS + SPARE_THREADS || workers.isShutdown()) {
            return null;
        }
        for (String tenant : waiting.keySet()) {
            long own = running.stream().filter(call -> call.document.tenant().equals(tenant)).count();
            if (own == 0 || counted < THREADS && own < maxOfTenant) {
                return take(tenant);
            }
        }
        return null;
    }

    private Call take(String tenant) {
        Queue<Call> queue = Objects.requireNonNull(waiting.remove(tenant));
        Call call = queue.remove();
        if (!queue.isEmpty()) {
            waiting.put(tenant, queue);
        }
        running.add(call);
        return call;
    }

    private void work(Call first) {
        for (Call call = first; call != null; call = ended(call)) {
            begin(call);
            try {
                call.task.run();
            } catch (RuntimeException | Error e) {
                LOG.log(System.Logger.Level.ERROR, "A call of the projection " + name + " has failed", e);
            }
        }
    }

    private synchronized void begin(Call call) {
        call.thread = Thread.currentThread();
        call.started = System.nanoTime();
    }

    /* Returns the next call for the same thread. */
    private synchronized @Nullable Call ended(Call call) {
        running.remove(call);
        // An interrupt was meant for the call that has ended.
        Thread.interrupted();
        return next();
    }

    /** Looks for calls that take too long. Called regularly. */
    public synchronized void check() {
        for (Call call : running) {
            if (call.thread == null) {
                continue;
            }
            Duration time = Duration.ofNanos(System.nanoTime() - call.started);
            boolean overdue = time.compareTo(limit) >= 0;
            if (!call.slow && (overdue || time.compareTo(SLOW) >= 0)) {
                call.slow = true;
                LOG.log(System.Logger.Level.WARNING, "The projection {0} has been handling the document {1} for {2} ms."
                        + " Other documents continue meanwhile.", name, call.document.toString(),
                        Long.toString(time.toMillis()));
            }
            if (overdue && !call.interrupted) {
                call.interrupted = true;
                call.thread.interrupt();
            }
        }
        dispatch();
    }

    /** Returns the ids of the documents whose calls are slow. */
    public synchronized List<String> slow() {
        return running.stream().filter(call -> call.slow).map(call -> call.document.toString()).sorted().toList();
    }

    /** Starts no further calls, and returns whether the others have ended in time. */
    public boolean finish(long seconds) throws InterruptedException {
        workers.shutdown();
        return workers.awaitTermination(seconds, TimeUnit.SECONDS);
    }

    /** Interrupts the remaining calls. */
    public void abort() {
        var _ = workers.shutdownNow();
    }
}
