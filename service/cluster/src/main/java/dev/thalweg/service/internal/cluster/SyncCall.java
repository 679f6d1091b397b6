package dev.thalweg.service.internal.cluster;

import dev.thalweg.eventgraph.DocumentKind;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.server.internal.sync.SyncHost;
import dev.thalweg.server.internal.sync.SyncSubscription;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.sync.internal.HubConnection;
import dev.thalweg.sync.internal.SocketJoin;
import dev.thalweg.sync.internal.SyncJson;
import java.util.concurrent.Executor;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** A request or subscription of a client of this node to a local-first document. Thread-safe. */
abstract sealed class SyncCall {
    final DocumentKey document;
    final long number;
    private int attempts;
    private @Nullable String owner;

    private SyncCall(DocumentKey document, long number) {
        this.document = document;
        this.number = number;
    }

    /** Counts another attempt to find the owner, and returns the number of earlier ones. */
    final synchronized int attempt() {
        return attempts++;
    }

    /** Returns the node that handles this call, or null. */
    final synchronized @Nullable String owner() {
        return owner;
    }

    /** Sets the node that handles this call, and returns false if there is one already. */
    final synchronized boolean locate(String node) {
        if (owner != null) {
            return false;
        }
        owner = node;
        return true;
    }

    /** Called when the node has not handled this call, because it no longer owns the document. */
    final synchronized void unlocate() {
        owner = null;
    }

    /** Starts the call on this node. */
    abstract void start(SyncHost local);

    /** Starts the call on another node. */
    abstract void start(NodeLink link);

    abstract void failed(Failure failure);

    /** A request of an HTTP client. */
    static final class Request extends SyncCall {
        private final String name;
        private final JsonObject body;
        private final Executor workers;
        private final Outcome<JsonObject> outcome;
        private final LongConsumer ended;

        /** @param ended receives the number after a response of this node */
        Request(DocumentKey document, long number, String name, JsonObject body, Executor workers,
                Outcome<JsonObject> outcome, LongConsumer ended) {
            super(document, number);
            this.name = name;
            this.body = body;
            this.workers = workers;
            this.outcome = outcome;
            this.ended = ended;
        }

        @Override
        void start(SyncHost local) {
            ended.accept(number);
            local.request(document, name, body, workers, outcome);
        }

        @Override
        void start(NodeLink link) {
            link.send(new SyncMessage.Asked(number, document, name, body.toJson()));
        }

        void answered(String text) {
            workers.execute(() -> {
                try {
                    outcome.succeeded(JsonCasts.object(JsonValue.parse(text, SyncJson.LIMITS), "response"));
                } catch (ProtocolException e) {
                    outcome.failed(Failure.temporary(503, "invalid response of another node: " + e.getMessage()));
                }
            });
        }

        @Override
        void failed(Failure failure) {
            outcome.failed(failure);
        }
    }

    /** The subscription of a WebSocket. */
    static final class Subscription extends SyncCall implements SyncSubscription {
        private final SocketJoin join;
        private final HubConnection.Client client;
        private final LongConsumer ended;
        private @Nullable SyncSubscription target;
        private boolean left;

        /** @param ended receives the number when the client has left */
        Subscription(DocumentKey document, long number, SocketJoin join, HubConnection.Client client,
                LongConsumer ended) {
            super(document, number);
            this.join = join;
            this.client = client;
            this.ended = ended;
        }

        @Override
        synchronized void start(SyncHost local) {
            if (!left) {
                target = local.connect(document, join, client);
            }
        }

        @Override
        synchronized void start(NodeLink link) {
            if (left) {
                return;
            }
            boolean whole = join.binary() || join.relay() != null;
            DocumentKind kind = join.kind();
            JsonObject pull = join.pull();
            link.send(new SyncMessage.Joined(number, document, join.peer(),
                    whole ? (pull == null ? join.toJson() : join.toJson().with("pull", pull)).toJson()
                            : kind == null ? null : kind.label()));
            target = new SyncSubscription() {
                @Override
                public void received(String text, double now) {
                    link.send(new SyncMessage.Said(number, text, (long) now));
                }

                @Override
                public void received(HubConnection.Request request) {
                    link.send(new SyncMessage.SaidBytes(number, request));
                }

                @Override
                public void slow(boolean begun) {
                    link.send(new SyncMessage.Slow(number, begun));
                }

                @Override
                public void leave() {
                    link.send(new SyncMessage.Left(number));
                }
            };
        }

        void told(String text) {
            client.told(text);
        }

        void told(byte[] frame) {
            client.told(frame);
        }

        @Override
        void failed(Failure failure) {
            client.closed(failure);
        }

        @Override
        public synchronized void received(String text, double now) {
            if (target != null) {
                target.received(text, now);
            }
        }

        @Override
        public synchronized void received(HubConnection.Request request) {
            if (target != null) {
                target.received(request);
            }
        }

        @Override
        public synchronized void slow(boolean begun) {
            if (target != null) {
                target.slow(begun);
            }
        }

        @Override
        public synchronized void leave() {
            left = true;
            ended.accept(number);
            if (target != null) {
                target.leave();
                target = null;
            }
        }
    }
}
