package dev.thalweg.embedded;

import dev.thalweg.embedded.internal.BucketSettings;
import dev.thalweg.embedded.internal.ClusterAddress;
import dev.thalweg.embedded.internal.ClusterTimes;
import dev.thalweg.embedded.internal.EmbeddedNode;
import dev.thalweg.embedded.internal.ServiceAccess;
import dev.thalweg.embedded.internal.ServiceParts;
import dev.thalweg.embedded.internal.Shutdown;
import dev.thalweg.embedded.internal.Shutdown.Part;
import dev.thalweg.jvm.CallObserver;
import dev.thalweg.jvm.Projection;
import dev.thalweg.jvm.RunningProjection;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.events.DocumentEdited;
import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.platform.Subscription;
import dev.thalweg.rules.EditRule;
import dev.thalweg.server.ServerException;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ServerSettings;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.auth.internal.Authority;
import dev.thalweg.server.embedded.DocumentAccess;
import dev.thalweg.server.internal.ServerAccess;
import dev.thalweg.server.storage.AttachmentStore;
import dev.thalweg.server.storage.internal.ExternalBlobs;
import dev.thalweg.service.internal.retention.ServiceSummaries;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * A service for both kinds of documents inside a Java application. It has a port of its own for browsers and other
 * clients, and one tenant or {@linkplain Builder#multiTenant() many}. Thread-safe.
 *
 * <pre>{@code
 * try (var service = EmbeddedService.builder().folder(Path.of("data")).tenant("acme", key)
 *         .onEdit(edits -> System.out.println(edits.users() + " edited " + edits.documentId())).start()) {
 *     var stores = service.client("backend").open("stores").join();
 *     stores.edit(items -> items.set("ropes", JsonValue.of(12)));
 * }
 * }</pre>
 */
public final class EmbeddedService extends ServiceAccess.Owner implements AutoCloseable {
    private static final System.Logger LOG = SafeLog.of(EmbeddedService.class);

    private final String tenant;
    private final ThalwegServer server;
    private final ServiceParts parts;
    private final Observers observers;
    private final Shutdown shutdown;
    private final OwnClients clients;
    private final @Nullable ThalwegTenants tenants;
    private final List<RunningProjection> projections = new CopyOnWriteArrayList<>();
    private final @Nullable EmbeddedNode node;
    /* The thread that has called close first. */
    private final AtomicReference<@Nullable Thread> closer = new AtomicReference<>();
    private final CompletableFuture<@Nullable Void> stopped = new CompletableFuture<>();

    EmbeddedService(String tenant, ThalwegServer server, ServiceParts parts, Observers observers,
            OwnClients clients, @Nullable ThalwegTenants tenants, @Nullable EmbeddedNode node, Shutdown shutdown) {
        this.node = node;
        this.clients = clients;
        this.tenants = tenants;
        this.tenant = tenant;
        this.server = server;
        this.parts = parts;
        this.observers = observers;
        this.shutdown = shutdown;
        shutdown.add(Part.PENDING_EDITS, () -> observers.drain(() -> clients.editsSent()
                .handle((nothing, failure) -> true).thenCompose(answered -> ServerAccess.editsReported(server))));
    }

    /** Returns a builder, which needs a tenant and a place for the documents. */
    public static Builder builder() {
        return new Builder();
    }

    /** Returns the URL at which it listens, for example {@code http://127.0.0.1:7070/}. */
    public String address() {
        return server.address();
    }

    /** Returns the port on which it listens. */
    public int port() {
        return server.port();
    }

    /**
     * Returns all its tenants.
     *
     * @throws IllegalStateException without {@link Builder#multiTenant()}
     */
    public ThalwegTenants tenants() {
        if (tenants == null) {
            throw new IllegalStateException("the service has one tenant: call multiTenant() on its builder");
        }
        return tenants;
    }

    /** Returns the id of the builder's tenant, to which {@link #client(String)} and {@link #revoke(String)} refer. */
    public String tenant() {
        return tenant;
    }

    /**
     * Returns a new client that reads, edits and manages all documents, without a socket and a token. It has a thread, so keep
     * it or close it. It is closed with the service at the latest.
     *
     * <p>Connecting as a writer adds a join and a leave to the log of a document. So this client opens it as a reader,
     * and reconnects as a writer with its first edit. It is a writer from the start if it creates the document, has a
     * store, or finds tasks, pacts or queues in it.
     *
     * <p>If the client falls behind, for example because a function blocks, the service disconnects it. It then
     * reconnects and catches up.
     *
     * @param user the id and name that other clients and listeners see
     * @throws IllegalStateException if the service is closed
     */
    public ThalwegClient client(String user) {
        return client(DocumentAccess.manager(tenant, user));
    }

    /**
     * Like {@link #client(String)}, with other permissions or more properties of the user. With
     * {@link Builder#multiTenant()}, the access can be for any tenant.
     *
     * @throws IllegalArgumentException if the access is for another tenant, and the service has only one
     */
    public ThalwegClient client(DocumentAccess access) {
        if (tenants != null) {
            return tenants.get(access.tenantId()).newClient(access);
        }
        if (!access.tenantId().equals(tenant)) {
            throw new IllegalArgumentException("the tenant must be '" + tenant + "', was '" + access.tenantId() + "'");
        }
        return clients.open(tenant, server.access(access));
    }

    /**
     * Calls a listener after edits of any document have been stored, including those of this application. It has a
     * thread of its own, and may block and open documents. Edits that are made while it is busy become one event for
     * each document. If it throws, that is logged and the event is not repeated. Events that are waiting when the
     * process is killed are lost.
     *
     * <p>Opening a document, presence, summaries and the initial content of a new service document are not edits.
     * Documents are served in the order of their first waiting edit, and tenants take turns. An event can also be lost
     * if the database fails during a write, so that the service does not learn its result.
     *
     * <p>A slow listener delays neither clients nor other listeners. To learn who has made each single change, keep the
     * document open and call its {@code onRemoteEdit}.
     *
     * @return ends the calls
     * @throws IllegalStateException if the service is closed
     */
    public Subscription onEdit(Consumer<? super DocumentEdited> listener) {
        return observers.add(listener);
    }

    /**
     * Invalidates the tokens that a user has received until now, and closes their connections. Takes up to a second.
     *
     * @throws ServerException if the revocation may not have been stored; call it again then
     * @see ThalwegServer#revoke(String, String)
     */
    public void revoke(String user) throws ServerException {
        server.revoke(tenant, user);
    }

    /** Does the same as {@link #revoke(String)} for one document. */
    public void revoke(String user, String documentId) throws ServerException {
        server.revoke(tenant, user, documentId);
    }

    /** Does the same as {@link #revoke(String)} for all users of one document, except those who may manage it. */
    public void revokeDocument(String documentId) throws ServerException {
        server.revokeDocument(tenant, documentId);
    }

    /**
     * The state of a service.
     *
     * @param up whether it accepts edits
     * @param message the reason if it does not, for people; otherwise {@code ok}
     */
    public record Health(boolean up, String message) {}

    /**
     * Returns its state without blocking. A full disk or a lost database is noticed when it is next used.
     *
     * <p>The service is down while its writes fail or wait, after a fatal error such as {@code OutOfMemoryError}, and
     * once it is being closed. An instance of a cluster also checks its database every two seconds. {@code GET /health}
     * on the port of the service has the status of the storage, too.
     */
    public Health health() {
        Throwable fatal = observers.fatal();
        String ofNode = node == null ? null : node.problem();
        String problem = closer.get() != null ? "The service is stopping or has stopped"
                : fatal != null ? "The service must be restarted after " + fatal
                        : ofNode != null ? ofNode : server.full();
        return new Health(problem == null, problem == null ? "ok" : problem);
    }

    /**
     * Returns what an operator should look at although the service accepts edits: projections of the builder that have a
     * {@linkplain RunningProjection#problem problem}, a cluster that disagrees with the database, a bucket of
     * attachments that fails, and another service without a cluster that has the documents. Does not block.
     */
    public List<String> warnings() {
        return Stream.concat(projections.stream().map(RunningProjection::problem),
                Stream.of(node == null ? null : node.warning(), externalBlobs().problem(), parts.standby()))
                .filter(Objects::nonNull).toList();
    }

    @Override
    protected BooleanSupplier announceLinks(String hash) {
        return node == null ? () -> true : node.announceLinks(hash);
    }

    @Nullable
    EmbeddedNode node() {
        return node;
    }

    /**
     * Returns what moves attachments between the database and the bucket.
     *
     * @throws IllegalStateException if the service has no {@linkplain Builder#attachments(AttachmentStore) bucket}
     */
    public StoredAttachments attachments() {
        return new StoredAttachments(ServerAccess.replicas(server).store().managed(), externalBlobs());
    }

    private ExternalBlobs externalBlobs() {
        return ServerAccess.replicas(server).store().externalBlobs();
    }

    /** Returns the server, which counts clients and documents, and deletes local-first documents. Do not close it. */
    public ThalwegServer server() {
        return server;
    }

    ServiceSummaries summaries() {
        return parts.summaries();
    }

    List<RunningProjection> projections() {
        return projections;
    }

    /* They have a client of their own, so that loading documents delays no client of the application. */
    void project(Collection<Projection<?>> all, List<CallObserver> calls) {
        if (!all.isEmpty()) {
            Function<Projection<?>, RunningProjection> start = tenants != null ? tenants::project
                    : client("thalweg-projections")::project;
            for (Projection<?> projection : all) {
                Projection<?> observed = projection;
                for (CallObserver observer : calls) {
                    observed = observed.withObserver(observer);
                }
                projections.add(start.apply(observed));
            }
        }
    }

    Observers observers() {
        return observers;
    }

    /**
     * Stops the service. First, the edits of remote clients are stored and these clients are disconnected. The clients of
     * this application then send their last edits, and listeners catch up, for up to ten seconds in all. After that, these
     * clients are closed, each of which waits for up to 30 seconds if it still has edits. Listeners also receive such late
     * edits, but cannot open documents any more.
     *
     * <p>On the thread of one of its clients, this returns before that is done, and errors are logged. A listener that
     * closes the service receives the remaining edits after its call. Further calls wait until the service has stopped,
     * except on the threads of its clients and listeners.
     *
     * <p>Listeners get another ten seconds for the late edits. A warning names the documents whose events remain then.
     *
     * <p>Some versions of Netty 4.2 keep the classes of a stopped web application in memory until the Flight Recorder
     * is initialized. If such a version is not on the class path of the JVM, this method therefore initializes the
     * recorder, without starting a recording. The JDBC drivers in a WAR stay registered; Tomcat removes them with a
     * warning.
     *
     * @throws ServerException if a part did not stop in an orderly way; the others have stopped
     */
    @Override
    public void close() throws ServerException {
        close(Duration.ZERO);
    }

    /**
     * Like {@link #close()}, but disconnects the clients of service documents one document after another.
     *
     * @param drain the time that this takes
     */
    public void close(Duration drain) throws ServerException {
        if (drain.isNegative()) {
            throw new IllegalArgumentException("drain must not be negative, was " + drain);
        }
        Thread caller = Thread.currentThread();
        if (!closer.compareAndSet(null, caller)) {
            // The first call waits for the threads of clients and listeners.
            if (!clients.isOwnThread() && !observers.isOwnThread() && !caller.equals(closer.get())) {
                stopped.join();
            }
        } else if (clients.isOwnThread()) {
            // The client needs its thread to send its last edits. The JVM must not exit before they are stored.
            Thread.ofPlatform().name("thalweg-close").daemon(false).start(() -> {
                try {
                    stop(drain);
                } catch (ServerException e) {
                    LOG.log(System.Logger.Level.ERROR, "A part of the service did not stop", e);
                }
            });
        } else {
            stop(drain);
        }
    }

    private void stop(Duration drain) throws ServerException {
        shutdown.add(Part.REMOTE_CLIENTS, () -> server.stopListening(drain));
        List<Exception> errors = new ArrayList<>();
        // An interrupt would end every wait, also that for the last writes.
        boolean interrupted = Thread.interrupted();
        Runnable removeThreadLocals = NettyReferences.threadLocals();
        try {
            shutdown.run(errors::add);
            NettyReferences.endRecorderListener();
        } finally {
            removeThreadLocals.run();
            stopped.complete(null);
        }
        if (interrupted || errors.stream().anyMatch(InterruptedException.class::isInstance)) {
            Thread.currentThread().interrupt();
        }
        if (!errors.isEmpty()) {
            Exception first = errors.removeFirst();
            ServerException failure = new ServerException("the service did not stop in an orderly way: " + first,
                    first);
            errors.forEach(failure::addSuppressed);
            throw failure;
        }
    }

    /** The configuration of an embedded service. Not thread-safe. */
    public static final class Builder extends ServiceAccess.BuilderOwner {
        private static final int MIN_KEY_BYTES = 32;
        private static final int MAX_LISTENER_THREADS = 256;

        final List<Consumer<? super DocumentEdited>> listeners = new ArrayList<>();
        final Map<String, Projection<?>> projections = new LinkedHashMap<>();
        ServerSettings base = ServerSettings.of(ServerOptions.DEFAULT.withEntries(ServiceParts.ENTRIES));
        final List<NamedRule<?>> rules = new ArrayList<>();
        final List<CallObserver> callObservers = new ArrayList<>();
        Function<ServerSettings, ServerSettings> changes = Function.identity();
        private @Nullable StorageChoice storage;
        @Nullable
        ClusterAddress cluster;
        ClusterTimes clusterTimes = new ClusterTimes(null, null);
        private @Nullable String tenant;
        String key = "";
        @Nullable
        String previousKey;
        @Nullable
        String tenantBackend;
        @Nullable
        Duration retention;
        @Nullable
        Duration collectAfter;
        BucketSettings bucket = BucketSettings.NONE;
        Duration listenerTime = Duration.ofSeconds(10);
        int listenerThreads = 1;
        Duration closeTime = Duration.ofSeconds(30);

        private Builder() {}

        /** Sets how long a service that stops waits for its listeners. */
        Builder listenerTime(Duration time) {
            listenerTime = time;
            return this;
        }

        /** Sets how long a document of the application waits for its edits to be stored when it is closed. */
        Builder closeTime(Duration time) {
            closeTime = time;
            return this;
        }

        /**
         * Stores the documents in a folder, which is created if it is missing. One process at a time can use it. It has
         * the format of the production service.
         */
        public Builder folder(Path folder) {
            return use(StorageChoice.folder(folder));
        }

        /**
         * Stores the documents in PostgreSQL, with a pool of its own. The application needs
         * {@code org.flywaydb:flyway-database-postgresql} and {@code com.zaxxer:HikariCP}.
         *
         * @param url like {@code jdbc:postgresql://db.example.org/app} or {@code postgresql://db.example.org/app}; its
         *            parameter {@code currentSchema} selects the schema, by default {@code thalweg}
         * @param user null for that of the URL
         * @param password null for that of the URL, or for none
         * @throws IllegalArgumentException if the URL is invalid
         */
        public Builder postgres(String url, @Nullable String user, @Nullable String password) {
            return use(StorageChoice.postgres(url, user, password));
        }

        /**
         * Stores the documents in the schema {@code thalweg} of the application's PostgreSQL database. The application
         * needs {@code org.flywaydb:flyway-database-postgresql}.
         *
         * <p>Each transaction sets the schema and durable commits for itself, which costs further round trips for each
         * write. The timeouts of the pool apply, and a pool that the application exhausts delays edits. The source must
         * not take part in the transactions of the application.
         *
         * @param source a pool with at least four connections, of which the service keeps one. They are returned
         *               unchanged, and the pool is not closed
         */
        public Builder postgres(DataSource source) {
            return use(StorageChoice.postgres(Objects.requireNonNull(source, "source")));
        }

        /**
         * Forms a cluster with the other instances that use the same PostgreSQL database, so that clients can connect to
         * any of them. The application needs {@code dev.thalweg:thalweg-service-cluster}. The others connect to the
         * address from which this machine reaches the database, at port 7072 or, if that is taken, at a free one.
         *
         * <p>If an instance detects that it reaches a remote database through a proxy on its own machine, it listens on
         * the address of the machine's name instead.
         */
        public Builder cluster() {
            return cluster(null, 0);
        }

        /**
         * Like {@link #cluster()}, with the address at which this instance listens for the others.
         *
         * @param host one address of this machine, or null for the default
         * @param port 0 for the default
         */
        public Builder cluster(@Nullable String host, int port) {
            cluster = new ClusterAddress(host, port);
            return this;
        }

        /**
         * Sets how long another instance of the {@linkplain #cluster() cluster} can be silent before it counts as
         * unreachable. The default is 1.5 seconds.
         *
         * @param time from a second to ten minutes
         */
        public Builder clusterHeartbeatPause(Duration time) {
            clusterTimes = new ClusterTimes(ClusterTimes.checked("the heartbeat pause", time),
                    clusterTimes.stableTime());
            return this;
        }

        /**
         * Sets how long an instance must stay unreachable before the others take its documents over. The default is two
         * seconds.
         *
         * @param time from a second to ten minutes
         */
        public Builder clusterStableTime(Duration time) {
            clusterTimes = new ClusterTimes(clusterTimes.heartbeatPause(),
                    ClusterTimes.checked("the stable time", time));
            return this;
        }

        /** Stores new attachments in object storage, which keeps deleted ones for 35 days. This needs PostgreSQL. */
        public Builder attachments(AttachmentStore store) {
            return attachments(store, BucketSettings.DEFAULT_DELAY);
        }

        /**
         * Like {@link #attachments(AttachmentStore)}, with another time for which deleted attachments are kept.
         *
         * @param deletionDelay at least a second; longer than the age of any backup of the database that may be restored
         */
        public Builder attachments(AttachmentStore store, Duration deletionDelay) {
            bucket = new BucketSettings(Objects.requireNonNull(store, "store"), deletionDelay);
            return this;
        }

        /** Keeps the documents in memory, for tests. They are lost when the service stops. */
        public Builder inMemory() {
            return use(StorageChoice.MEMORY);
        }

        private Builder use(StorageChoice chosen) {
            if (storage != null) {
                throw new IllegalStateException("call only one of folder, postgres and inMemory, and only once");
            }
            storage = chosen;
            return this;
        }

        /**
         * Sets the tenant.
         *
         * @param key the secret that signs its tokens: at least 32 bytes in UTF-8, such as the output of
         *            {@code openssl rand -base64 32}
         * @throws IllegalArgumentException if the id is empty or the key is too short
         */
        public Builder tenant(String id, String key) {
            if (id.isEmpty()) {
                throw new IllegalArgumentException("the id of the tenant must not be empty");
            }
            int length = key.getBytes(StandardCharsets.UTF_8).length;
            if (length < MIN_KEY_BYTES) {
                throw new IllegalArgumentException(
                        "the key must have at least " + MIN_KEY_BYTES + " bytes, had " + length
                                + ". Create one with: openssl rand -base64 32");
            }
            this.key = key;
            tenant = id;
            return this;
        }

        /**
         * Lets the application add {@linkplain EmbeddedService#tenants() tenants} while it runs. Their keys are derived
         * from that of {@link #tenant}. Rules, projections and listeners cover all tenants.
         */
        public Builder multiTenant() {
            return multiTenant("backend");
        }

        /** Like {@link #multiTenant()}, with another user for {@link Tenant#client()} than {@code backend}. */
        public Builder multiTenant(String backendUser) {
            tenantBackend = Authority.checked("the user of the backend", backendUser);
            return this;
        }

        /**
         * Also accepts tokens that were signed with another key, while that is being replaced. This applies to all
         * tenants, because their keys are derived from that of the builder.
         */
        public Builder previousKey(String other) {
            if (other.isEmpty()) {
                throw new IllegalArgumentException("the previous key must not be empty");
            }
            previousKey = other;
            return this;
        }

        /** Sets the address to listen on: by default {@code 127.0.0.1}, and {@code 0.0.0.0} for all. */
        public Builder host(String host) {
            if (host.isBlank()) {
                throw new IllegalArgumentException("the host must not be empty");
            }
            base = base.withOptions(base.options().withAddress(host, base.options().port()));
            return this;
        }

        /** Sets the port to listen on: by default 7070, and 0 for any free one. */
        public Builder port(int port) {
            if (port < 0 || port > 65_535) {
                throw new IllegalArgumentException("the port must be from 0 to 65535, was " + port);
            }
            base = base.withOptions(base.options().withAddress(base.options().host(), port));
            return this;
        }

        /**
         * Accepts only pages of these origins, such as {@code https://app.example.org}. By default, every page that has a
         * token is accepted.
         */
        public Builder origins(List<String> origins) {
            base = base.withOrigins(origins);
            return this;
        }

        /**
         * Deletes operations, summaries and uploads that are older than this and that their document no longer needs.
         * By default, nothing is deleted.
         *
         * @param age at least a second
         */
        public Builder retention(Duration age) {
            if (age.compareTo(Duration.ofSeconds(1)) < 0) {
                throw new IllegalArgumentException("the retention must be at least a second, was " + age);
            }
            retention = age;
            return this;
        }

        /**
         * Removes the data structures and attachments of a document to which nothing in it has referred for this time.
         * Later edits that use them are rejected. By default nothing is removed, because an application can keep
         * handles outside their document.
         *
         * @param time at least a second
         */
        public Builder collectAfter(Duration time) {
            if (time.compareTo(Duration.ofSeconds(1)) < 0) {
                throw new IllegalArgumentException("the time until removal must be at least a second, was " + time);
            }
            collectAfter = time;
            return this;
        }

        /**
         * Changes what this builder has no method for: limits, TLS, routes, a monitor. The functions of all calls are
         * applied in order, to settings that have all other values of this builder.
         */
        public Builder settings(UnaryOperator<ServerSettings> change) {
            changes = changes.andThen(change);
            return this;
        }

        /**
         * Adds a rule, which decides about each edit of its documents before that is stored. This includes the edits of
         * the application's own clients. Rules are called in the order in which they were added.
         */
        public Builder rule(EditRule<?> rule) {
            return rule("rule-" + (rules.size() + 1), rule);
        }

        /** Like {@link #rule(EditRule)}, with a name for observers and the log in place of {@code rule-1} and so on. */
        public Builder rule(String name, EditRule<?> rule) {
            rules.add(new NamedRule<>(Objects.requireNonNull(name, "name"), Objects.requireNonNull(rule, "rule")));
            return this;
        }

        /** Adds an observer of the rules and projections of this builder, and of all listeners of the service. */
        public Builder observer(CallObserver observer) {
            callObservers.add(Objects.requireNonNull(observer, "observer"));
            return this;
        }

        @Override
        protected boolean hasRules() {
            return !rules.isEmpty();
        }

        /** Like {@link EmbeddedService#onEdit}, but from the start, so that the listener misses no edit. */
        public Builder onEdit(Consumer<? super DocumentEdited> listener) {
            listeners.add(Objects.requireNonNull(listener, "listener"));
            return this;
        }

        /**
         * Lets each listener be called for several tenants at the same time, so that a slow call delays only the events of
         * its tenant. These keep their order, and arrive one at a time. The listeners must be thread-safe.
         *
         * @param threads from 1, which is the default, to 256
         */
        public Builder listenerThreads(int threads) {
            if (threads < 1 || threads > MAX_LISTENER_THREADS) {
                throw new IllegalArgumentException(
                        "the threads of a listener must be from 1 to " + MAX_LISTENER_THREADS + ", were " + threads);
            }
            listenerThreads = threads;
            return this;
        }

        /**
         * Runs a projection while the service runs.
         *
         * @throws IllegalArgumentException if another one has its name
         */
        public Builder projection(Projection<?> projection) {
            if (projections.putIfAbsent(projection.name(), projection) != null) {
                throw new IllegalArgumentException("there are two projections named '" + projection.name() + "'");
            }
            return this;
        }

        /**
         * Starts the service, and waits until it listens. Tables are created or updated; in PostgreSQL, they have a
         * Flyway history of their own. If a dependency is missing, the error names it.
         *
         * @throws IllegalStateException without a tenant, a place for the documents, Vert.x 5 or Netty 4.2.17
         * @throws ServerException if the port, the folder or the database cannot be used. Nothing is left open
         */
        public EmbeddedService start() throws ServerException {
            if (tenant == null) {
                throw new IllegalStateException("the service needs a tenant: call tenant(id, key)");
            }
            if (storage == null) {
                throw new IllegalStateException(
                        "the service needs a place for its documents: call folder, postgres or inMemory");
            }
            if (cluster != null && !storage.isShareable()) {
                throw new IllegalStateException("the instances of a cluster share a database: call postgres");
            }
            return ServiceStart.run(this, tenant, storage);
        }
    }
}
