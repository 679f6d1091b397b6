package dev.thalweg.service.internal.retention;

import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.ManagedStore;
import dev.thalweg.server.storage.StoreException;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Deletes, in the background, operations that an acknowledged summary covers, summaries that were replaced, and objects
 * that no summary contains, when they are older than the retention time. Nothing is deleted from a document without a
 * summary of that age.
 */
public final class Retention implements AutoCloseable {
    private static final System.Logger LOG = SafeLog.of(Retention.class);
    private static final int PAGE = 1000;
    private static final long STOP_MILLIS = 10_000;
    /* The number of runs per retention time, which data can therefore exceed by a thirtieth. */
    private static final int RUNS = 30;
    private static final Duration LONGEST_INTERVAL = Duration.ofDays(1);

    private final ManagedStore store;
    private final Duration interval;
    private final LongSupplier clock;
    private final Consumer<Deleted> monitor;
    private final Pause pause = new Pause();
    private final DocumentCleaner cleaner;
    private final Thread thread = new Thread(this::work, "thalweg-retention");

    private Retention(ManagedStore store, Duration retention, LongSupplier clock, Consumer<Deleted> monitor) {
        this.store = store;
        this.clock = clock;
        this.monitor = monitor;
        Duration part = retention.dividedBy(RUNS);
        interval = part.compareTo(LONGEST_INTERVAL) < 0 ? part : LONGEST_INTERVAL;
        cleaner = new DocumentCleaner(store, retention, pause);
        thread.setDaemon(true);
    }

    /**
     * Starts to delete old data, immediately and then at regular intervals.
     *
     * @param store must stay open until {@link #close}
     * @param retention age up to which everything is kept, at least a second
     * @param clock returns milliseconds since 1970
     * @param monitor called after each document from which something was deleted
     */
    public static Retention start(ManagedStore store, Duration retention, LongSupplier clock,
            Consumer<Deleted> monitor) {
        Retention started = new Retention(store, retention, clock, monitor);
        started.thread.start();
        return started;
    }

    private void work() {
        try {
            while (true) {
                run();
                pause.sleep(interval.toNanos());
            }
        } catch (InterruptedException e) {
            LOG.log(System.Logger.Level.DEBUG, "The deletion of old data has ended");
        }
    }

    private void run() throws InterruptedException {
        try (AutoCloseable reservation = store.reserveCleaning()) {
            if (reservation != null) {
                cleanAll();
            }
        } catch (InterruptedException e) {
            throw e;
        } catch (Exception e) {
            LOG.log(System.Logger.Level.WARNING, "Old data is deleted later: {0}", e.getMessage());
        }
    }

    private void cleanAll() throws StoreException, InterruptedException {
        Deleted total = Deleted.NOTHING;
        DocumentKey last = null;
        while (true) {
            List<DocumentKey> page = page(last);
            if (page.isEmpty()) {
                break;
            }
            for (DocumentKey document : page) {
                total = total.plus(clean(document));
                last = document;
            }
        }
        if (!total.equals(Deleted.NOTHING)) {
            LOG.log(System.Logger.Level.INFO, "Deleted {0} operations, {1} summaries and {2} objects that were too old",
                    total.operations(), total.summaries(), total.objects());
        }
    }

    private List<DocumentKey> page(@Nullable DocumentKey after) throws StoreException {
        return store.documents(after, PAGE);
    }

    private Deleted clean(DocumentKey document) throws StoreException, InterruptedException {
        try {
            Deleted deleted = cleaner.clean(document, (double) clock.getAsLong());
            if (!deleted.equals(Deleted.NOTHING)) {
                monitor.accept(deleted);
            }
            return deleted;
        } catch (ProtocolException | RuntimeException e) {
            LOG.log(System.Logger.Level.ERROR, "Cannot delete old data of " + document, e);
            return Deleted.NOTHING;
        }
    }

    /** Stops after the current transaction. Further calls do nothing. */
    @Override
    public void close() {
        pause.end();
        try {
            thread.join(STOP_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
