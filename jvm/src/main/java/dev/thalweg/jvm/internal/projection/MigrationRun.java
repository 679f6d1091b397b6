package dev.thalweg.jvm.internal.projection;

import dev.thalweg.jvm.Migration;
import dev.thalweg.jvm.MigrationProgress;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.jvm.internal.FeedReader.Entry;
import dev.thalweg.jvm.internal.FeedReader.Page;
import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.jvm.internal.client.ClientSettings;
import dev.thalweg.jvm.internal.client.DocumentManager;
import dev.thalweg.jvm.internal.client.DocumentOpener;
import dev.thalweg.protocol.internal.ReservedIds;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;

/** One pass of a {@link Migration} over the documents that are pending in its feed. */
/*
 * A document that fails is not reported as handled, so it stays pending. One that is edited becomes pending again. If
 * another process takes the feed over during a pass, both continue; the service stores only one edit of a document.
 */
public final class MigrationRun {
    private static final System.Logger LOG = SafeLog.of(Migration.class);
    private static final int THREADS = 4;
    /* The service keeps other processes away for six seconds after a poll. */
    private static final long POLL_MILLIS = 1000;

    private final Migration<?> migration;
    private final Feed feed;
    private final DocumentOpener documents;
    private final CompletableFuture<MigrationProgress> result;
    private final Queue<Entry> handled = new ConcurrentLinkedQueue<>();
    private final Map<String, String> failed = new ConcurrentHashMap<>();
    private final LongAdder changed = new LongAdder();
    private final LongAdder unchanged = new LongAdder();
    private final LongAdder visited = new LongAdder();

    /** @param result ends the pass if it is completed or cancelled */
    public MigrationRun(Migration<?> migration, DocumentManager manager, DocumentOpener documents,
            CompletableFuture<MigrationProgress> result) {
        this.migration = migration;
        this.feed = new Feed(manager, Feed.ofMigration(migration.name()), 0);
        this.documents = documents;
        this.result = result;
    }

    /** Returns the result. */
    public CompletableFuture<MigrationProgress> start() {
        Thread.ofVirtual().name("thalweg-migration-" + migration.name())
                .start(() -> run(Executors.newFixedThreadPool(THREADS, Thread.ofVirtual().factory())));
        return result;
    }

    /** Makes the pass, closes the workers and completes the result. Blocks. */
    public void run(ExecutorService workers) {
        try {
            try (workers) {
                pass(workers);
            }
            var _ = poll("", true);
            result.complete(progress(0));
        } catch (Throwable e) {
            result.completeExceptionally(cause(e));
        }
    }

    private void pass(ExecutorService workers) throws ExecutionException, InterruptedException {
        try {
            Page page = page("");
            long total = page.backlog();
            while (!result.isDone()) {
                CountDownLatch left = new CountDownLatch(page.entries().size());
                page.entries().forEach(entry -> workers.execute(() -> visit(entry, left)));
                boolean done;
                do {
                    done = left.await(POLL_MILLIS, TimeUnit.MILLISECONDS);
                    var _ = poll("", false);
                    migration.listener().accept(progress(Math.max(0, total - visited.sum())));
                } while (!done);
                String after = page.next();
                if (after == null) {
                    return;
                }
                page = page(after);
            }
        } finally {
            workers.shutdownNow();
        }
    }

    /* Waits while another process runs the migration. */
    private Page page(String after) throws ExecutionException, InterruptedException {
        Page page = poll(after, false);
        while (!page.active() && !result.isDone()) {
            Thread.sleep(POLL_MILLIS);
            page = poll(after, false);
        }
        return page;
    }

    private Page poll(String after, boolean release) throws ExecutionException, InterruptedException {
        List<Entry> reported = new ArrayList<>();
        for (Entry entry = handled.poll(); entry != null; entry = handled.poll()) {
            reported.add(entry);
        }
        return feed.poll(reported, after, release).get();
    }

    private void visit(Entry entry, CountDownLatch left) {
        try {
            if (result.isDone()) {
                return;
            }
            if (ReservedIds.selects(migration.documents(), entry.id())) {
                (new DocumentMigration<>(migration, entry.id(), documents).run() ? changed : unchanged).increment();
            }
            handled.add(entry);
        } catch (DocumentMigration.Deleted e) {
            handled.add(entry);
        } catch (Exception | Error e) {
            Throwable cause = cause(e);
            ClientSettings settings = documents.settings();
            failed.put(entry.id(), cause instanceof ServiceException ? String.valueOf(cause.getMessage())
                    : cause.toString());
            LOG.log(result.isDone() ? System.Logger.Level.DEBUG : System.Logger.Level.WARNING,
                    "The migration " + migration.name() + " failed for the document " + entry.id()
                            + (settings.addedTenant() ? " of the tenant " + settings.tenantId() : ""),
                    cause);
        } finally {
            visited.increment();
            left.countDown();
        }
    }

    private static Throwable cause(Throwable e) {
        return e instanceof ExecutionException ? Objects.requireNonNullElse(e.getCause(), e) : e;
    }

    private MigrationProgress progress(long remaining) {
        return new MigrationProgress(changed.sum(), unchanged.sum(), remaining, failed);
    }
}
