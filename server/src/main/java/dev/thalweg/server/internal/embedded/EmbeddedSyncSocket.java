package dev.thalweg.server.internal.embedded;

import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.TextSocket;
import dev.thalweg.platform.Timers;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.server.auth.internal.Credential;
import dev.thalweg.server.auth.internal.OpenConnections;
import dev.thalweg.server.internal.sync.SyncHost;
import dev.thalweg.server.internal.sync.SyncSubscription;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.sync.SyncSession;
import dev.thalweg.sync.internal.HubConnection;
import dev.thalweg.sync.internal.SocketJoin;
import dev.thalweg.sync.internal.SyncJson;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Takes the place of the WebSocket of a local-first document. Used on the client's thread. */
final class EmbeddedSyncSocket implements TextSocket {
    private static final String PEER = "peer_id=";
    private static final int NORMAL_CLOSURE = 1000;

    private final SyncHost host;
    private final Grant grant;
    private final DocumentKey key;
    private final Timers timers;
    private final int maxQueued;
    private final String peer;
    private final Listener listener;
    /* The size of the messages that the client has not processed yet; changed on any thread. */
    private final AtomicLong queued = new AtomicLong();
    private @Nullable SyncSubscription subscription;
    private OpenConnections.@Nullable Entry entry;
    private boolean over;

    /** @param maxQueued the bytes that may wait for the client, which has to reconnect and catch up otherwise */
    EmbeddedSyncSocket(SyncHost host, Grant grant, DocumentKey key, Timers timers, int maxQueued, String url,
            Listener listener) {
        this.host = host;
        this.grant = grant;
        this.key = key;
        this.timers = timers;
        this.maxQueued = maxQueued;
        this.listener = listener;
        String first = URI.create(url).getRawQuery().split("&", 2)[0];
        peer = URLDecoder.decode(first.substring(PEER.length()), StandardCharsets.UTF_8);
        deliver(listener::opened);
    }

    @Override
    public void send(String text) {
        if (over) {
            return;
        }
        if (subscription == null) {
            join(text);
        } else if (text.equals(HubConnection.PING)) {
            deliver(() -> listener.received(HubConnection.PONG));
        } else {
            subscription.received(text, (double) System.currentTimeMillis());
        }
    }

    private void join(String message) {
        Credential credential = grant.credential(key.documentId());
        SocketJoin join;
        try {
            join = SocketJoin.read(peer, JsonValue.parse(message, SyncJson.LIMITS), false);
        } catch (ProtocolException e) {
            end(Failure.permanent(400, String.valueOf(e.getMessage())));
            return;
        }
        if (grant.revoked(key.documentId()) != null) {
            rejected("The access has ended");
            return;
        }
        subscription = host.connect(key, join.grantedTo(credential.user(), credential.claims().allows(Scopes.WRITE)),
                new FromHub());
        if (grant.revocable() != null) {
            entry = grant.revocable().connections().add(credential, peer, true,
                    (millis, task) -> timers.schedule((double) millis, task), denied -> {
                        if (denied.code() == 503) {
                            end(Grant.failure(denied));
                        } else {
                            rejected(denied.message());
                        }
                    });
        }
    }

    /* The session then asks for another token, and learns why there is none. */
    private void rejected(String reason) {
        end(SyncSession.TOKEN_REJECTED, reason);
    }

    @Override
    public boolean carriesBytes() {
        return true;
    }

    @Override
    public void sendBytes(byte[] bytes) {
        if (!over && subscription != null) {
            subscription.received(new HubConnection.Request(bytes, null));
        }
    }

    @Override
    public int buffered() {
        return 0;
    }

    @Override
    public void close() {
        end(NORMAL_CLOSURE, "closed by this client");
    }

    private void end(Failure why) {
        end(HubConnection.closeCode(why), why.message());
    }

    private void end(int code, String reason) {
        if (over) {
            return;
        }
        over = true;
        if (subscription != null) {
            subscription.leave();
        }
        if (entry != null) {
            entry.remove();
        }
        timers.schedule(0, () -> listener.closed(code, reason));
    }

    /* Called on any thread. */
    private void deliver(Runnable task) {
        timers.schedule(0, () -> {
            if (!over) {
                task.run();
            }
        });
    }

    /** Called on any thread, but in order. */
    private final class FromHub implements HubConnection.Client {
        private volatile boolean overflowed;

        @Override
        public void told(String text) {
            queue(text.length(), () -> listener.received(text));
        }

        @Override
        public void told(byte[] frame) {
            queue(frame.length, () -> listener.receivedBytes(frame));
        }

        private void queue(int size, Runnable delivery) {
            if (overflowed) {
                return;
            }
            if (queued.getAndAdd(size) > maxQueued) {
                overflowed = true;
                closed(Failure.temporary(503,
                        "Too slow: more than " + maxQueued + " bytes were waiting for this client"));
                return;
            }
            deliver(() -> {
                queued.addAndGet(-size);
                delivery.run();
            });
        }

        @Override
        public void closed(Failure why) {
            deliver(() -> end(why));
        }
    }
}
