package dev.thalweg.embedded.internal;

import dev.thalweg.byzantine.ByzantineLimits;
import dev.thalweg.byzantine.EntryCheck;
import dev.thalweg.embedded.internal.Shutdown.Part;
import dev.thalweg.jvm.journal.BlockingJournal;
import dev.thalweg.jvm.journal.QueuedJournal;
import dev.thalweg.jvm.signing.JvmSignatures;
import dev.thalweg.replication.Journal;
import dev.thalweg.replication.MemoryJournal;
import dev.thalweg.server.Limit;
import dev.thalweg.server.ResourceLimits;
import dev.thalweg.server.ServerException;
import dev.thalweg.server.ServerSettings;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.auth.internal.DocumentIndex;
import dev.thalweg.server.auth.internal.SharedJournal;
import dev.thalweg.server.internal.ServerAccess;
import dev.thalweg.server.internal.ServerExtensions;
import dev.thalweg.server.storage.ManagedStore;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.internal.MemoryStore;
import dev.thalweg.server.storage.internal.ServerStore;
import dev.thalweg.server.storage.internal.WriteHealth;
import dev.thalweg.service.internal.postgres.DocumentLease;
import dev.thalweg.service.internal.postgres.PostgresAttachments;
import dev.thalweg.service.internal.retention.CollectionScan;
import dev.thalweg.service.internal.retention.Deleted;
import dev.thalweg.service.internal.retention.Retention;
import dev.thalweg.service.internal.retention.ServiceSummaries;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** Starts the parts that every service has, whether it is a program or embedded, and adds them to its shutdown. */
public final class ServiceParts {
    /** Validates the entries of signed documents. */
    public static final EntryCheck ENTRIES = new EntryCheck(JvmSignatures.VERIFIER, JvmSignatures.HASHING,
            ByzantineLimits.DEFAULT);

    /* The default of the service, and the folder that the manual gives to applications. */
    private static final Path USUAL_FOLDER = Path.of("thalweg-data");

    private final Shutdown shutdown;
    private final ServiceSummaries summaries;
    private final ManagedStore store;
    private final Function<Executor, Journal> journals;
    private Consumer<SharedJournal> journalOpened = journal -> {};
    private @Nullable DocumentIndex index;
    private @Nullable DataSource tables;
    private @Nullable DocumentLease lease;
    private @Nullable Duration collectAfter;

    private ServiceParts(Shutdown shutdown, ResourceLimits limits, ManagedStore store,
            Function<Executor, Journal> journals) {
        this.shutdown = shutdown;
        this.store = store;
        this.journals = journals;
        summaries = new ServiceSummaries(ServiceSummaries.Times.of(limits));
        shutdown.add(Part.SUMMARIES, summaries);
    }

    /** Returns the parts of a service that loses its documents when it stops. */
    public static ServiceParts inMemory(Shutdown shutdown, ResourceLimits limits) {
        double space = limits.get(Limit.MEMORY_STORE);
        return new ServiceParts(shutdown, limits, new MemoryStore((long) space), outcomes -> new MemoryJournal(space));
    }

    /**
     * Returns the parts of a durable service.
     *
     * @param storage is closed by the shutdown
     * @param clustered whether the service is a node of a cluster
     * @param opened receives the journal of local-first documents when the server starts
     */
    public static ServiceParts on(Storage storage, Shutdown shutdown, ResourceLimits limits, boolean clustered,
            Consumer<QueuedJournal> opened) throws IOException, StoreException {
        shutdown.add(Part.STORAGE, storage);
        WriteHealth health = ServerStore.of(storage.documents()).writeHealth();
        BlockingJournal journal = health == null ? storage.journal() : new WatchedJournal(storage.journal(), health);
        ServiceParts parts = new ServiceParts(shutdown, limits, storage.documents(), outcomes -> {
            QueuedJournal queued = new QueuedJournal(journal, outcomes);
            shutdown.add(Part.JOURNAL, queued);
            opened.accept(queued);
            return queued;
        });
        parts.tables = storage.shared() ? storage.tables() : null;
        if (storage.shared()) {
            DoubtfulSettings.checkMove(USUAL_FOLDER, storage.documents());
        }
        if (storage.shared() && !clustered) {
            try {
                parts.lease = DocumentLease.request(storage.tables());
            } catch (SQLException e) {
                throw new IOException("cannot look for other services of the database: " + e.getMessage(), e);
            }
            shutdown.add(Part.HANDOVER, parts.lease::beginStop);
            shutdown.add(Part.OTHER_SERVICES, parts.lease);
        }
        return parts;
    }

    /** Returns why the service leaves the documents to another one, or null if it opens them. */
    public @Nullable String standby() {
        return lease == null ? null : lease.problem();
    }

    /** Returns the connections of a database that other services can share, or null without one. */
    public @Nullable DataSource tables() {
        return tables;
    }

    /** Returns the service documents. */
    public ManagedStore store() {
        return store;
    }

    /** Returns the documents of both kinds, once the server has started. */
    public DocumentIndex index() {
        return Objects.requireNonNull(index);
    }

    /** Sets what receives the journal before the server listens. It must not throw. */
    public void onJournal(Consumer<SharedJournal> listener) {
        journalOpened = listener;
    }

    private Journal openJournal(Executor outcomes) {
        SharedJournal shared = new SharedJournal(journals.apply(outcomes), outcomes);
        index = new DocumentIndex(ServerStore.of(store), shared);
        journalOpened.accept(shared);
        return shared.journal();
    }

    /** Returns what lets the server write summaries. */
    public ServiceSummaries summaries() {
        return summaries;
    }

    /** Sets the time after which the server removes the parts of documents that nothing refers to, or null for never. */
    public void collectAfter(@Nullable Duration time) {
        collectAfter = time;
    }

    /** Sets where the bytes of attachments are stored. */
    public void storeAttachments(BucketSettings bucket) throws StoreException {
        if (ServerStore.of(store).externalBlobs() instanceof PostgresAttachments attachments) {
            attachments.serve(bucket.store(), bucket.delay());
        } else if (bucket.store() != null) {
            throw new IllegalStateException("attachments can be in a bucket only if the documents are in PostgreSQL");
        }
    }

    /**
     * Starts the server, and waits until it listens.
     *
     * @param retention the age at which data is deleted that documents no longer need, or null for never
     * @param deleted is told what was deleted
     */
    public ThalwegServer start(ServerSettings settings, @Nullable Duration retention, Consumer<Deleted> deleted)
            throws ServerException {
        ServerSettings guarded = ServerExtensions.withPrepare(settings, prepared -> {
            if (lease != null) {
                lease.guard(new Guarded(prepared));
            }
        });
        ThalwegServer server = ThalwegServer.start(guarded, store, this::openJournal);
        shutdown.add(Part.SERVER, server);
        if (retention != null) {
            ServerAccess.replicas(server).summaries().deleteHistory();
            shutdown.add(Part.RETENTION, Retention.start(store, retention, System::currentTimeMillis, deleted));
        }
        if (collectAfter != null) {
            shutdown.add(Part.COLLECTION, CollectionScan.start(server, store, collectAfter));
        }
        summaries.start(server, store);
        return server;
    }

    private record Guarded(ThalwegServer server) implements DocumentLease.Service {
        @Override
        public CompletableFuture<?> standBy(boolean waits) {
            return ServerAccess.standBy(server, waits);
        }

        @Override
        public Duration idleTime() {
            return ServerAccess.connections(server).idleTime();
        }
    }
}
