package dev.thalweg.service.internal.cluster;

import dev.thalweg.protocol.internal.ConnectError;
import dev.thalweg.server.internal.session.DocumentHost;
import dev.thalweg.server.internal.session.Fanout;
import dev.thalweg.server.internal.session.Newcomer;
import dev.thalweg.server.storage.DocumentKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Connects clients to service documents on all nodes of a cluster. */
/*
 * A client's node sends its request through the sharding to the owner of the document, which accepts it. If that is the same
 * node, the client is connected to the document directly. Otherwise both nodes then exchange messages over their link.
 * A request is repeated until there is a response, because messages can be lost while a document moves.
 */
final class ClusterDocuments implements DocumentHost {
    /* A document moves within a second, unless its owner has failed. */
    private static final int QUICK_ATTEMPTS = 20;
    private static final int QUICK_REPEAT_MILLIS = 50;
    private static final int REPEAT_MILLIS = 1000;
    private static final int MAX_ATTEMPTS = 30;
    private static final int RETRY_SECONDS = 1;
    /* Other nodes accept clients while this one stops. */
    private static final double STOPPING_SECONDS = 0.1;
    /* The maximum time that documents of a stopping node wait for their new owners. */
    private static final int MOVING_MILLIS = 2000;

    private record Group(String owner, DocumentKey document) {}

    private record RemoteId(String node, long connection) {}

    private static final class Pending {
        final Newcomer newcomer;
        final Arrival arrival;
        int attempts;

        Pending(Newcomer newcomer, Arrival arrival) {
            this.newcomer = newcomer;
            this.arrival = arrival;
        }
    }

    private final DocumentHost local;
    private final ServiceCluster cluster;
    private final ClusterLoop loop;
    private final Consumer<Arrival> owners;
    private final Function<String, NodeLink> links;
    private final AtomicLong numbers = new AtomicLong(System.currentTimeMillis() << 20);
    private final ConcurrentMap<Long, Pending> pending = new ConcurrentHashMap<>();
    private final ConcurrentMap<RemoteId, RemoteClient> remote = new ConcurrentHashMap<>();
    /* Used on the loop only, like the fields below. */
    private final Map<Long, RelayedConnection> relayed = new HashMap<>();
    private final Map<Group, Fanout> groups = new HashMap<>();
    /* Documents that clients continue to use here until they have a new owner. */
    private final Set<DocumentKey> moving = ConcurrentHashMap.newKeySet();
    private final CompletableFuture<@Nullable Void> moved = new CompletableFuture<>();
    private volatile boolean stopping;

    /**
     * @param local the documents of this node
     * @param owners sends a request to the owner of its document, or loses it
     * @param links returns the link to a node
     */
    ClusterDocuments(DocumentHost local, ServiceCluster cluster, ClusterLoop loop, Consumer<Arrival> owners,
            Function<String, NodeLink> links) {
        this.owners = owners;
        this.links = links;
        this.local = local;
        this.cluster = cluster;
        this.loop = loop;
    }

    @Override
    public void connect(DocumentKey key, Newcomer newcomer) {
        if (stopping) {
            RelayedConnection.refuse(newcomer, new ConnectError(503, "The server is stopping", STOPPING_SECONDS));
            return;
        }
        long number = numbers.incrementAndGet();
        Pending request = new Pending(newcomer,
                new Arrival(key, cluster.self(), number, newcomer.request(), newcomer.claims()));
        pending.put(number, request);
        ask(request);
    }

    private void ask(Pending request) {
        if (!pending.containsKey(request.arrival.connection())) {
            return;
        }
        if (request.attempts++ < MAX_ATTEMPTS) {
            owners.accept(request.arrival);
            loop.after(request.attempts <= QUICK_ATTEMPTS ? QUICK_REPEAT_MILLIS : REPEAT_MILLIS, () -> ask(request));
        } else if (pending.remove(request.arrival.connection()) != null) {
            RelayedConnection.refuse(request.newcomer, new ConnectError(503,
                    "The document is being moved to another server", RETRY_SECONDS));
        }
    }

    /**
     * Connects a client to a document that this node owns. It can be called on any thread.
     *
     * @param refusal the reason for rejecting the client, or null
     */
    void arrived(Arrival arrival, @Nullable ConnectError refusal) {
        if (arrival.node().equals(cluster.self())) {
            Pending own = pending.remove(arrival.connection());
            if (own != null && refusal != null) {
                RelayedConnection.refuse(own.newcomer, refusal);
            } else if (own != null) {
                local.connect(arrival.document(), own.newcomer);
            }
            return;
        }
        if (refusal != null) {
            links.apply(arrival.node()).send(new RelayMessage.Refused(arrival.connection(), refusal));
            return;
        }
        RemoteClient client = new RemoteClient(arrival, loop, links.apply(arrival.node()));
        if (remote.putIfAbsent(new RemoteId(arrival.node(), arrival.connection()), client) == null) {
            local.connect(arrival.document(), client);
        }
    }

    /** Handles a message from another node, on the loop. */
    void received(String node, RelayMessage message) {
        switch (message) {
            case RelayMessage.Submitted submitted -> fromClient(node, submitted.connection(), message);
            case RelayMessage.Signalled signalled -> fromClient(node, signalled.connection(), message);
            case RelayMessage.Congested congested -> fromClient(node, congested.connection(), message);
            case RelayMessage.Left left -> {
                RemoteClient client = remote.remove(new RemoteId(node, left.connection()));
                if (client != null) {
                    client.leave();
                }
            }
            case RelayMessage.Accepted accepted -> accepted(node, accepted);
            case RelayMessage.Refused refused -> {
                Pending request = pending.remove(refused.connection());
                if (request != null) {
                    RelayedConnection.refuse(request.newcomer, refused.error());
                }
                // The owner may have accepted the request, and then refused a repetition of it.
                RelayedConnection accepted = relayed.get(refused.connection());
                if (accepted == null || !accepted.owner.equals(node)) {
                    links.apply(node).send(new RelayMessage.Left(refused.connection()));
                }
            }
            case RelayMessage.Sent sent -> toClient(sent.connection(), message);
            case RelayMessage.Reading reading -> toClient(reading.connection(), message);
            case RelayMessage.Broadcast broadcast -> {
                Fanout group = groups.get(new Group(node, broadcast.document()));
                if (group != null) {
                    group.send(broadcast.frames());
                }
            }
            case RelayMessage.Moved document -> cluster.prepare(document.document());
            case RelayMessage.Owned owned -> owned(owned.document());
            case RelayMessage.Ended ended -> {
                var _ = local.close(ended.document(), ended.reason());
            }
            case RelayMessage.Closed closed -> {
                RelayedConnection connection = relayed.get(closed.connection());
                if (connection != null) {
                    forget(connection);
                    connection.close(closed.reason());
                }
            }
        }
    }

    private void fromClient(String node, long connection, RelayMessage message) {
        RemoteClient client = remote.get(new RemoteId(node, connection));
        if (client != null) {
            client.received(message);
        } else {
            // If that node still has the client, its edits would otherwise be ignored for as long as it stays connected.
            links.apply(node)
                    .send(new RelayMessage.Closed(connection, "The server of the document has ended the connection"));
        }
    }

    private void toClient(long connection, RelayMessage message) {
        RelayedConnection client = relayed.get(connection);
        if (client != null) {
            client.received(message);
        }
    }

    private void accepted(String node, RelayMessage.Accepted accepted) {
        NodeLink link = links.apply(node);
        Pending request = pending.remove(accepted.connection());
        if (request == null) {
            link.send(new RelayMessage.Left(accepted.connection()));
            return;
        }
        DocumentKey document = request.arrival.document();
        RelayedConnection connection = new RelayedConnection(this, document, node, link, request.newcomer, accepted);
        relayed.put(accepted.connection(), connection);
        groups.computeIfAbsent(new Group(node, document), absent -> new Fanout()).add(connection.peer());
        connection.begin();
    }

    /** Called on any thread when a client of this node has disconnected. */
    void left(RelayedConnection connection) {
        loop.run(() -> forget(connection));
    }

    private void forget(RelayedConnection connection) {
        if (relayed.remove(connection.number(), connection)) {
            Group key = new Group(connection.owner, connection.document);
            Fanout group = groups.get(key);
            if (group != null) {
                group.remove(connection.peer());
                if (group.isEmpty()) {
                    groups.remove(key);
                }
            }
        }
    }

    /** Called on the loop when the link to a node was lost: its clients leave, and clients of its documents reconnect. */
    void lost(String node) {
        remote.forEach((id, client) -> {
            if (id.node().equals(node) && remote.remove(id, client)) {
                client.leave();
            }
        });
        for (RelayedConnection connection : List.copyOf(relayed.values())) {
            if (connection.owner.equals(node)) {
                forget(connection);
                connection.close("The connection to the server of the document was lost");
            }
        }
    }

    @Override
    public int count() {
        return local.count();
    }

    @Override
    public boolean isOpen(DocumentKey key) {
        return local.isOpen(key);
    }

    /**
     * Closes a document of this node, so that another one can continue it. While this node stops, the document remains
     * open until it has a new owner, because the cluster needs some time to find one. A linked document does not: the
     * new owner would keep an edit out of the log that the tables have already, and its author would repeat it.
     */
    CompletableFuture<Void> release(DocumentKey key) {
        if (stopping && !local.writesThrough(key)) {
            moving.add(key);
            return CompletableFuture.completedFuture(null);
        }
        return close(key);
    }

    /** Closes a document that another node may already continue. */
    void lost(DocumentKey key) {
        if (!stopping && local.isOpen(key)) {
            var _ = close(key);
        }
    }

    private CompletableFuture<Void> close(DocumentKey key) {
        return local.close(key, "The document is moving to another server");
    }

    /* Another node owns a document. */
    private void owned(DocumentKey key) {
        if (moving.remove(key)) {
            var _ = close(key);
            if (moving.isEmpty()) {
                moved.complete(null);
            }
        }
    }

    /* Waits until the other nodes own the documents of this one, which is stopping. */
    private CompletableFuture<?> awaitOwners() {
        if (moving.isEmpty() || cluster.nodes() < 2) {
            return CompletableFuture.completedFuture(null);
        }
        moving.forEach(document -> cluster.sendToOthers(new RelayMessage.Moved(document)));
        loop.after(MOVING_MILLIS, () -> moved.complete(null));
        return moved;
    }

    /** {@inheritDoc} This also happens if another node owns it, but is not awaited then. */
    @Override
    public CompletableFuture<Void> close(DocumentKey key, String reason) {
        cluster.sendToOthers(new RelayMessage.Ended(key, reason));
        return local.close(key, reason);
    }

    /** {@inheritDoc} The other nodes continue the documents of this one. */
    @Override
    public CompletableFuture<Void> stop(String reason, long millis) {
        stopping = true;
        CompletableFuture<Void> relays = new CompletableFuture<>();
        loop.execute(() -> disconnect(reason, millis, relays));
        return cluster.handOver().toCompletableFuture().handle((handedOver, failure) -> failure)
                .thenCompose(failure -> awaitOwners()).thenCompose(found -> local.stop(reason, 0))
                .thenCompose(stopped -> relays);
    }

    private void disconnect(String reason, long millis, CompletableFuture<Void> end) {
        List<CompletableFuture<?>> ends = new ArrayList<>();
        List<RelayedConnection> all = List.copyOf(relayed.values());
        for (RelayedConnection connection : all) {
            CompletableFuture<@Nullable Void> closed = new CompletableFuture<>();
            ends.add(closed);
            loop.after(millis * ends.size() / all.size(), () -> {
                connection.close(reason);
                closed.complete(null);
            });
        }
        var _ = CompletableFuture.allOf(ends.toArray(new CompletableFuture<?>[0]))
                .thenRun(() -> end.complete(null));
    }
}
