package dev.thalweg.service.internal.cluster;

import com.typesafe.config.Config;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.protocol.internal.ConnectError;
import dev.thalweg.server.internal.session.DocumentHost;
import dev.thalweg.server.internal.sync.SyncHost;
import dev.thalweg.server.internal.sync.SyncService;
import dev.thalweg.server.storage.DocumentKey;
import io.netty.channel.EventLoop;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Props;
import org.apache.pekko.cluster.Cluster;
import org.jspecify.annotations.Nullable;

/**
 * The cluster as seen by one of its nodes. Usage: {@link #start}, then {@link #host} for the settings of the service, then
 * {@link #join}. Connections between nodes are authenticated and encrypted with credentials from the database.
 */
public final class ServiceCluster implements AutoCloseable {
    private static final System.Logger LOG = SafeLog.of(ServiceCluster.class);
    private static final int REMOVED = 70;
    private static final int BEAT_MILLIS = 500;
    /* A process that was suspended for so long may have been replaced. */
    private static final int SUSPENDED_MILLIS = 1500;
    private static final int SUSPICION_MILLIS = 3000;
    private static final Duration HAND_OVER = Duration.ofSeconds(10);
    private static final Duration EXIT = Duration.ofSeconds(5);

    private final NodeAddress address;
    private final ClusterOptions options;
    private final String self;
    /* What runs whenever Pekko has started. */
    private final List<Consumer<ActorSystem>> steps = new CopyOnWriteArrayList<>();
    /* Held while Pekko starts or is replaced. */
    private final Object starting = new Object();
    private final ListedNodes listed;
    private final ClusterLoop loop;
    private final NodeSockets sockets;
    private final ConcurrentMap<String, NodeLink> links = new ConcurrentHashMap<>();
    private final CompletableFuture<Void> joined = new CompletableFuture<>();
    private final DocumentEntity.Counts counts = new DocumentEntity.Counts(new AtomicInteger(), new AtomicLong());
    /* Replaced when this node joins again. */
    private volatile CompletableFuture<ActorSystem> started = new CompletableFuture<>();
    private volatile boolean member;
    private volatile Set<String> members = Set.of();
    private volatile @Nullable Membership membership;
    private volatile @Nullable ClusterDocuments documents;
    private volatile @Nullable ClusterSync sync;
    private volatile @Nullable Sharding sharding;
    private volatile @Nullable Sharding syncSharding;
    private volatile long suspicious = System.nanoTime();
    private volatile long lastBeat = System.nanoTime();
    private volatile boolean closing;

    private ServiceCluster(ClusterSettings settings, ClusterOptions options, EventLoop events,
            InetSocketAddress listening) throws IOException {
        this.options = options;
        loop = new ClusterLoop(events);
        address = new NodeAddress(settings.host(), settings.port());
        self = address.toString();
        listed = new ListedNodes(settings.nodes());
        sockets = new NodeSockets(loop, self, listening, (node, chunk) -> link(node).received(chunk));
        loop.after(BEAT_MILLIS, this::beat);
    }

    /**
     * Listens for other nodes.
     *
     * @param events one of those that handle connections of clients
     * @throws IOException if the address cannot be used
     */
    public static ServiceCluster start(ClusterSettings settings, EventLoop events) throws IOException {
        return start(settings, ClusterOptions.DEFAULT, events);
    }

    /** Does the same with further settings. */
    public static ServiceCluster start(ClusterSettings settings, ClusterOptions options, EventLoop events)
            throws IOException {
        InetSocketAddress given = options.listening();
        InetSocketAddress listening = given == null ? Pekko.listening(settings) : given;
        try {
            return new ServiceCluster(settings, options, events, listening);
        } catch (IOException | RuntimeException e) {
            throw new IOException((options.embedded() ? "the cluster" : "--cluster") + " cannot listen on "
                    + new NodeAddress(listening.getHostString(), listening.getPort()) + ": " + e.getMessage(), e);
        }
    }

    /** One attempt to become and stay a member. */
    private final class Joining implements Membership.Node {
        private final DataSource database;
        private final AtomicBoolean over = new AtomicBoolean();

        Joining(DataSource database) {
            this.database = database;
        }

        @Override
        public CompletableFuture<Cluster> start(Encryption encryption) {
            CompletableFuture<Cluster> cluster = new CompletableFuture<>();
            // Not a daemon, because the threads of Pekko would become daemons as well.
            Thread.ofPlatform().name("thalweg-cluster-start").daemon(false).start(() -> {
                try {
                    synchronized (starting) {
                        if (!closing && !over.get()) {
                            cluster.complete(startPekko(encryption));
                        }
                    }
                } catch (Exception e) {
                    // Pekko also throws checked exceptions that it does not declare.
                    IOException failure = new IOException("The cluster cannot be started: " + e, e);
                    if (!joined.completeExceptionally(failure)) {
                        restart(failure.getMessage() + ".");
                    }
                }
            });
            return cluster;
        }

        private Cluster startPekko(Encryption encryption) {
            ActorSystem system = Pekko.start(address, options, encryption, database);
            sockets.accept(Pekko.port(system), encryption);
            started.complete(system);
            system.actorOf(Props.create(NodeWatcher.class, () -> new NodeWatcher(ServiceCluster.this)),
                    "thalweg-nodes");
            Runnable removed = () -> restart(
                    "This node was removed from the cluster, because it had lost the others or the database.");
            // Pekko can take long to end after a removal, and can also end without one.
            Cluster.get(system).registerOnMemberRemoved(removed);
            system.registerOnTermination(removed);
            return Cluster.get(system);
        }

        @Override
        public void reload() {
            LOG.log(System.Logger.Level.INFO, "{0} loads its documents again, because another cluster may have changed"
                    + " them, or the database was restored", self);
            var _ = started.thenAccept(system -> system.getEventStream().publish(DocumentEntity.Reload.RELOAD));
        }

        @Override
        public Set<String> members() {
            return members;
        }

        @Override
        public void refuse(String reason) {
            if (!joined.completeExceptionally(new IOException(reason))) {
                LOG.log(System.Logger.Level.ERROR, reason);
            }
        }

        @Override
        public void restart(String reason) {
            if (closing || !over.compareAndSet(false, true)) {
                return;
            }
            if (options.embedded()) {
                LOG.log(System.Logger.Level.WARNING, reason + " It joins again.");
                Thread.ofPlatform().name("thalweg-cluster-restart").start(() -> joinAgain(database));
            } else {
                // A supervisor starts the service again, so that it joins as a new node.
                LOG.log(System.Logger.Level.ERROR, reason + " The service stops and has to be started again.");
                exit();
            }
        }
    }

    /*
     * The documents of this node were closed when their entities ended. The server stays, so that the clients and
     * listeners of the application remain valid. Requests for documents are repeated until this node is a member again.
     */
    private void joinAgain(DataSource database) {
        synchronized (starting) {
            member = false;
            // Clients can move on now. Leaving waits for a database that may not answer.
            links.keySet().forEach(this::lost);
            leave();
            sockets.pause();
            members = Set.of();
            links.keySet().forEach(this::lost);
            sharding = null;
            syncSharding = null;
            if (!closing) {
                started = new CompletableFuture<>();
                steps.forEach(this::afterStart);
                var _ = join(database);
            }
        }
    }

    private void whenStarted(Consumer<ActorSystem> step) {
        steps.add(step);
        afterStart(step);
    }

    private void afterStart(Consumer<ActorSystem> step) {
        var _ = started.thenAccept(step).exceptionally(failure -> {
            joined.completeExceptionally(failure);
            return null;
        });
    }

    /** Returns the port at which Pekko listens on the loopback interface, when it has started. */
    int pekkoPort() {
        return Pekko.port(started.join());
    }

    /**
     * Returns the documents of all nodes.
     *
     * @param local those of this node
     */
    public DocumentHost host(DocumentHost local) {
        ClusterDocuments all = new ClusterDocuments(local, this, loop, this::send, this::link);
        documents = all;
        whenStarted(system -> sharding = new Sharding(system, "documents", new Owned(all), counts));
        return all;
    }

    /**
     * Returns the local-first documents of all nodes.
     *
     * @param local those of this node
     */
    public SyncHost localFirst(SyncHost local) {
        if (!(local instanceof SyncService service)) {
            throw new IllegalArgumentException("not the documents of a service: " + local);
        }
        ClusterSync all = new ClusterSync(service, this, loop);
        sync = all;
        whenStarted(system -> syncSharding = new Sharding(system, "local-first", new OwnedSync(all), counts));
        return all;
    }

    private static final class OwnedSync implements OwnedDocuments {
        private final ClusterSync all;

        OwnedSync(ClusterSync all) {
            this.all = all;
        }

        @Override
        public void received(byte[] request) {
            MessageReader in = new MessageReader(request);
            all.own(Arrival.document(in), in.text(), in.number64());
        }

        @Override
        public boolean isOpen(DocumentKey document) {
            return all.isLoaded(document);
        }

        @Override
        public CompletableFuture<Void> handOver(DocumentKey document) {
            return all.release(document);
        }

        @Override
        public void lost(DocumentKey document) {
            all.lost(document);
        }
    }

    private final class Owned implements OwnedDocuments {
        private final ClusterDocuments all;

        Owned(ClusterDocuments all) {
            this.all = all;
        }

        @Override
        public void received(byte[] request) {
            if (Arrival.isNone(request)) {
                sendToOthers(new RelayMessage.Owned(Arrival.document(request)));
                return;
            }
            try {
                all.arrived(Arrival.read(request), refusal());
            } catch (ProtocolException | RuntimeException e) {
                LOG.log(System.Logger.Level.ERROR, "A request of another node cannot be handled", e);
            }
        }

        @Override
        public boolean isOpen(DocumentKey document) {
            return all.isOpen(document);
        }

        @Override
        public CompletableFuture<Void> handOver(DocumentKey document) {
            return all.release(document);
        }

        @Override
        public void lost(DocumentKey document) {
            all.lost(document);
        }
    }

    /*
     * A process that was suspended may no longer be a member, but does not know it yet. If it claimed documents, it would
     * disconnect the clients of their new owners. Requests from before the suspension can arrive before the next beat.
     */
    private @Nullable ConnectError refusal() {
        long now = System.nanoTime();
        return now - suspicious < 0 || wasSuspended(now)
                ? new ConnectError(503, "The server was suspended and has to contact the others first", 1) : null;
    }

    private boolean wasSuspended(long now) {
        return now - lastBeat > TimeUnit.MILLISECONDS.toNanos(SUSPENDED_MILLIS);
    }

    private void beat() {
        long now = System.nanoTime();
        if (wasSuspended(now)) {
            suspicious = now + TimeUnit.MILLISECONDS.toNanos(SUSPICION_MILLIS);
        }
        lastBeat = now;
        for (String node : members) {
            if (!node.equals(self())) {
                link(node).beat();
            }
        }
        loop.after(BEAT_MILLIS, this::beat);
    }

    /**
     * Joins the cluster of the other services with the same database, or creates it if this node is the first one.
     *
     * @param database must stay open until {@link #close}
     * @return completes when this node is a member
     */
    public CompletionStage<Void> join(DataSource database) {
        Membership created = new Membership(new Joining(database), self(), database, listed, options);
        membership = created;
        created.start();
        return joined;
    }

    /* An orderly end would wait for requests that wait for other nodes, and clients would wait for this one. */
    private static void exit() {
        Thread orderly = new Thread(() -> System.exit(REMOVED), "thalweg-removed");
        orderly.start();
        Thread limit = new Thread(() -> {
            try {
                orderly.join(EXIT);
            } catch (InterruptedException e) {
                // The process ends in any case.
            }
            Runtime.getRuntime().halt(REMOVED);
        }, "thalweg-exit");
        limit.setDaemon(true);
        limit.start();
    }

    /** Returns the name of this node. */
    String self() {
        return self;
    }

    /** Returns the configuration of Pekko, when it has started. */
    Config config() {
        return started.join().settings().config();
    }

    /** Returns the link to a node. */
    NodeLink link(String node) {
        return links.computeIfAbsent(node, absent -> new NodeLink(self().compareTo(absent) < 0,
                TimeUnit.MILLISECONDS.toMicros(System.currentTimeMillis()), loop,
                task -> loop.after(NodeLink.INTERVAL_MILLIS, task), bytes -> sockets.send(absent, bytes),
                () -> sockets.disconnect(absent),
                message -> received(absent, message), () -> {
                    ClusterDocuments all = documents;
                    if (all != null) {
                        all.lost(absent);
                    }
                    ClusterSync others = sync;
                    if (others != null) {
                        others.lost(absent);
                    }
                }));
    }

    private void received(String node, NodeMessage message) {
        ClusterDocuments all = documents;
        ClusterSync others = sync;
        switch (message) {
            case RelayMessage relayed when all != null -> all.received(node, relayed);
            case SyncMessage synchronizing when others != null -> others.received(node, synchronizing);
            // The service is starting.
            case RelayMessage early -> link(node).lose();
            case SyncMessage early -> link(node).lose();
        }
    }

    /** Sends a message to all other nodes. */
    void sendToOthers(NodeMessage message) {
        for (String node : members) {
            if (!node.equals(self())) {
                link(node).send(message);
            }
        }
    }

    /** Sends a client's request to the owner of a service document. Requests are lost until this node has joined. */
    void send(Arrival arrival) {
        Sharding target = sharding;
        if (target != null && member) {
            target.send(arrival.toBytes());
        }
    }

    /** Asks the owner of a local-first document to respond with {@link SyncMessage.Located}. */
    void locate(DocumentKey document, long call) {
        Sharding target = syncSharding;
        if (target != null && member) {
            target.send(Arrival.begin(document).text(self()).number(call).toBytes());
        }
    }

    /** Called when this node has become a member. */
    void joined() {
        LOG.log(System.Logger.Level.INFO, "{0} has joined the cluster", self());
        Membership current = membership;
        if (current != null) {
            current.joined();
        }
        member = true;
        joined.complete(null);
    }

    /** Called when the members have changed. */
    void members(Set<String> names) {
        members = names;
    }

    /** Called when a node is no longer a member. */
    void lost(String node) {
        loop.execute(() -> {
            // It stays, because clients that are about to be disconnected still use it.
            NodeLink link = links.get(node);
            if (link != null) {
                link.lose();
            }
        });
    }

    /** Returns the number of nodes of the cluster. */
    public int nodes() {
        return members.size();
    }

    public ClusterStatus status() {
        Membership current = membership;
        return current == null ? new ClusterStatus(false, true, Set.of()) : current.status();
    }

    /** Returns the number of documents that this node owns. */
    public int owned() {
        return counts.owned().get();
    }

    /** Returns how many documents this node has handed over to others. */
    public long handovers() {
        return counts.handovers().get();
    }

    /** Hands the documents of this node over to the others. Later requests for them are sent to the new owners. */
    CompletionStage<Void> handOver() {
        Sharding service = sharding;
        Sharding localFirst = syncSharding;
        ActorSystem system = started.getNow(null);
        if (service == null || localFirst == null || system == null || Cluster.get(system).isTerminated()) {
            return CompletableFuture.completedStage(null);
        }
        return service.handOver(HAND_OVER).thenCombine(localFirst.handOver(HAND_OVER), (done, stopped) -> null);
    }

    /**
     * Finds the new owner of a document before clients ask for it. If the former owner was also responsible for assigning
     * documents to nodes, it can still do this now, and its successor only after some seconds.
     */
    void prepare(DocumentKey document) {
        Sharding target = sharding;
        if (target != null) {
            target.send(Arrival.none(document));
        }
    }

    /** Leaves the cluster and stops. */
    @Override
    public void close() {
        closing = true;
        synchronized (starting) {
            leave();
        }
        sockets.close();
        loop.close();
    }

    private void leave() {
        Membership current = membership;
        membership = null;
        if (current != null) {
            current.close();
        }
        if (started.isDone()) {
            Pekko.leave(started.join(), HAND_OVER);
        }
    }
}
