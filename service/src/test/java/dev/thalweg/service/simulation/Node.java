package dev.thalweg.service.simulation;

import dev.thalweg.driver.ServiceFactory;
import dev.thalweg.platform.Platform;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.protocol.TokenClaims;
import dev.thalweg.protocol.internal.ConnectError;
import dev.thalweg.protocol.internal.ConnectRequest;
import dev.thalweg.rules.internal.Rules;
import dev.thalweg.server.Limit;
import dev.thalweg.server.ResourceLimits;
import dev.thalweg.server.ServerMonitor;
import dev.thalweg.server.auth.internal.DocumentIndex;
import dev.thalweg.server.embedded.DocumentAccess;
import dev.thalweg.server.internal.embedded.EmbeddedDocuments;
import dev.thalweg.server.internal.http.history.Erasures;
import dev.thalweg.server.internal.http.history.History;
import dev.thalweg.server.internal.http.rest.DocumentStorage;
import dev.thalweg.server.internal.http.rest.Management;
import dev.thalweg.server.internal.session.Committer;
import dev.thalweg.server.internal.session.DocumentConnection;
import dev.thalweg.server.internal.session.DocumentHost;
import dev.thalweg.server.internal.session.DocumentTask;
import dev.thalweg.server.internal.session.Documents;
import dev.thalweg.server.internal.session.Newcomer;
import dev.thalweg.server.internal.session.Peer;
import dev.thalweg.server.internal.session.RecentMessages;
import dev.thalweg.server.internal.session.Replicas;
import dev.thalweg.server.internal.session.RuleCheck;
import dev.thalweg.server.internal.session.SummaryControl;
import dev.thalweg.server.internal.session.TenantUsage;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.ManagedStore;
import dev.thalweg.server.storage.internal.ServerStore;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** One process of the service, made of the same classes as {@code ThalwegServer}, but without threads and sockets. */
final class Node implements DocumentHost, ServerMonitor {
    static final DocumentKey KEY = new DocumentKey("acme", "board");
    /** The time after which operations and structures without a handle are deleted, in milliseconds. */
    static final long RETENTION = 3_600_000;

    /* The service measures the cost of refusals in real time, so that limit is out of reach. */
    private static final ResourceLimits LIMITS = ResourceLimits.DEFAULT.with(Limit.REFUSAL_TIME, 60_000_000);
    private static final ResourceLimits SESSIONS = ResourceLimits.DEFAULT.with(Limit.MAX_DOCUMENT_CONNECTIONS, 100)
            .with(Limit.MESSAGES_PER_CHECKPOINT, 20);

    /** The threads that may block. */
    final Scheduler.Program threads;
    final ManagedStore store;
    final Replicas replicas;
    final Management management;

    private final World world;
    private final Scheduler.Program loop;
    private final Documents documents;
    private final EmbeddedDocuments embedded;
    private Oracle.Author connecting;

    Node(World world, Rules rules) {
        this.world = world;
        Scheduler clock = world.scheduler;
        threads = clock.start();
        loop = clock.start();
        store = world.database.connect(loop, world::restart);
        ServerStore wrapped = ServerStore.of(store);
        RecentMessages recent = new RecentMessages(10, 1 << 20);
        Committer committer = new Committer(wrapped, this, new TenantUsage(wrapped, LIMITS, threads::execute), recent);
        replicas = new Replicas(wrapped, LIMITS, threads::execute);
        replicas.summaries().start(new SummaryControl.Times(5000, 40, 600_000));
        replicas.collection().start(RETENTION);
        RuleCheck.install(rules, replicas, this);
        documents = new Documents(wrapped, committer, SESSIONS, threads::execute, clock::now,
                ServerMonitor.of(List.of(this, recent)), LIMITS.getInt(Limit.BLOCK_SIZE), replicas);
        DocumentStorage stored = new DocumentStorage(wrapped, committer, clock::now, recent, 25, null,
                replicas.loads());
        embedded = new EmbeddedDocuments(this, wrapped, stored, () -> loop, threads::execute, LIMITS);
        Erasures erasures = new Erasures(stored, replicas, this, () -> loop);
        documents.rewriteWith(erasures);
        DocumentIndex index = new DocumentIndex(wrapped, null);
        management = new Management(index, this, null, () -> loop, null, clock::now,
                new History(index, replicas, stored, null, erasures));
    }

    /** Returns the documents as a request with a token of this role sees them. */
    ServiceFactory access(User user, Role role) {
        return embedded.open(new DocumentAccess(KEY.tenantId(), user.toJson(), role.scopes), null, null, management,
                new Platform(threads, world.ids, null, null));
    }

    /** Sets the author of the next connection for the oracle. */
    void expect(Oracle.Author author) {
        connecting = author;
    }

    <T> CompletableFuture<T> run(DocumentTask<T> task) {
        return documents.run(KEY, loop, task);
    }

    void kill() {
        threads.end();
        loop.end();
    }

    /* A lock or an erasure blocks its thread until the document has answered, so the other tasks run here. */
    @Override
    public void connect(DocumentKey key, Newcomer newcomer) {
        boolean blocks = !newcomer.claims().allows(Scopes.READ);
        Named named = new Named(newcomer, world.ids.uuid());
        if (!blocks) {
            world.oracle.connected(named.clientId, connecting);
        }
        documents.connect(key, named);
        if (blocks && !(world.scheduler.until(() -> named.answered || loop.ended(), 20_000) && named.answered)) {
            newcomer.refused(new ConnectError(503, "no answer", 1));
        }
    }

    @Override
    public int count() {
        return documents.count();
    }

    @Override
    public boolean isOpen(DocumentKey key) {
        return documents.isOpen(key);
    }

    @Override
    public CompletableFuture<Void> close(DocumentKey key, String reason) {
        return documents.close(key, reason);
    }

    @Override
    public CompletableFuture<Void> stop(String reason, long millis) {
        return documents.stop(reason, millis);
    }

    @Override
    public void failed(DocumentKey document, String message, Throwable cause) {
        if (!String.valueOf(cause).contains(WriteFaults.MESSAGE)) {
            world.oracle.report(new Violation(new IllegalStateException(message + ": " + cause, cause)));
        }
    }

    /** A request to connect whose client id depends only on the seed. */
    private static final class Named implements Newcomer {
        final Newcomer original;
        final String clientId;
        boolean answered;

        Named(Newcomer original, String clientId) {
            this.original = original;
            this.clientId = clientId;
        }

        @Override
        public Peer peer() {
            return original.peer();
        }

        @Override
        public ConnectRequest request() {
            return original.request();
        }

        @Override
        public TokenClaims claims() {
            return original.claims();
        }

        @Override
        public String newClientId() {
            return clientId;
        }

        @Override
        public void connected(DocumentConnection connection) {
            answered = true;
            original.connected(connection);
        }

        @Override
        public void refused(ConnectError error) {
            answered = true;
            original.refused(error);
        }
    }
}
