package dev.thalweg.service.internal.postgres;

import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.server.internal.session.FailureLog;
import dev.thalweg.server.storage.AttachmentStore;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.internal.ExternalBlobs;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Calls an {@link AttachmentStore} with limits of time and concurrency, and knows its health. Thread-safe. */
/*
 * A failure can be that of one key, and a long wait that of a large file. So both only start a probe, which reads the marker
 * of the database. While the probe fails, calls fail at once, and hold neither memory nor the connections of browsers.
 *
 * The probe also runs once a minute, and a wait is long after a second. It fails after ten seconds. An instance makes
 * at most 16 calls at a time, each for at most two minutes, and they can occupy half of request-memory.
 */
final class Bucket implements AutoCloseable {
    private static final System.Logger LOG = SafeLog.of(Bucket.class);
    private static final int MAX_CALLS = 16;
    /* So that one duplicate or deletion leaves room for downloads. */
    private static final int MAX_CALLS_OF_TASK = MAX_CALLS / 2;
    private static final int CALL_SECONDS = 120;
    private static final int PROBE_SECONDS = 10;
    private static final int POLL_MILLIS = 1000;
    private static final int RECOVERY_MILLIS = 250;
    private static final long REPORT_NANOS = TimeUnit.MINUTES.toNanos(5);

    @FunctionalInterface
    interface Call<T extends @Nullable Object> {
        T make(AttachmentStore store) throws IOException;
    }

    @FunctionalInterface
    interface Step<T> {
        void run(T item) throws StoreException;
    }

    private record Failure(String message, long nanos) {}

    private final AttachmentStore store;
    private final AttachmentKeys keys;
    private final Semaphore calls = new Semaphore(MAX_CALLS, true);
    private final ExecutorService threads = Executors
            .newThreadPerTaskExecutor(Thread.ofVirtual().name("thalweg-bucket-", 1).factory());
    /* By action, until that succeeds. A missing permission does not make the probe fail. */
    private final Map<String, Failure> failures = new ConcurrentHashMap<>();
    private CompletableFuture<?> probe = CompletableFuture.completedFuture(true);
    private volatile boolean probed;
    private volatile @Nullable String outage;

    Bucket(AttachmentStore store, AttachmentKeys keys) {
        this.store = store;
        this.keys = keys;
    }

    /**
     * Makes a call, and waits for its result.
     *
     * @param action a verb for messages, such as {@code read}
     */
    <T extends @Nullable Object> T call(String action, Call<T> call) throws StoreException {
        requireAvailable();
        try {
            calls.acquire();
            try {
                requireNoOutage();
                T result = this.<T>await(threads.<T>submit(() -> call.make(store)));
                failures.remove(action);
                return result;
            } finally {
                calls.release();
            }
        } catch (ExecutionException | TimeoutException | RejectedExecutionException e) {
            String message = "The bucket cannot " + action + " attachments: " + describe(e, CALL_SECONDS);
            if (FailureLog.SHARED.isNew(message, e)) {
                LOG.log(System.Logger.Level.ERROR, message, e);
            }
            failures.put(action, new Failure(message, System.nanoTime()));
            var _ = probe();
            throw ExternalBlobs.Unavailable.because(message);
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    private <T extends @Nullable Object> T await(Future<T> running)
            throws StoreException, InterruptedException, ExecutionException, TimeoutException {
        try {
            for (int waited = 0; waited < CALL_SECONDS * 1000 && !isDone(running, POLL_MILLIS); waited += POLL_MILLIS) {
                requireNoOutage();
                var _ = probe();
            }
            return running.get(0, TimeUnit.SECONDS);
        } finally {
            running.cancel(true);
        }
    }

    private static boolean isDone(Future<?> future, long millis) throws InterruptedException {
        try {
            future.get(millis, TimeUnit.MILLISECONDS);
            return true;
        } catch (ExecutionException | TimeoutException e) {
            return future.isDone();
        }
    }

    /** Runs a step for all items, several at a time. If steps fail, it throws after the others have run. */
    <T> void forEach(Collection<T> items, Step<T> step) throws StoreException {
        requireAvailable();
        List<Callable<T>> tasks = items.stream().<Callable<T>>map(item -> () -> {
            requireNoOutage();
            step.run(item);
            return item;
        }).toList();
        try (ExecutorService workers = Executors.newFixedThreadPool(MAX_CALLS_OF_TASK, Thread.ofVirtual().factory())) {
            for (Future<T> result : workers.invokeAll(tasks)) {
                result.get();
            }
        } catch (ExecutionException e) {
            throw e.getCause() instanceof StoreException cause ? cause : new StoreException(e.toString(), e);
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    private static StoreException interrupted(InterruptedException cause) {
        Thread.currentThread().interrupt();
        return new StoreException("interrupted while waiting for the bucket", cause);
    }

    /** Throws during an outage. It waits for the first probe, and briefly for one that could end an outage. */
    void requireAvailable() throws StoreException {
        try {
            if (!probed || outage != null) {
                var _ = isDone(probe(), probed ? RECOVERY_MILLIS : Long.MAX_VALUE);
            }
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
        requireNoOutage();
    }

    private void requireNoOutage() throws StoreException {
        String reason = outage;
        if (reason != null) {
            throw ExternalBlobs.Unavailable.because(reason);
        }
    }

    /** Starts a probe unless one is running, and returns its end. */
    synchronized Future<?> probe() {
        if (probe.isDone() && !threads.isShutdown()) {
            Future<Boolean> reading = threads.submit(this::findMarker, true);
            probe = CompletableFuture.runAsync(() -> conclude(reading), threads);
        }
        return probe;
    }

    /* With a wrong prefix, all attachments would count as lost, and erasures would succeed without deleting any. */
    private void findMarker() {
        try (InputStream found = store.open(keys.marker())) {
            if (found == null && keys.anyUsed()) {
                throw new IOException("it lacks the object " + keys.marker()
                        + ", so it is not the bucket and prefix that have the attachments of this database");
            }
            if (found == null) {
                store.put(keys.marker(), new byte[0]);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        } catch (StoreException e) {
            throw new UncheckedIOException("its keys cannot be read from the database", new IOException(e));
        }
    }

    private void conclude(Future<?> reading) {
        try {
            reading.get(PROBE_SECONDS, TimeUnit.SECONDS);
            if (outage != null) {
                LOG.log(System.Logger.Level.INFO, "The bucket of attachments is available again");
                failures.clear();
            }
            outage = null;
        } catch (ExecutionException | TimeoutException e) {
            String reason = "The bucket of attachments is not available: " + describe(e, PROBE_SECONDS);
            if (outage == null && !threads.isShutdown()) {
                LOG.log(System.Logger.Level.ERROR, reason, e.getCause());
            }
            outage = reason;
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        } finally {
            probed = true;
            reading.cancel(true);
        }
    }

    private static String describe(Exception failure, int seconds) {
        Throwable cause = failure.getCause();
        return failure instanceof TimeoutException ? "it has not responded within " + seconds + " s"
                : cause instanceof IOException || cause instanceof UncheckedIOException
                        ? String.valueOf(cause.getMessage()) : "the log of the service has the cause";
    }

    boolean isDown() {
        return outage != null;
    }

    /** Returns the reason for an outage or a recent failure, or null. */
    @Nullable
    String problem() {
        String reason = outage;
        return reason != null ? reason
                : failures.values().stream().filter(failure -> System.nanoTime() - failure.nanos() < REPORT_NANOS)
                        .map(Failure::message).findFirst().orElse(null);
    }

    @Override
    public synchronized void close() {
        threads.shutdownNow();
    }
}
