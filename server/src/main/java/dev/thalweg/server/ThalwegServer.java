package dev.thalweg.server;

import dev.thalweg.driver.ServiceFactory;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.jvm.journal.FileJournal;
import dev.thalweg.jvm.journal.QueuedJournal;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Platform;
import dev.thalweg.platform.Timers;
import dev.thalweg.protocol.TokenClaims;
import dev.thalweg.replication.Journal;
import dev.thalweg.replication.MemoryJournal;
import dev.thalweg.server.auth.internal.Authority;
import dev.thalweg.server.auth.internal.DocumentIndex;
import dev.thalweg.server.auth.internal.JournalAuthority;
import dev.thalweg.server.auth.internal.OpenConnections;
import dev.thalweg.server.auth.internal.ProgramAccess;
import dev.thalweg.server.auth.internal.Revocation;
import dev.thalweg.server.auth.internal.Revocations;
import dev.thalweg.server.auth.internal.SharedJournal;
import dev.thalweg.server.auth.internal.TenantsAccess;
import dev.thalweg.server.embedded.DocumentAccess;
import dev.thalweg.server.internal.FatalErrors;
import dev.thalweg.server.internal.Postponement;
import dev.thalweg.server.internal.ServerAccess;
import dev.thalweg.server.internal.ServerExtensions;
import dev.thalweg.server.internal.StartFailure;
import dev.thalweg.server.internal.embedded.EmbeddedDocuments;
import dev.thalweg.server.internal.http.Listener;
import dev.thalweg.server.internal.http.connection.ForwardedChannel;
import dev.thalweg.server.internal.http.history.Erasures;
import dev.thalweg.server.internal.http.history.History;
import dev.thalweg.server.internal.http.history.Restores;
import dev.thalweg.server.internal.http.rest.AuditLog;
import dev.thalweg.server.internal.http.rest.DocumentStorage;
import dev.thalweg.server.internal.http.rest.Management;
import dev.thalweg.server.internal.session.Committer;
import dev.thalweg.server.internal.session.DocumentHost;
import dev.thalweg.server.internal.session.DocumentTask;
import dev.thalweg.server.internal.session.Documents;
import dev.thalweg.server.internal.session.RecentMessages;
import dev.thalweg.server.internal.session.Replicas;
import dev.thalweg.server.internal.session.RuleCheck;
import dev.thalweg.server.internal.session.TenantUsage;
import dev.thalweg.server.internal.sync.SyncHost;
import dev.thalweg.server.internal.sync.SyncService;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.DocumentStore;
import dev.thalweg.server.storage.ManagedStore;
import dev.thalweg.server.storage.SqliteStore;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.internal.PrivateFolder;
import dev.thalweg.server.storage.internal.ServerStore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The ordering service: sockets, REST and pages on one port. Usage:
 *
 * <pre>{@code
 * try (ThalwegServer server = ThalwegServer.start(ServerOptions.DEFAULT, SqliteStore.open(directory))) {
 *     System.out.println(server.address());
 * }
 * }</pre>
 */
public final class ThalwegServer extends ServerAccess.Owner implements AutoCloseable {
    private static final System.Logger LOG = SafeLog.of(ThalwegServer.class);
    private static final int START_SECONDS = 30;
    private static final int STOP_SECONDS = 20;
    private static final int IDLE_SECONDS = 60;
    private static final int REQUEST_MILLIS = 5000;
    private static final String STOPPING = "The server is stopping";

    private final ServerOptions options;
    private final ServerStore store;
    private final Committer committer;
    private final Replicas replicas;
    private final Documents owned;
    private final LogCompression compression;
    private final DocumentHost documents;
    private final SyncService sync;
    private final SyncHost localFirst;
    private final ExecutorService requests;
    private final ExecutorService endpoints;
    private final ExecutorService workers;
    private final ExecutorService ordering;
    private final Listener listener;
    private final EmbeddedDocuments embedded;
    private final Management management;
    private final JournalAuthority inJournal;
    private final Authority authority;
    private final ThreadFactory revocationThreads;
    private final AtomicBoolean followsRevocations = new AtomicBoolean();
    private final boolean encrypted;
    /* The journal that this service has opened itself. */
    private final List<QueuedJournal> ownJournals = new CopyOnWriteArrayList<>();
    private boolean closed;

    private ThalwegServer(ServerSettings settings, ServerStore store, Function<Executor, Journal> journals,
            LongSupplier clock) {
        this.options = settings.options();
        encrypted = settings.tls() != null;
        this.store = store;
        FatalErrors fatal = new FatalErrors(settings.fatalErrors());
        int count = settings.limits().getInt(Limit.REQUEST_THREADS);
        requests = pool(count, fatal.threads("thalweg-request"));
        endpoints = pool(settings.limits().getInt(Limit.ENDPOINT_THREADS), fatal.threads("thalweg-endpoint"));
        // Documents are loaded on threads of their own: endpoints and requests may wait for one.
        workers = pool(count, fatal.threads("thalweg-worker"));
        RecentMessages recent = new RecentMessages(settings.limits().getInt(Limit.RECENT_OPERATIONS),
                settings.limits().get(Limit.RECENT_MEMORY));
        committer = new Committer(store, settings.monitor(), new TenantUsage(store, settings.limits(), workers),
                recent);
        compression = new LogCompression(store, fatal.threads("thalweg-compression"));
        // A document has at most one round at a time, which never waits for a thread that a slow document occupies.
        ordering = Executors.newCachedThreadPool(fatal.threads("thalweg-ordering"));
        replicas = new Replicas(store, settings.limits(), ordering);
        owned = new Documents(store, committer, settings.limits(), workers, clock,
                ServerMonitor.of(List.of(settings.monitor(), compression, recent)),
                settings.limits().getInt(Limit.BLOCK_SIZE), replicas);
        documents = ServerExtensions.of(settings).documents().apply(owned);
        DocumentStorage stored = new DocumentStorage(store, committer, clock, recent,
                settings.limits().getInt(Limit.DELTA_PAGE),
                RuleCheck.install(settings.rules, replicas, settings.monitor()), replicas.loads());
        stored.limitAttachments(settings.limits().get(Limit.MAX_ATTACHMENT));
        ResourceLimits shared = options.tenants().several() ? settings.limits()
                : settings.limits().with(Limit.TENANT_SHARE, 100);
        List<SharedJournal> opened = new ArrayList<>();
        sync = new SyncService(outcomes -> {
            opened.add(new SharedJournal(journals.apply(outcomes), outcomes));
            return opened.getLast().journal();
        }, shared, options.entries(), fatal.threads("thalweg-sync"), settings.monitor());
        Authority accounts = TenantsAccess.authority(options.tenants());
        // It is read in any case: the service may have run without accounts before.
        inJournal = new JournalAuthority(accounts == null ? new Revocations(clock) : accounts.revocations(),
                opened.getLast(), clock);
        authority = accounts == null ? inJournal : accounts;
        DocumentIndex index = new DocumentIndex(store, opened.getLast());
        authority.started(index);
        sync.onCreating(authority::creatingLocalFirst);
        SyncHost host = ServerExtensions.of(settings).localFirst().apply(sync);
        localFirst = host;
        ServerSettings complete = ServerExtensions.withLocalFirst(settings, local -> host)
                .withOptions(options.withTenants(TenantsAccess.withAuthority(options.tenants(), authority)));
        listener = new Listener(complete, store, committer, stored, documents, sync, requests, endpoints, fatal, clock);
        revocationThreads = fatal.threads("thalweg-revocations");
        if (!host.equals(sync)) {
            followRevocations();
        }
        embedded = new EmbeddedDocuments(documents, store, stored, listener::loop, requests, settings.limits());
        Erasures erasures = new Erasures(stored, replicas, documents, listener::loop);
        owned.rewriteWith(erasures);
        management = new Management(index, documents, authority, listener::loop, this::deleteLocalFirst, clock,
                new History(index, replicas, stored, new Restores(this::documentsOf), erasures));
        listener.serve(management);
        listener.connections().leadTo((document, isLocalFirst, reason) -> isLocalFirst ? sync.release(document, reason)
                : documents.close(document, reason));
    }

    private ServiceFactory documentsOf(TokenClaims caller, Timers timers) {
        // The user of a token need not have an id.
        JsonObject user = caller.user().has("id") ? caller.user() : caller.user().with("id", JsonValue.of(""));
        return embedded.open(new DocumentAccess(caller.tenantId(), user, caller.scopes()), timers);
    }

    private static ExecutorService pool(int count, ThreadFactory factory) {
        ThreadPoolExecutor pool = new ThreadPoolExecutor(count, count, IDLE_SECONDS, TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(), factory);
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    /**
     * Starts a service and waits until it listens. With a {@link SqliteStore}, local-first documents are stored in the
     * subfolder {@code local-first} of its folder. With a store that is not durable, they are kept in memory.
     *
     * @param store stores ordered documents; closed with the service
     * @throws ServerException if it cannot start, for example because the port is taken; the store is closed then
     * @throws IllegalArgumentException for any other store, which needs a journal
     */
    public static ThalwegServer start(ServerOptions options, DocumentStore store) throws ServerException {
        Path folder = store instanceof SqliteStore sqlite ? sqlite.localFirstFolder() : null;
        if (folder != null) {
            return start(options, store, folder);
        }
        if (store.durable()) {
            close(store);
            throw new IllegalArgumentException(store.getClass().getName() + " has no folder for local-first documents"
                    + " and revocations, so they would be lost when the service stops. Pass a journal, too");
        }
        return start(options, store, outcomes -> new MemoryJournal(ResourceLimits.DEFAULT.get(Limit.MEMORY_STORE)));
    }

    private static ThalwegServer start(ServerOptions options, DocumentStore store, Path folder) throws ServerException {
        FileJournal files;
        try {
            PrivateFolder.prepare(folder);
            files = FileJournal.open(folder, (file, from, length, reason) -> LOG.log(System.Logger.Level.WARNING,
                    file + ", byte " + from + ": " + reason));
        } catch (IOException e) {
            close(store);
            throw new ServerException("cannot open the local-first documents in " + folder + ": " + e.getMessage(), e);
        }
        List<QueuedJournal> opened = new ArrayList<>();
        try {
            ThalwegServer server = start(options, store, outcomes -> {
                opened.add(new QueuedJournal(files, outcomes));
                return opened.getLast();
            });
            server.ownJournals.addAll(opened);
            return server;
        } catch (ServerException | RuntimeException e) {
            opened.forEach(QueuedJournal::close);
            try {
                files.close();
            } catch (IOException suppressed) {
                e.addSuppressed(suppressed);
            }
            throw e;
        }
    }

    /**
     * Starts a service that persists local-first documents in a journal, and waits until it listens.
     *
     * @param store stores ordered documents; closed with the service
     * @param journals opens the journal; its outcomes must arrive on the executor it is given. The caller closes it,
     *                 after the service
     * @throws ServerException if it cannot start, for example because the port is taken; the store is closed then
     */
    public static ThalwegServer start(ServerOptions options, DocumentStore store, Function<Executor, Journal> journals)
            throws ServerException {
        return start(ServerSettings.of(options), store, journals);
    }

    /**
     * Starts a service with all its settings, and waits until it listens.
     *
     * @param store stores ordered documents; closed with the service
     * @param journals opens the journal of local-first documents; its outcomes must arrive on the executor it is given.
     *                 The caller closes it, after the service
     * @throws ServerException if it cannot start, for example because the port is taken; the store is closed then
     */
    public static ThalwegServer start(ServerSettings settings, DocumentStore store,
            Function<Executor, Journal> journals) throws ServerException {
        List<String> overlapping = settings.options().tenants().overlapping();
        if (overlapping != null) {
            close(store);
            throw new ServerException("The tenants '" + overlapping.get(0) + "' and '" + overlapping.get(1)
                    + "' would share documents, because names of documents may contain slashes. Rename one of them.",
                    null);
        }
        ThalwegServer server = new ThalwegServer(settings, ServerStore.of(store), journals, System::currentTimeMillis);
        try {
            server.inJournal.read();
            ServerExtensions.of(settings).prepare().accept(server);
            server.listener.start().toCompletableFuture().get(START_SECONDS, TimeUnit.SECONDS);
            return server;
        } catch (IOException e) {
            server.close();
            throw new ServerException("cannot read the revocations: " + e.getMessage(), e);
        } catch (ExecutionException e) {
            server.close();
            throw new ServerException("cannot listen on " + server.options.host() + ":" + server.options.port() + ": "
                    + e.getMessage(), new StartFailure(StartFailure.Kind.ADDRESS, e));
        } catch (InterruptedException | TimeoutException e) {
            server.close();
            throw new ServerException("the server did not start within " + START_SECONDS + " s", e);
        }
    }

    /**
     * Returns access to documents of both kinds for a program in this process, without a socket and a token. The program
     * passes it to {@code ThalwegClient.at}:
     *
     * <pre>{@code
     * ThalwegClient client = ThalwegClient.at(server.access(DocumentAccess.writer("acme", "Importer")));
     * }</pre>
     *
     * <p>Close the client before the service. The result counts as a token that is issued now: it ends when its user is
     * {@linkplain #revoke(String, String) revoked}.
     *
     * <p>In a cluster, the client also opens documents that another node owns.
     */
    public Function<Platform, ServiceFactory> access(DocumentAccess access) {
        ProgramAccess revocable = new ProgramAccess(authority, listener.connections(), System.currentTimeMillis());
        return platform -> embedded.open(access, revocable, localFirst, management, platform);
    }

    /**
     * Invalidates the tokens that have been issued to a user of a tenant, and closes their connections on all nodes.
     * Tokens without {@code iat}, or from the current second, count as revoked. Returns when that second has passed, so
     * later tokens are valid. The revocation is stored with the accounts, or else with the local-first documents.
     *
     * @param userId the {@code id} of the claim {@code user}
     * @throws ServerException if it may not have been stored; call it again then
     * @throws IllegalArgumentException if an id is empty or has more than 256 characters
     */
    public void revoke(String tenantId, String userId) throws ServerException {
        revoke(Authority.target(tenantId, userId, null));
    }

    /** Does the same as {@link #revoke(String, String)} for the tokens of one document. */
    public void revoke(String tenantId, String userId, String documentId) throws ServerException {
        revoke(Authority.target(tenantId, userId, documentId));
    }

    /**
     * Does the same as {@link #revoke(String, String)} for the tokens of all users for one document, except those with
     * the scope {@code doc:manage}.
     */
    public void revokeDocument(String tenantId, String documentId) throws ServerException {
        revoke(Authority.everybody(tenantId, documentId));
    }

    @Override
    protected void revoke(Revocation.Target target) throws ServerException {
        if (Postponement.takes(target, this::revoke)) {
            return;
        }
        String whose = target.user().isEmpty() ? "the document " + target.document() : target.user();
        try {
            authority.revoke(target);
            AuditLog.revoked(target);
        } catch (IOException e) {
            throw new ServerException("cannot revoke the tokens of " + whose + ": " + e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ServerException("interrupted while revoking the tokens of " + whose, e);
        }
    }

    @Override
    protected void setQuota(String tenantId, Map<Limit, Long> quotas) {
        committer.usage().setQuota(tenantId, quotas);
    }

    @Override
    protected ManagedStore.Usage usage(String tenantId) throws StoreException {
        return committer.usage().measure(tenantId);
    }

    @Override
    protected void forgetRevocations(String tenantId) throws IOException {
        inJournal.forget(tenantId);
    }

    @Override
    protected OpenConnections connections() {
        return listener.connections();
    }

    @Override
    protected Replicas replicas() {
        return replicas;
    }

    @Override
    protected History history() {
        return management.history();
    }

    @Override
    protected <T extends @Nullable Object> CompletableFuture<T> run(DocumentKey document, DocumentTask<T> task) {
        return owned.run(document, listener.loop(), task);
    }

    @Override
    protected CompletableFuture<Void> standBy(boolean waits) {
        followRevocations();
        String reason = waits ? "Another instance of the service has the documents" : null;
        listener.standBy(waits);
        return CompletableFuture.allOf(owned.standBy(reason), sync.standBy(reason));
    }

    @Override
    protected CompletableFuture<Void> editsReported() {
        return owned.editsReported();
    }

    private void followRevocations() {
        if (authority.equals(inJournal) && !followsRevocations.getAndSet(true)) {
            inJournal.follow(revocationThreads);
        }
    }

    @Override
    protected boolean accept(ForwardedChannel channel) {
        return listener.accept(channel);
    }

    /** Returns the port on which it listens. */
    public int port() {
        return listener.port();
    }

    /** Returns its URL, for example {@code http://127.0.0.1:7070/}. */
    public String address() {
        String host = options.host().equals("0.0.0.0") ? "localhost" : options.host();
        return (encrypted ? "https://" : "http://") + (host.indexOf(':') >= 0 ? "[" + host + "]" : host) + ":" + port()
                + "/";
    }

    /** Returns when the certificate expires, in seconds since 1970, or NaN if connections are not encrypted. */
    public double certificateExpires() {
        return listener.certificateExpires();
    }

    /** Returns the number of connected clients, including those without a valid token yet. */
    public int clients() {
        return listener.clients();
    }

    /** Returns the number of service documents in memory. */
    public int documents() {
        return documents.count();
    }

    /**
     * Completes accepted operations of a service document and disconnects its clients, for example before it is deleted.
     * They try to connect again a second later, so call this method after a deletion, too.
     *
     * @param reason for people
     * @return completes when the document is not in memory any more
     */
    public CompletableFuture<Void> disconnect(DocumentKey document, String reason) {
        return documents.close(document, reason);
    }

    /**
     * Deletes a local-first document permanently, on whichever node has it. Devices that still have it cannot upload it
     * again: their sessions close with the code 410. Its name can be used for a new document. In a service with accounts,
     * its members are removed first, and the document is kept if that fails.
     *
     * @return completes with whether the document existed, or with a {@link ServerException}; call it again then
     * @throws IllegalArgumentException if no document can have that name
     */
    public CompletableFuture<Boolean> deleteLocalFirst(DocumentKey document) {
        var _ = SyncService.stream(document);
        CompletableFuture<Boolean> deleted = new CompletableFuture<>();
        Consumer<Exception> fail = cause -> deleted.completeExceptionally(
                new ServerException("cannot delete " + document + ": " + cause.getMessage(), cause));
        Outcome<JsonObject> outcome = new Outcome<>() {
            @Override
            public void succeeded(JsonObject response) {
                boolean existed = JsonValue.of(true).equals(response.get("deleted"));
                try {
                    if (existed) {
                        // Members may have been added meanwhile.
                        authority.deleted(document);
                    }
                    deleted.complete(existed);
                } catch (IOException e) {
                    fail.accept(e);
                }
            }

            @Override
            public void failed(Failure failure) {
                deleted.completeExceptionally(
                        new ServerException("cannot delete " + document + ": " + failure.message(), null));
            }
        };
        try {
            workers.execute(() -> {
                try {
                    authority.deletingLocalFirst(document);
                    localFirst.request(document, "delete", JsonObject.EMPTY, workers, outcome);
                } catch (IOException | RuntimeException e) {
                    fail.accept(e);
                }
            });
        } catch (RejectedExecutionException e) {
            fail.accept(e);
        }
        return deleted;
    }

    /** Returns the reason why clients cannot add service documents or operations at the moment, or null if they can. */
    public @Nullable String full() {
        return store.full();
    }

    /** Returns the local-first documents that are open. */
    public List<DocumentKey> syncDocuments() {
        return sync.open();
    }

    /**
     * Stores what clients in other processes have sent, disconnects them, and accepts no new ones. Programs with
     * {@link #access} can go on until {@link #close}; they reconnect to the documents that these clients had open.
     *
     * @param moving time over which service documents are closed one after another
     * @throws ServerException if a document was not closed in time
     */
    public synchronized void stopListening(Duration moving) throws ServerException {
        if (closed) {
            return;
        }
        listener.refuse();
        Set<DocumentKey> ordered = new HashSet<>();
        List<CompletableFuture<Void>> closing = new ArrayList<>();
        for (OpenConnections.Entry remote : listener.connections().refuseTokens(STOPPING)) {
            DocumentKey document = new DocumentKey(remote.claims().tenantId(), remote.claims().documentId());
            if (remote.localFirst()) {
                closing.add(sync.release(document, STOPPING));
            } else {
                ordered.add(document);
            }
        }
        try {
            for (DocumentKey document : ordered) {
                closing.add(documents.close(document, STOPPING));
                Thread.sleep(moving.dividedBy(ordered.size()));
            }
            CompletableFuture.allOf(closing.toArray(CompletableFuture[]::new)).get(STOP_SECONDS, TimeUnit.SECONDS);
            // The clients of local-first documents that another node owns.
            listener.redirect(STOPPING);
            listener.finish(REQUEST_MILLIS);
        } catch (ExecutionException | TimeoutException e) {
            throw new ServerException("the clients were not disconnected in an orderly way", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Completes accepted operations, disconnects the clients, and stops. Further calls do nothing. */
    @Override
    public void close() throws ServerException {
        close(Duration.ZERO);
    }

    /**
     * Asks the clients to reconnect to another service, and stops. No operation is lost. Further calls do nothing.
     *
     * @param moving time over which service documents are closed one after another, so that not all clients reconnect
     *               at once. New clients are rejected meanwhile
     */
    public synchronized void close(Duration moving) throws ServerException {
        if (closed) {
            return;
        }
        closed = true;
        try {
            listener.refuse();
            documents.stop(STOPPING, moving.toMillis()).get(moving.toSeconds() + STOP_SECONDS, TimeUnit.SECONDS);
            listener.redirect(STOPPING);
            listener.finish(REQUEST_MILLIS);
            listener.stop().toCompletableFuture().get(STOP_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new ServerException("the server did not stop in an orderly way", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            closeStore();
        }
    }

    private static void close(DocumentStore store) throws ServerException {
        try {
            store.close();
        } catch (StoreException e) {
            throw new ServerException("the data could not be closed", e);
        }
    }

    private void closeStore() throws ServerException {
        try {
            inJournal.close();
            requests.shutdown();
            endpoints.shutdown();
            workers.shutdown();
            ordering.shutdown();
            sync.stop(TimeUnit.SECONDS.toMillis(STOP_SECONDS));
            if (!committer.stop(TimeUnit.SECONDS.toMillis(STOP_SECONDS))) {
                throw new ServerException("the data could not be written within " + STOP_SECONDS + " s", null);
            }
            compression.close();
            close(store);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            compression.close();
            ownJournals.forEach(QueuedJournal::close);
        }
    }
}
