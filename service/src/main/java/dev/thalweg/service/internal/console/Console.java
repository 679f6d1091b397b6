package dev.thalweg.service.internal.console;

import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.journal.QueuedJournal;
import dev.thalweg.server.ServerMonitor;
import dev.thalweg.server.ServerSettings;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.http.HttpEndpoint;
import dev.thalweg.server.internal.http.route.DeclaredRoutes;
import dev.thalweg.server.internal.http.route.Route;
import dev.thalweg.server.storage.ManagedStore;
import dev.thalweg.service.internal.accounts.Accounts;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * The web console of a service. Add it to the service before it starts, and close it before the service:
 *
 * <pre>{@code
 * Console console = new Console(accounts, store, Set.of());
 * ThalwegServer server = ThalwegServer.start(console.addTo(accounts.addTo(settings)), store, journals);
 * console.observe(server);
 * }</pre>
 */
public final class Console implements AutoCloseable {
    /** The path of its pages. */
    public static final String PAGES = "/console";
    private static final String ROUTES = "/api/console";
    /* Large documents take seconds to read. */
    private static final int THREADS = 4;

    private final Accounts accounts;
    private final Activity activity = new Activity();
    private final ConnectedClients clients = new ConnectedClients();
    private final Connections connections = new Connections(clients);
    private final LocalFirstDocuments localFirst = new LocalFirstDocuments();
    private final OpenDocuments documents;
    private final DocumentRoutes ofDocuments;
    private final ConsoleRoutes routes;
    /* Responses to other nodes wait for the database, and must not delay measurements. */
    private final ScheduledExecutorService timer = Executors.newScheduledThreadPool(2, Console::thread);
    private final ExecutorService threads = Executors.newFixedThreadPool(THREADS, Console::thread);

    /**
     * @param store the service documents; closed by the caller
     * @param configured ids of the tenants that are set in the configuration of the service
     */
    public Console(Accounts accounts, ManagedStore store, Set<String> configured) {
        this.accounts = accounts;
        documents = new OpenDocuments(store);
        ofDocuments = new DocumentRoutes(accounts, store, documents, connections);
        routes = new ConsoleRoutes(accounts, store, Set.copyOf(configured), activity, clients, connections,
                ofDocuments, localFirst);
    }

    private record Endpoint(List<Route> routes, HttpEndpoint checked) implements HttpEndpoint, DeclaredRoutes {
        @Override
        public CompletionStage<Response> respond(Request request) throws ProtocolException {
            return checked.respond(request);
        }
    }

    private static Thread thread(Runnable task) {
        Thread thread = new Thread(task, "thalweg-console");
        thread.setDaemon(true);
        return thread;
    }

    /** Returns settings with the pages and routes of the console, which also observes the service from now on. */
    public ServerSettings addTo(ServerSettings settings) {
        routes.developmentKey(settings.options().tenants().hasDevelopmentKey());
        return settings.withEndpoint(PAGES, new ConsolePages())
                .withEndpoint(ROUTES, new Endpoint(routes.routes(), accounts.endpoint(routes, threads)))
                .withMonitor(ServerMonitor.of(List.of(settings.monitor(), activity, clients)));
    }

    /**
     * Shows the local-first documents of a journal, too.
     *
     * @param journal of the service
     */
    public void read(QueuedJournal journal) {
        localFirst.use(journal);
    }

    /** Returns the clients that are connected to documents. */
    public ConnectedClients clients() {
        return clients;
    }

    /** Starts to measure a service. */
    public void observe(ThalwegServer server) {
        ofDocuments.use(server);
        connections.use(server);
        var _ = timer.scheduleAtFixedRate(() -> activity.sample(server), 0, Activity.INTERVAL_SECONDS,
                TimeUnit.SECONDS);
        var unusedClosing = timer.scheduleAtFixedRate(documents::closeUnused, 1, 1, TimeUnit.MINUTES);
    }

    /** Shows the connections of the other nodes of a cluster, too, and shows them those of this one. */
    public void share(OtherNodes nodes) {
        connections.use(nodes);
        var _ = timer.scheduleWithFixedDelay(() -> nodes.respond(connections::respond), 0,
                OtherNodes.INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
    }

    @Override
    public void close() {
        timer.shutdownNow();
        threads.shutdown();
        documents.close();
    }
}
