package dev.thalweg.server.internal.sync;

import dev.thalweg.ephemeral.EphemeralState;
import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.replication.Journal;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.sync.HubSettings;
import dev.thalweg.sync.SyncHub;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A local-first document and its sync server ({@code SyncHub}), which is loaded from the journal on demand. */
/*
 * All methods except the constructor run in the document's queue, or while no task of the document is waiting or
 * running.
 */
final class OpenDocument {
    private static final System.Logger LOG = SafeLog.of(OpenDocument.class);
    /* Memory of a document per byte of its records, which are compressed. */
    private static final int EXPANSION = 5;

    final DocumentKey key;
    final Executor queue;
    /** Submitted tasks that have not completed; guarded by the lock of the service. */
    int tasks;
    /** {@link System#nanoTime} in milliseconds when the document became unused; guarded by the lock of the service. */
    long unusedSince;
    /** The same clock when the document was last compared with the journal; guarded by the lock of the service. */
    long refreshedAt;
    /** The result of {@link #memory} when the service last counted it; guarded by the lock of the service. */
    double counted;

    /** Clients that read more slowly than others write; guarded by the lock of the service. */
    int slowListeners;
    /** Tasks that wait for these clients; guarded by the lock of the service. */
    final List<Runnable> delayed = new ArrayList<>();

    private final DocumentJournal journal;
    private final HubSettings settings;
    private final List<Outcome<SyncHub>> waiting = new ArrayList<>();
    /* Clients that left before the hub was last unloaded. */
    private final EphemeralState departures;
    private @Nullable SyncHub hub;

    /**
     * @param outcomes submits a task of this document
     * @param refusal returns why there is no memory for this document, or null if there is some
     */
    OpenDocument(DocumentKey key, Executor queue, Journal journal, Object lock,
            Executor outcomes, HubSettings settings, Supplier<@Nullable Failure> refusal, EphemeralState departures) {
        this.key = key;
        this.queue = queue;
        this.settings = settings.withRefusal(refusal);
        this.departures = departures;
        this.journal = new DocumentJournal(journal, lock, outcomes, refusal);
    }

    /** Returns the hub as soon as it is loaded. */
    void use(Outcome<SyncHub> outcome) {
        SyncHub loaded = hub;
        if (loaded != null && loaded.failure() == null) {
            outcome.succeeded(loaded);
            return;
        }
        hub = null;
        waiting.add(outcome);
        if (waiting.size() == 1) {
            journal.loading(true);
            SyncHub.open(journal, SyncService.stream(key), settings, new Outcome<>() {
                @Override
                public void succeeded(SyncHub opened) {
                    journal.loading(false);
                    opened.damage().forEach(
                            damage -> LOG.log(System.Logger.Level.WARNING, "Skipped a damaged record: {0}", damage));
                    opened.restoreDepartures(departures);
                    hub = opened;
                    takeWaiting().forEach(each -> each.succeeded(opened));
                }

                @Override
                public void failed(Failure failure) {
                    journal.loading(false);
                    Failure passing = new Failure(503, failure.message(), true, failure.retryAfterMillis());
                    takeWaiting().forEach(each -> each.failed(passing));
                }
            });
        }
    }

    private List<Outcome<SyncHub>> takeWaiting() {
        List<Outcome<SyncHub>> all = List.copyOf(waiting);
        waiting.clear();
        return all;
    }

    /** Compares the document with the journal if it is loaded. */
    void refresh() {
        if (hub != null) {
            hub.refresh();
        }
    }

    /** Completes pending requests, closes the hub, and calls back. The next request loads the document again. */
    void release(Failure why, Runnable released) {
        if (hub == null && waiting.isEmpty()) {
            released.run();
            return;
        }
        use(new Outcome<>() {
            @Override
            public void succeeded(SyncHub loaded) {
                loaded.close(why, released);
            }

            @Override
            public void failed(Failure failure) {
                released.run();
            }
        });
    }

    /** Returns whether there are journal calls without an outcome. */
    boolean isJournalBusy() {
        return journal.isBusy();
    }

    /** Returns whether there are subscribed clients or journal calls without an outcome. */
    boolean isInUse() {
        SyncHub loaded = hub;
        return journal.isBusy() || loaded != null && !loaded.isIdle();
    }

    /** Returns the estimated memory in bytes. */
    double memory() {
        SyncHub loaded = hub;
        return loaded == null ? EXPANSION * journal.bytes() : loaded.memory();
    }

    /** Returns whether the document has no content. */
    boolean isEmpty() {
        SyncHub loaded = hub;
        return loaded == null || loaded.isEmpty();
    }

    /** Returns the clients that left last, for the next instance of this document. */
    EphemeralState departures() {
        SyncHub loaded = hub;
        return loaded == null ? departures : loaded.departures();
    }
}
