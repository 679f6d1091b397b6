package dev.thalweg.service.internal.retention;

import dev.thalweg.container.ContainerServices;
import dev.thalweg.driver.ConnectionRequest;
import dev.thalweg.driver.DeltaConnection;
import dev.thalweg.driver.DeltaListener;
import dev.thalweg.driver.ServiceFactory;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.JvmPlatform;
import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.platform.Failure;
import dev.thalweg.protocol.Connected;
import dev.thalweg.protocol.ConnectionMode;
import dev.thalweg.protocol.Nack;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.protocol.Signal;
import dev.thalweg.server.Limit;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.embedded.DocumentAccess;
import dev.thalweg.server.internal.ServerAccess;
import dev.thalweg.server.internal.session.Replicas;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.DocumentStore.Header;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.ManagedStore;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.Version;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Enables the removal of parts that nothing refers to, and starts it for the documents that nobody opens. */
/*
 * A document removes such parts when its last client has left. So this only looks for documents in which that is due,
 * connects to each as a reader, and leaves. In a cluster, the connection finds the owner, and it stores nothing.
 */
public final class CollectionScan implements AutoCloseable {
    private static final System.Logger LOG = SafeLog.of(CollectionScan.class);
    private static final String USER = "thalweg-service";
    private static final int PAGE = 1000;
    /* The number of scans per time, which a part can therefore exceed by about a thirtieth. */
    private static final int SCANS = 30;
    private static final long LONGEST_MILLIS = Duration.ofHours(1).toMillis();
    /* A node may not have joined its cluster before. */
    private static final long FIRST_MILLIS = Duration.ofMinutes(1).toMillis();
    /* Each visited document stays in memory for some time, so a first scan must not visit all at once. */
    private static final long VISIT_MILLIS = 50;
    private static final long STOP_MILLIS = 10_000;

    private final ThalwegServer server;
    private final Replicas replicas;
    private final ManagedStore store;
    private final long intervalMillis;
    private final JvmPlatform platform = new JvmPlatform();
    private final Pause pause = new Pause();
    private final Thread thread = new Thread(this::work, "thalweg-collection");

    private CollectionScan(ThalwegServer server, ManagedStore store, Duration after) {
        this.server = server;
        this.store = store;
        replicas = ServerAccess.replicas(server);
        // A visit restarts the time for which a document waits before its summary, so the next one must come later.
        intervalMillis = Math.max(Math.min(after.toMillis() / SCANS, LONGEST_MILLIS),
                2 * Math.min(replicas.limits().get(Limit.SUMMARY_IDLE_TIME), LONGEST_MILLIS) + 100);
        thread.setDaemon(true);
    }

    /**
     * Starts the removal.
     *
     * @param server must write summaries
     * @param after  the time for which nothing must have referred to a part
     */
    public static CollectionScan start(ThalwegServer server, ManagedStore store, Duration after) {
        ServerAccess.replicas(server).collection().start(after.toMillis());
        CollectionScan scan = new CollectionScan(server, store, after);
        scan.thread.start();
        return scan;
    }

    private void work() {
        try {
            pause.sleep(TimeUnit.MILLISECONDS.toNanos(Math.min(intervalMillis, FIRST_MILLIS)));
            while (true) {
                try {
                    scan();
                } catch (StoreException | RuntimeException e) {
                    LOG.log(System.Logger.Level.WARNING, "Unreferenced parts are removed later: {0}", e.getMessage());
                }
                pause.sleep(TimeUnit.MILLISECONDS.toNanos(intervalMillis));
            }
        } catch (InterruptedException e) {
            LOG.log(System.Logger.Level.DEBUG, "The search for unreferenced parts has ended");
        }
    }

    private void scan() throws StoreException, InterruptedException {
        List<DocumentKey> page = store.documents(null, PAGE);
        while (!page.isEmpty()) {
            for (DocumentKey document : page) {
                if (Boolean.TRUE.equals(pause.after(() -> due(document)))) {
                    platform.executor().execute(() -> new Visit().start(document));
                    pause.sleep(TimeUnit.MILLISECONDS.toNanos(VISIT_MILLIS));
                }
            }
            page = store.documents(page.getLast(), PAGE);
        }
    }

    private boolean due(DocumentKey document) {
        long now = System.currentTimeMillis();
        try {
            Version latest = Version.latest(store, document);
            return latest != null && !latest.id().equals(replicas.summaries().waitsSince(document))
                    && replicas.collection().appliesTo(document) && !inUse(document, now)
                    && (replicas.collection().due(document, latest, (double) now)
                            || replicas.editedAfter(document, latest.sequenceNumber()));
        } catch (StoreException | ProtocolException e) {
            // One damaged document must not end the scan.
            LOG.log(System.Logger.Level.WARNING, "Cannot search {0} for unreferenced parts: {1}", document,
                    e.getMessage());
            return false;
        }
    }

    /* Whether writers are connected, also to another service. Those of a service that has crashed fall silent. */
    private boolean inUse(DocumentKey document, long now) throws StoreException, ProtocolException {
        Header header = store.header(document);
        List<LoggedMessage> last = header == null ? List.of()
                : store.messages(document, header.headSequenceNumber() - 1, Integer.MAX_VALUE, 1);
        SequencedMessage message = last.isEmpty() ? null : last.get(0).read();
        return message != null && message.minimumSequenceNumber() < message.sequenceNumber()
                && (now - message.timestamp()) / 2 < (double) replicas.limits().get(Limit.WRITER_IDLE_TIME);
    }

    /** A connection that ends as soon as it is open. Used on the thread of the platform. */
    private final class Visit implements DeltaListener {
        private @Nullable DeltaConnection connection;

        void start(DocumentKey document) {
            ServiceFactory service = server.access(DocumentAccess.reader(document.tenantId(), USER))
                    .apply(platform.platform());
            // Other clients do not show one that is not interactive.
            connection = service.open(document.documentId())
                    .connect(new ConnectionRequest(ContainerServices.SUMMARIZER, ConnectionMode.READ, false), this);
        }

        @Override
        public void connected(Connected connected) {
            if (connection != null) {
                connection.close();
            }
        }

        @Override
        public void operations(List<SequencedMessage> messages) {}

        @Override
        public void nacked(List<Nack> nacks) {}

        @Override
        public void signalled(Signal signal) {}

        @Override
        public void disconnected(Failure failure) {
            LOG.log(System.Logger.Level.DEBUG, "A document is searched later: {0}", failure.message());
        }
    }

    /** Ends the scans. Documents whose clients leave are still searched. */
    @Override
    public void close() {
        pause.end();
        try {
            thread.join(STOP_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        platform.close();
    }
}
