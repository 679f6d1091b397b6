package dev.thalweg.server.internal.session;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Runs the tasks of many tenants on shared threads. Tenants take turns, and each can occupy only some of the threads,
 * so that the tasks of one do not delay those of others.
 */
public final class TenantExecutor {
    /** The tenant of requests without a valid token, which get a quarter of the threads. */
    public static final String ANONYMOUS = "";

    private static final class TenantQueue {
        final Deque<Runnable> waiting = new ArrayDeque<>();
        int running;
    }

    private final Executor threads;
    private final int total;
    private final int perTenant;
    /* Tenants with waiting tasks, in the order of their turns. */
    private final Map<String, TenantQueue> queues = new LinkedHashMap<>();
    private int running;

    /**
     * @param total number of threads
     * @param perTenant number of threads that one tenant can occupy
     */
    public TenantExecutor(Executor threads, int total, int perTenant) {
        this.threads = threads;
        this.total = total;
        this.perTenant = perTenant;
    }

    /** Runs a task after those that the same tenant submitted before. */
    public void execute(String tenant, Runnable task) {
        synchronized (this) {
            queues.computeIfAbsent(tenant, absent -> new TenantQueue()).waiting.add(task);
        }
        start();
    }

    private void start() {
        while (startOne()) {
            // As long as there are free threads and waiting tasks.
        }
    }

    private boolean startOne() {
        String tenant;
        TenantQueue queue;
        Runnable task;
        synchronized (this) {
            tenant = running < total ? next() : null;
            if (tenant == null) {
                return false;
            }
            // Moved to the end, so that the others have their turns first.
            queue = Objects.requireNonNull(queues.remove(tenant));
            queues.put(tenant, queue);
            task = queue.waiting.remove();
            queue.running++;
            running++;
        }
        threads.execute(() -> {
            try {
                task.run();
            } finally {
                finished(tenant, queue);
            }
        });
        return true;
    }

    private @Nullable String next() {
        for (Map.Entry<String, TenantQueue> queue : queues.entrySet()) {
            int most = queue.getKey().equals(ANONYMOUS) ? Math.max(1, total / 4) : perTenant;
            if (queue.getValue().running < most && !queue.getValue().waiting.isEmpty()) {
                return queue.getKey();
            }
        }
        return null;
    }

    private void finished(String tenant, TenantQueue queue) {
        synchronized (this) {
            running--;
            if (--queue.running == 0 && queue.waiting.isEmpty()) {
                queues.remove(tenant);
            }
        }
        start();
    }
}
