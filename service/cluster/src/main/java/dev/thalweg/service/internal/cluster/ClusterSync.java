package dev.thalweg.service.internal.cluster;

import dev.thalweg.eventgraph.DocumentKind;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.server.internal.sync.SyncHost;
import dev.thalweg.server.internal.sync.SyncService;
import dev.thalweg.server.internal.sync.SyncSubscription;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.sync.SyncHub;
import dev.thalweg.sync.internal.HubConnection;
import dev.thalweg.sync.internal.SocketJoin;
import dev.thalweg.sync.internal.SyncJson;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Serves the clients of local-first documents on all nodes of a cluster. */
/*
 * The owner of a document merges and stores all its events, so that the journal has one writer. A client's node finds out the
 * owner through the sharding, remembers it, and sends it the requests and subscriptions of its clients. If the document
 * has moved meanwhile, the former owner says so, and the node asks again.
 */
final class ClusterSync implements SyncHost {
    private static final int REPEAT_MILLIS = 1000;
    private static final int MAX_ATTEMPTS = 10;
    private static final int MAX_REMEMBERED = 10_000;

    private record RemoteId(String node, long call) {}

    private final SyncService local;
    private final ServiceCluster cluster;
    private final ClusterLoop loop;
    private final AtomicLong numbers = new AtomicLong(System.currentTimeMillis() << 20);
    private final ConcurrentMap<Long, SyncCall> calls = new ConcurrentHashMap<>();
    private final ConcurrentMap<DocumentKey, String> owners = new ConcurrentHashMap<>();
    private final ConcurrentMap<RemoteId, SyncSubscription> remote = new ConcurrentHashMap<>();
    private final Set<DocumentKey> owned = ConcurrentHashMap.newKeySet();

    /** @param local the documents of this node */
    ClusterSync(SyncService local, ServiceCluster cluster, ClusterLoop loop) {
        this.local = local;
        this.cluster = cluster;
        this.loop = loop;
    }

    @Override
    public void request(DocumentKey key, String name, JsonObject body, Executor workers,
            Outcome<JsonObject> outcome) {
        start(new SyncCall.Request(key, numbers.incrementAndGet(), name, body, workers, outcome, calls::remove));
    }

    @Override
    public SyncSubscription join(DocumentKey key, String peer, @Nullable DocumentKind kind, SyncHub.Listener listener) {
        return connect(key, new SocketJoin(peer, kind, false, false, null), new HubConnection.Client() {
            @Override
            public void told(String text) {
                listener.told(text);
            }

            @Override
            public void told(byte[] frame) {
                throw new IllegalStateException("a binary message for a client that has not asked for them");
            }

            @Override
            public void closed(Failure why) {
                listener.closed(why);
            }
        });
    }

    @Override
    public SyncSubscription connect(DocumentKey key, SocketJoin join, HubConnection.Client client) {
        SyncCall.Subscription subscription = new SyncCall.Subscription(key, numbers.incrementAndGet(), join, client,
                calls::remove);
        start(subscription);
        return subscription;
    }

    private void start(SyncCall call) {
        calls.put(call.number, call);
        String owner = owners.get(call.document);
        if (owner == null) {
            locate(call);
        } else {
            located(owner, call);
        }
    }

    /* Asks again until the owner has responded, because messages can be lost while a document moves. */
    private void locate(SyncCall call) {
        if (calls.get(call.number) != call || call.owner() != null) {
            return;
        }
        if (call.attempt() < MAX_ATTEMPTS) {
            cluster.locate(call.document, call.number);
            loop.after(REPEAT_MILLIS, () -> locate(call));
        } else {
            fail(call, "The document is being moved to another server");
        }
    }

    private void fail(SyncCall call, String reason) {
        if (calls.remove(call.number, call)) {
            call.failed(Failure.temporary(503, reason));
        }
    }

    private void located(String owner, SyncCall call) {
        boolean here = owner.equals(cluster.self());
        if (here && !owned.contains(call.document)) {
            moved(owner, call);
        } else if (call.locate(owner)) {
            if (here) {
                call.start(local);
            } else {
                call.start(cluster.link(owner));
            }
        }
    }

    private void moved(String owner, SyncCall call) {
        owners.remove(call.document, owner);
        call.unlocate();
        locate(call);
    }

    /** Called on any thread when this node has become the owner of a document, or a node asks for the owner. */
    void own(DocumentKey document, @Nullable String node, long call) {
        owned.add(document);
        if (node != null && node.equals(cluster.self())) {
            loop.execute(() -> received(node, new SyncMessage.Located(call)));
        } else if (node != null) {
            cluster.link(node).send(new SyncMessage.Located(call));
        }
    }

    /** Closes a document so that another node can continue it. */
    CompletableFuture<Void> release(DocumentKey document) {
        owned.remove(document);
        return local.release(document, "The document is moving to another server");
    }

    /** Stops serving a document that another node may already continue. */
    void lost(DocumentKey document) {
        owned.remove(document);
        if (local.isLoaded(document)) {
            var _ = release(document);
        }
    }

    boolean isLoaded(DocumentKey document) {
        return local.isLoaded(document);
    }

    /** Handles a message from another node, on the loop. */
    void received(String node, SyncMessage message) {
        switch (message) {
            case SyncMessage.Located located -> {
                SyncCall call = calls.get(located.call());
                if (call != null) {
                    if (owners.size() >= MAX_REMEMBERED) {
                        owners.clear();
                    }
                    owners.put(call.document, node);
                    located(node, call);
                }
            }
            case SyncMessage.Elsewhere elsewhere -> {
                SyncCall call = calls.get(elsewhere.call());
                if (call != null) {
                    moved(node, call);
                }
            }
            case SyncMessage.Answered answered -> {
                if (calls.remove(answered.call()) instanceof SyncCall.Request request) {
                    request.answered(answered.body());
                }
            }
            case SyncMessage.Failed failed -> {
                SyncCall call = calls.remove(failed.call());
                if (call != null) {
                    call.failed(failed.failure());
                }
            }
            case SyncMessage.Told told -> {
                if (calls.get(told.call()) instanceof SyncCall.Subscription subscription) {
                    subscription.told(told.text());
                } else {
                    cluster.link(node).send(new SyncMessage.Left(told.call()));
                }
            }
            case SyncMessage.ToldBytes told -> {
                if (calls.get(told.call()) instanceof SyncCall.Subscription subscription) {
                    subscription.told(told.frame());
                } else {
                    cluster.link(node).send(new SyncMessage.Left(told.call()));
                }
            }
            case SyncMessage.SaidBytes said -> {
                SyncSubscription subscription = remote.get(new RemoteId(node, said.call()));
                if (subscription != null) {
                    subscription.received(said.request());
                }
            }
            case SyncMessage.Asked asked -> asked(cluster.link(node), asked);
            case SyncMessage.Joined joined -> joined(node, joined);
            case SyncMessage.Said said -> {
                SyncSubscription subscription = remote.get(new RemoteId(node, said.call()));
                if (subscription != null) {
                    subscription.received(said.text(), (double) said.now());
                }
            }
            case SyncMessage.Slow slow -> {
                SyncSubscription subscription = remote.get(new RemoteId(node, slow.call()));
                if (subscription != null) {
                    subscription.slow(slow.begun());
                }
            }
            case SyncMessage.Left left -> {
                SyncSubscription subscription = remote.remove(new RemoteId(node, left.call()));
                if (subscription != null) {
                    subscription.leave();
                }
            }
        }
    }

    private void asked(NodeLink link, SyncMessage.Asked asked) {
        if (!owned.contains(asked.document())) {
            link.send(new SyncMessage.Elsewhere(asked.call()));
            return;
        }
        try {
            JsonObject body = JsonCasts.object(JsonValue.parse(asked.body(), SyncJson.LIMITS), "body");
            local.request(asked.document(), asked.name(), body, ForkJoinPool.commonPool(), new Outcome<>() {
                @Override
                public void succeeded(JsonObject answer) {
                    link.send(new SyncMessage.Answered(asked.call(), answer.toJson()));
                }

                @Override
                public void failed(Failure failure) {
                    link.send(new SyncMessage.Failed(asked.call(), failure));
                }
            });
        } catch (ProtocolException e) {
            link.send(new SyncMessage.Failed(asked.call(),
                    Failure.permanent(400, String.valueOf(e.getMessage()))));
        }
    }

    private void joined(String node, SyncMessage.Joined joined) {
        NodeLink link = cluster.link(node);
        if (!owned.contains(joined.document())) {
            link.send(new SyncMessage.Elsewhere(joined.call()));
            return;
        }
        RemoteId id = new RemoteId(node, joined.call());
        String label = joined.kind();
        SocketJoin join;
        try {
            join = label != null && label.startsWith("{") ? SocketJoin.of(JsonValue.parse(label))
                    : new SocketJoin(joined.peer(), label == null ? null : DocumentKind.read(label), false, false,
                            null);
        } catch (ProtocolException e) {
            link.send(new SyncMessage.Failed(joined.call(), Failure.permanent(400, String.valueOf(e.getMessage()))));
            return;
        }
        remote.put(id, local.connect(joined.document(), join, new HubConnection.Client() {
            @Override
            public void told(byte[] frame) {
                link.send(new SyncMessage.ToldBytes(joined.call(), frame));
            }

            @Override
            public void told(String text) {
                link.send(new SyncMessage.Told(joined.call(), text));
            }

            @Override
            public void closed(Failure why) {
                remote.remove(id);
                link.send(new SyncMessage.Failed(joined.call(), why));
            }
        }));
    }

    /** Called on the loop when the link to a node was lost. */
    void lost(String node) {
        owners.values().removeIf(node::equals);
        for (SyncCall call : calls.values()) {
            if (node.equals(call.owner())) {
                fail(call, "The connection to the server of the document was lost");
            }
        }
        remote.forEach((id, subscription) -> {
            if (id.node().equals(node) && remote.remove(id, subscription)) {
                subscription.leave();
            }
        });
    }
}
