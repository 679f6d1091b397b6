package dev.thalweg.server.internal.http;

import dev.thalweg.json.JsonObject;
import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.server.Limit;
import dev.thalweg.server.ResourceLimits;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ServerSettings;
import dev.thalweg.server.auth.internal.OpenConnections;
import dev.thalweg.server.auth.internal.TenantsAccess;
import dev.thalweg.server.auth.internal.TokenCheck;
import dev.thalweg.server.internal.FatalErrors;
import dev.thalweg.server.internal.ServerExtensions;
import dev.thalweg.server.internal.http.connection.Certificates;
import dev.thalweg.server.internal.http.connection.Connection;
import dev.thalweg.server.internal.http.connection.Connections;
import dev.thalweg.server.internal.http.connection.ForwardedChannel;
import dev.thalweg.server.internal.http.connection.NettyLoop;
import dev.thalweg.server.internal.http.connection.Origins;
import dev.thalweg.server.internal.http.quota.Budgets;
import dev.thalweg.server.internal.http.rest.BodyReader;
import dev.thalweg.server.internal.http.rest.Deflated;
import dev.thalweg.server.internal.http.rest.DocumentStorage;
import dev.thalweg.server.internal.http.rest.Exchange;
import dev.thalweg.server.internal.http.rest.HealthRoute;
import dev.thalweg.server.internal.http.rest.Management;
import dev.thalweg.server.internal.http.rest.RestAccess;
import dev.thalweg.server.internal.http.rest.RestRoutes;
import dev.thalweg.server.internal.http.rest.StaticPages;
import dev.thalweg.server.internal.http.rest.SyncRoutes;
import dev.thalweg.server.internal.http.route.SocketPath;
import dev.thalweg.server.internal.http.socket.SocketContext;
import dev.thalweg.server.internal.http.socket.SyncSocket;
import dev.thalweg.server.internal.session.Committer;
import dev.thalweg.server.internal.session.DocumentHost;
import dev.thalweg.server.internal.session.Loop;
import dev.thalweg.server.internal.session.TenantExecutor;
import dev.thalweg.server.internal.sync.SyncHost;
import dev.thalweg.server.internal.sync.SyncService;
import dev.thalweg.server.storage.internal.ServerStore;
import io.netty.handler.codec.compression.StandardCompressionOptions;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.vertx.core.AbstractVerticle;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Promise;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.ServerWebSocket;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.ServerSSLOptions;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Listens on a port and dispatches WebSockets and requests. */
public final class Listener {
    private static final System.Logger LOG = SafeLog.of(Listener.class);
    /* Reading two small files that often costs nothing. */
    private static final int RENEWAL_MILLIS = 2000;
    private static final int POLL_MILLIS = 10;

    private final EventLoops loops;
    private final boolean ownsLoops;
    private final HttpFront front;
    private final Connections connections;
    private final SocketContext socketContext;
    private final Polling polling;
    private final Map<String, SocketEndpoint> sockets;
    private final ServerOptions options;
    private final boolean briefHealth;
    private final ServerStore store;
    private final SyncHost sync;
    private final LongSupplier clock;
    private final @Nullable Certificates certificates;
    private final List<HttpServer> servers = new CopyOnWriteArrayList<>();
    private volatile @Nullable PemKeyCertOptions certificate;
    private volatile int port;
    private volatile boolean standby;
    private volatile @Nullable String deployment;
    private volatile long renewal = -1;
    private volatile long keyCheck = -1;

    /**
     * @param stored the documents in the store
     * @param threads threads that may block, as many as {@link Limit#REQUEST_THREADS}
     * @param endpoints threads for the additional routes of the embedding program
     * @param clock returns milliseconds since 1970
     */
    public Listener(ServerSettings settings, ServerStore store, Committer committer, DocumentStorage stored,
            DocumentHost documents, SyncService sync, Executor threads, Executor endpoints, FatalErrors fatal,
            LongSupplier clock) {
        options = settings.options();
        briefHealth = settings.briefHealth();
        this.store = store;
        this.sync = ServerExtensions.of(settings).localFirst().apply(sync);
        this.clock = clock;
        ResourceLimits limits = settings.limits();
        Budgets budgets = new Budgets(limits, committer.usage().limits().withSettings(limits),
                options.tenants().several());
        TokenCheck tokens = new TokenCheck(options.tenants(), clock, settings.monitor()::refused);
        socketContext = new SocketContext(limits, budgets, tokens, documents,
                stored, threads, clock, fatal, new AtomicInteger(),
                ConcurrentHashMap.newKeySet(), tokens.connections());
        tokens.onGranted(socketContext.connections()::used);
        connections = new Connections(limits, fatal);
        RestAccess access = new RestAccess(tokens);
        polling = new Polling(socketContext);
        int count = limits.getInt(Limit.REQUEST_THREADS);
        sockets = ServerExtensions.of(settings).sockets();
        front = new HttpFront(budgets, new Origins(settings.origins()), access, polling, sockets,
                new RestRoutes(store, committer, access, stored, settings.leveeResponses(),
                        TenantsAccess.authority(options.tenants()), BodyReader.maxAttachment(budgets)),
                new SyncRoutes(this.sync, access, limits.getInt(Limit.ANSWER_TIME)), options.endpoints(),
                new HttpEndpoints(settings.endpoints()), new StaticPages(options.pages()),
                new HealthRoute(this::health),
                new TenantExecutor(threads, count, (int) budgets.part(count)), endpoints, fatal);
        EventLoops given = ServerExtensions.of(settings).eventLoops();
        ownsLoops = given == null;
        loops = given == null ? new EventLoops(options.eventLoops()) : given;
        loops.vertx().exceptionHandler(failure -> {
            if (!fatal.check(failure)) {
                LOG.log(System.Logger.Level.ERROR, "Uncaught failure on an event loop", failure);
            }
        });
        certificates = settings.tls() == null ? null : new Certificates(loops.vertx(), settings.tls());
    }

    /** Returns one of the loops that handle connections. */
    public Loop loop() {
        return new NettyLoop(loops.next(), socketContext.fatal());
    }

    /** Enables the routes that manage documents. */
    public void serve(Management management) {
        front.routes().serve(management);
    }

    /** Starts to listen. */
    public CompletionStage<?> start() {
        if (certificates != null) {
            try {
                certificate = certificates.changed();
            } catch (IOException e) {
                return CompletableFuture.failedStage(e);
            }
            renewal = loops.vertx().setPeriodic(RENEWAL_MILLIS, timer -> {
                var _ = loops.vertx().executeBlocking(() -> {
                    renew(certificates);
                    return null;
                });
            });
        }
        keyCheck = loops.vertx().setPeriodic(OpenConnections.KEY_MILLIS,
                timer -> socketContext.connections().checkKeys());
        return loops.vertx().deployVerticle(Instance::new, new DeploymentOptions().setInstances(loops.count()))
                .andThen(deployed -> {
                    deployment = deployed.result();
                    loops.accepted().begin();
                }).toCompletionStage();
    }

    /* Uses a renewed certificate for new connections. */
    private void renew(Certificates files) {
        try {
            PemKeyCertOptions renewed = files.changed();
            if (renewed != null) {
                for (HttpServer server : servers) {
                    server.updateSSLOptions(new ServerSSLOptions().setKeyCertOptions(renewed)).onFailure(
                            failure -> LOG.log(System.Logger.Level.ERROR, "The renewed certificate is not used",
                                    failure));
                }
                LOG.log(System.Logger.Level.INFO, "The certificate was renewed");
            }
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, "The previous certificate remains in use: {0}", e.getMessage());
        }
    }

    /** Handles a connection of another server in this process. Returns false unless it listens. */
    public boolean accept(ForwardedChannel channel) {
        return loops.accepted().accept(channel);
    }

    /** Returns the port on which it listens. */
    public int port() {
        return port;
    }

    /** Returns when the certificate expires, in seconds since 1970, or NaN without one. */
    public double certificateExpires() {
        return certificates == null ? Double.NaN : certificates.expires();
    }

    /** Returns the number of open WebSockets and polling clients. */
    public int clients() {
        return socketContext.open().get();
    }

    /** Returns the connections with a valid token. */
    public OpenConnections connections() {
        return socketContext.connections();
    }

    /** Sets whether {@code /health} says that another service has the documents. */
    public void standBy(boolean waits) {
        standby = waits;
    }

    /** Accepts no new connections and requests, so that a load balancer uses another service. WebSockets remain open. */
    public void refuse() {
        for (HttpServer server : servers) {
            server.shutdown(1, TimeUnit.DAYS);
        }
    }

    /** Asks clients of local-first documents to reconnect to another service, and closes their connections. */
    public void redirect(String reason) {
        socketContext.listeners().forEach(socket -> socket.redirect(reason));
    }

    /**
     * Rejects new requests, and waits until the others have been answered.
     *
     * @param millis maximum time
     */
    public void finish(long millis) throws InterruptedException {
        front.stop();
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        while (socketContext.budgets().requests().taken() > 0 && System.nanoTime() - end < 0) {
            Thread.sleep(POLL_MILLIS);
        }
    }

    /** Stops listening and closes all connections. */
    public CompletionStage<?> stop() {
        socketContext.connections().close();
        if (ownsLoops) {
            return loops.end().toCompletionStage();
        }
        loops.vertx().cancelTimer(renewal);
        loops.vertx().cancelTimer(keyCheck);
        String deployed = deployment;
        return deployed == null ? CompletableFuture.completedStage(null)
                : loops.vertx().undeploy(deployed).toCompletionStage();
    }

    private JsonObject health() {
        String problem = store.full();
        JsonObject.Builder health = JsonObject.builder().put("status", problem == null ? "ok" : problem)
                .putIfPresent("attachments", store.externalBlobs().problem());
        if (standby) {
            health.put("standby", true);
        }
        if (briefHealth) {
            return health.build();
        }
        return health.put("documents", socketContext.documents().count())
                .put("connections", socketContext.open().get()).build();
    }

    private void serve(ServerWebSocket socket) {
        Connection.of(socket).remain();
        Map<String, List<String>> query = new QueryStringDecoder(socket.uri()).parameters();
        SocketEndpoint endpoint = sockets.get(socket.path());
        if (endpoint != null) {
            EndpointSocket.serve(socketContext, socket, endpoint, HttpFront.parameters(socket.uri()));
        } else if (SocketPath.of(socket.path()) == SocketPath.SYNC) {
            new SyncSocket(socketContext, sync, clock, socket, query.getOrDefault("peer_id", List.of("")).get(0));
        } else if (query.containsKey("sid")) {
            polling.upgrade(query.get("sid").get(0), socket);
        } else {
            ClientSocket.serve(socketContext, socket);
        }
    }

    private final class Instance extends AbstractVerticle {
        @Override
        public void start(Promise<Void> started) {
            int maxFrame = socketContext.limits().getInt(Limit.MAX_FRAME);
            HttpServerOptions http = new HttpServerOptions().setHost(options.host())
                    .setPort(options.port()).setTcpNoDelay(true).setMaxWebSocketFrameSize(maxFrame)
                    .setMaxWebSocketMessageSize(maxFrame).setPerMessageWebSocketCompressionSupported(true)
                    .setPerFrameWebSocketCompressionSupported(false).setMaxInitialLineLength(16 * 1024)
                    .setMaxHeaderSize(64 * 1024).setHttp2ClearTextEnabled(false)
                    .setCompressionSupported(true).setCompressionContentSizeThreshold(Exchange.MIN_COMPRESSED)
                    .addCompressor(StandardCompressionOptions.gzip(Deflated.LEVEL, 15, 8));
            if (certificate != null) {
                http.setSsl(true).setKeyCertOptions(certificate).setUseAlpn(true);
                http.getInitialSettings().setMaxHeaderListSize(http.getMaxHeaderSize());
                http.setHttp2ConnectionWindowSize(Connection.HTTP2_WINDOW);
            }
            HttpServer server = loops.vertx().createHttpServer(http);
            servers.add(server);
            server.connectionHandler(opened -> connections.opened(opened, loops.accepted()));
            server.exceptionHandler(socketContext.fatal()::check);
            server.requestHandler(request -> {
                Connection connection = connections.of(request);
                if (connection != null) {
                    front.request(request, connection);
                }
            });
            server.webSocketHandshakeHandler(front::handshake);
            server.webSocketHandler(Listener.this::serve);
            server.listen().onComplete(listening -> {
                if (listening.succeeded()) {
                    port = server.actualPort();
                    started.complete();
                } else {
                    started.fail(listening.cause());
                }
            });
        }
    }
}
