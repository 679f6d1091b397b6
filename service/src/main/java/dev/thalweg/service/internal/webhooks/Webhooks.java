package dev.thalweg.service.internal.webhooks;

import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.server.ServerMonitor;
import dev.thalweg.server.ServerSettings;
import dev.thalweg.server.internal.ServerExtensions;
import dev.thalweg.server.internal.sync.SyncHost;
import dev.thalweg.server.storage.DocumentStore;
import dev.thalweg.service.internal.accounts.Database;
import dev.thalweg.service.internal.accounts.Secrets;
import dev.thalweg.service.internal.accounts.TenantEndpoint;
import dev.thalweg.service.internal.operations.Metrics;
import io.vertx.core.http.HttpClientOptions;
import java.net.InetAddress;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import javax.sql.DataSource;

/**
 * Sends events about documents to URLs that tenants register. The events and their deliveries are in the
 * database of accounts. Several services can share it.
 */
public final class Webhooks implements AutoCloseable {
    /** The name of the routes below a tenant. */
    public static final String PATH = "webhooks";

    private static final System.Logger LOG = SafeLog.of(Webhooks.class);
    private static final int STOP_SECONDS = 10;
    private static final int HEARTBEATS = 10;
    private static final long FAILED_MILLIS = 60_000;
    private static final long HISTORY_MILLIS = Duration.ofDays(7).toMillis();

    private final Database database;
    private final WebhookStore store;
    private final ReportedStates states;
    private final DocumentEvents documents;
    private final LocalFirstEvents localFirst;
    private final TargetPolicy policy;
    private final Sender sender;
    private final Dispatcher dispatcher;
    private final Metrics metrics;
    private final LongSupplier clock;
    private final ScheduledExecutorService thread;
    private volatile Set<String> tenants = Set.of();
    private volatile Set<String> localFirstTenants = Set.of();
    private long turns;

    private Webhooks(Database database, DocumentStore documents, WebhookOptions options, Metrics metrics,
            TargetPolicy policy, HttpClientOptions client, LongSupplier clock) {
        this.database = database;
        this.policy = policy;
        this.metrics = metrics;
        this.clock = clock;
        thread = Executors.newSingleThreadScheduledExecutor(task -> {
            Thread created = new Thread(task, "thalweg-webhooks");
            created.setDaemon(true);
            return created;
        });
        store = new WebhookStore(database);
        String service = Secrets.id();
        states = new ReportedStates(database, service);
        localFirst = new LocalFirstEvents(new LocalFirstStates(database, service), options,
                tenant -> localFirstTenants.contains(tenant), clock);
        this.documents = new DocumentEvents(documents, states, options, tenant -> tenants.contains(tenant), clock);
        sender = new Sender(policy, client);
        dispatcher = new Dispatcher(store, sender, options, metrics, thread, clock);
    }

    /**
     * Starts to send the deliveries of a database, and to look for events that an earlier process did not report.
     *
     * @param database with the tables of accounts
     * @param documents the store of the service
     */
    public static Webhooks open(DataSource database, DocumentStore documents, WebhookOptions options, Metrics metrics)
            throws SQLException {
        return open(database, documents, options, metrics,
                new TargetPolicy(options.internal(), InetAddress::getAllByName), new HttpClientOptions(),
                Duration.ofSeconds(1), System::currentTimeMillis);
    }

    static Webhooks open(DataSource database, DocumentStore documents, WebhookOptions options, Metrics metrics,
            TargetPolicy policy, HttpClientOptions client, Duration pause, LongSupplier clock) throws SQLException {
        Webhooks webhooks = new Webhooks(Database.open(database), documents, options, metrics, policy, client, clock);
        // Before the first document is loaded.
        webhooks.readTenants();
        var _ = webhooks.thread.scheduleWithFixedDelay(webhooks::turn, 0, pause.toMillis(),
                TimeUnit.MILLISECONDS);
        return webhooks;
    }

    /** Returns the monitor that observes the documents. {@link #addTo} sets it, too. */
    public ServerMonitor monitor() {
        return ServerMonitor.of(List.of(documents, localFirst));
    }

    /**
     * Returns settings with the {@link #monitor}, and with access to local-first documents, whose edits may not have been
     * reported before a crash.
     */
    public ServerSettings addTo(ServerSettings settings) {
        return ServerExtensions.withLocalFirst(
                settings.withMonitor(ServerMonitor.of(List.of(settings.monitor(), monitor()))), local -> {
                    SyncHost host = ServerExtensions.of(settings).localFirst().apply(local);
                    localFirst.use(host);
                    changed();
                    return host;
                });
    }

    /** Returns the routes of a tenant. */
    public TenantEndpoint endpoint() {
        return new WebhookRoutes(store, policy, this::changed, clock);
    }

    /* One at a time, so that an earlier result does not replace a later one. */
    private synchronized void readTenants() throws SQLException {
        tenants = store.tenants(false);
        localFirstTenants = tenants.isEmpty() ? Set.of() : store.tenants(true);
    }

    private void changed() {
        try {
            readTenants();
            thread.execute(() -> {
                refresh();
                work();
            });
        } catch (SQLException | RejectedExecutionException e) {
            LOG.log(System.Logger.Level.DEBUG, "Changed webhooks are used later", e);
        }
    }

    private void turn() {
        if (turns++ % HEARTBEATS == 0) {
            refresh();
        }
        work();
    }

    private void refresh() {
        try {
            readTenants();
            if (!tenants.isEmpty()) {
                long now = clock.getAsLong();
                if (states.alive(now, database.exclusive() ? now : now - FAILED_MILLIS)) {
                    documents.claimAgain();
                    localFirst.claimAgain();
                }
                documents.adopt();
                localFirst.adopt();
                store.clean(now - HISTORY_MILLIS);
            }
            metrics.waiting(store.waiting());
        } catch (SQLException | RuntimeException e) {
            LOG.log(System.Logger.Level.WARNING, "The database of webhooks cannot be used: {0}", e.getMessage());
        }
    }

    private void work() {
        try {
            documents.report(false);
            localFirst.report(false);
            if (!tenants.isEmpty()) {
                dispatcher.run();
            }
        } catch (SQLException | RuntimeException e) {
            LOG.log(System.Logger.Level.WARNING, "Webhooks are sent later: {0}", e.getMessage());
        }
    }

    /**
     * Stores the events of all changes and stops. Call it after the service has stopped. Deliveries continue at other
     * services, or after the next start.
     */
    @Override
    public void close() throws SQLException {
        Future<?> last = thread.submit(() -> {
            documents.report(true);
            localFirst.report(true);
            states.stop();
            return null;
        });
        thread.shutdown();
        try {
            last.get(STOP_SECONDS, TimeUnit.SECONDS);
            // The result of a delivery may have been queued after it, and the caller closes the database next.
            var _ = thread.awaitTermination(STOP_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new SQLException("the events of webhooks are stored after the next start", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            sender.close();
        }
    }
}
