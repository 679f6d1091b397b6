package dev.thalweg.server.storage.internal;

import dev.thalweg.jvm.internal.SafeLog;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Whether a store can be written, judged by the writes that fail or wait. A problem is logged once, and the store is
 * probed until it accepts data again. Thread-safe.
 */
/*
 * A write can also fail because of its own document, which must not stop all others. So a failure only starts a probe,
 * whose result counts.
 */
public final class WriteHealth implements AutoCloseable {
    /** A store that has one. Its users report the writes that go to the same disk or database. */
    public interface Store {
        /** Returns it. */
        WriteHealth writeHealth();
    }

    /**
     * Why nothing can be written.
     *
     * @param reason for clients
     * @param cause for the log
     */
    public record Problem(String reason, String cause) {}

    /** Tests a store. */
    @FunctionalInterface
    public interface Probe {
        /** Makes a durable write, and returns null if that has succeeded. */
        @Nullable
        Problem run();
    }

    /** A write that is in progress until it is closed. */
    public final class Write implements AutoCloseable {
        private final long start = System.nanoTime();

        private Write() {}

        @Override
        public void close() {
            writes.remove(this);
        }
    }

    /** The time in milliseconds after which a write that still waits is a problem. */
    public static final long PATIENCE_MILLIS = 15_000;

    private static final System.Logger LOG = SafeLog.of(WriteHealth.class);
    private static final int PROBE_MILLIS = 1000;

    private final String name;
    private final Probe probe;
    private final long patienceMillis;
    private final Set<Write> writes = ConcurrentHashMap.newKeySet();
    private volatile @Nullable String problem;
    /* Guarded by this, like the next two. */
    private @Nullable Thread prober;
    private boolean doubted;
    private boolean closed;

    /** @param name begins sentences, for example "The service's disk" */
    public WriteHealth(String name, long patienceMillis, Probe probe) {
        this.name = name;
        this.patienceMillis = patienceMillis;
        this.probe = probe;
    }

    /** Notes that a write begins. */
    public Write begin() {
        Write write = new Write();
        writes.add(write);
        return write;
    }

    /** Returns the reason why nothing can be written, for clients, or null. Does not block. */
    public @Nullable String problem() {
        if (problem == null && isWaiting()) {
            failed(new Problem(name + " does not complete writes", "one has waited for " + patienceMillis + " ms"));
        }
        return problem;
    }

    private boolean isWaiting() {
        long limit = System.nanoTime() - TimeUnit.MILLISECONDS.toNanos(patienceMillis);
        for (Write write : writes) {
            if (write.start - limit < 0) {
                return true;
            }
        }
        return false;
    }

    /** Notes a failure that certainly affects all writes. */
    public synchronized void failed(Problem found) {
        if (problem == null && !closed) {
            LOG.log(System.Logger.Level.ERROR,
                    found.reason() + ". Clients keep their edits until it can be written again. Cause: "
                            + found.cause());
        }
        problem = found.reason();
        doubt();
    }

    /** Notes a failure that may affect all writes. */
    public synchronized void doubt() {
        doubted = true;
        if (prober == null && !closed) {
            prober = Thread.ofPlatform().name("thalweg-store-probe").daemon().start(this::examine);
        }
    }

    private void examine() {
        try {
            do {
                TimeUnit.MILLISECONDS.sleep(PROBE_MILLIS);
                runProbe();
            } while (!finish());
        } catch (InterruptedException e) {
            // The store has been closed.
        }
    }

    private void runProbe() {
        synchronized (this) {
            doubted = false;
        }
        Problem found;
        Write write = begin();
        try (write) {
            found = probe.run();
        } catch (RuntimeException e) {
            found = new Problem(name + " cannot be written", e.toString());
        }
        if (found != null) {
            failed(found);
        } else {
            recovered();
        }
    }

    private synchronized void recovered() {
        if (problem != null && !isWaiting()) {
            LOG.log(System.Logger.Level.INFO, name + " can be written again");
            problem = null;
        }
    }

    private synchronized boolean finish() {
        if (!closed && (doubted || problem != null)) {
            return false;
        }
        prober = null;
        return true;
    }

    @Override
    public synchronized void close() {
        closed = true;
        if (prober != null) {
            prober.interrupt();
        }
    }
}
