package dev.thalweg.server.internal.http.socket;

import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.protocol.TokenClaims;
import dev.thalweg.server.Limit;
import dev.thalweg.server.ResourceLimits;
import dev.thalweg.server.auth.Access;
import dev.thalweg.server.auth.internal.Credential;
import dev.thalweg.server.internal.http.connection.Connection;
import dev.thalweg.server.internal.http.quota.TokenBucket;
import dev.thalweg.server.internal.session.Frame;
import dev.thalweg.server.internal.sync.SyncHost;
import dev.thalweg.server.internal.sync.SyncSubscription;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.sync.SyncSession;
import dev.thalweg.sync.internal.Heartbeat;
import dev.thalweg.sync.internal.HubConnection;
import dev.thalweg.sync.internal.HubMessages;
import dev.thalweg.sync.internal.SocketJoin;
import dev.thalweg.sync.internal.SyncRequests;
import io.vertx.core.http.ServerWebSocket;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A WebSocket at {@code /ws?peer_id=…}. Its first message, {@code {"type":"join","token","kind"}}, subscribes to a
 * document. This class checks tokens and rates; {@link HubConnection} handles the other messages. Used on its loop.
 */
public final class SyncSocket {
    private static final short TOO_MUCH = 1008;
    private static final short BROKEN = 1007;
    private static final short TRY_AGAIN_LATER = 1013;

    private final SocketContext context;
    private final SyncHost host;
    private final LongSupplier clock;
    private final SocketPeer peer;
    private final String name;
    private final TokenBucket bucket;
    private final Connection connection;
    private @Nullable String tenant;
    private @Nullable TokenLifetime lifetime;
    private boolean joining;
    private boolean closed;
    private @Nullable SyncHeartbeat heartbeat;
    private @Nullable SyncSubscription subscription;
    private boolean slow;
    /* Whether the document has agreed to binary messages. */
    private boolean binary;

    public SyncSocket(SocketContext context, SyncHost host, LongSupplier clock, ServerWebSocket socket, String name) {
        this.context = context;
        this.host = host;
        this.clock = clock;
        this.name = name;
        ResourceLimits limits = context.limits();
        peer = new SocketPeer(socket, limits.getInt(Limit.MAX_QUEUED),
                context.budgets().limits().getInt(Limit.SLOW_READER_TIME), context.fatal(), this::end);
        bucket = new TokenBucket(limits.getInt(Limit.MESSAGE_RATE), limits.getInt(Limit.MESSAGE_BURST), now());
        connection = Connection.of(socket);
        context.open().incrementAndGet();
        context.listeners().add(this);
        SocketPeer.receive(socket, peer, context.fatal(), this::received, this::received, () -> {
            context.listeners().remove(this);
            context.open().decrementAndGet();
            end();
        });
        String invalid = SyncRequests.peerRefusal(name);
        if (invalid != null) {
            peer.close(TOO_MUCH, invalid);
            return;
        }
        peer.after(limits.getInt(Limit.CONNECT_TIME), () -> {
            if (!joining) {
                peer.close(TOO_MUCH, "No document was requested within " + limits.getInt(Limit.CONNECT_TIME) + " ms");
            }
        });
    }

    /**
     * Closes the connection so that the client reconnects, possibly to another service. It can be called on any
     * thread.
     */
    public void redirect(String reason) {
        close(TRY_AGAIN_LATER, reason);
    }

    private double now() {
        return (double) clock.getAsLong();
    }

    /* Returns whether a message is to be handled. */
    private boolean admit() {
        if (!closed && !bucket.take(1, now())) {
            peer.close(TOO_MUCH,
                    "Too many messages: the limit is " + context.limits().getInt(Limit.MESSAGE_RATE) + " per second");
            return false;
        }
        return !closed;
    }

    private void received(byte[] frame) {
        if (!admit()) {
            return;
        }
        if (!binary || tenant == null || subscription == null) {
            peer.close(TOO_MUCH, "Binary frames are not supported before a message of type welcome");
            return;
        }
        double wait = context.budgets().rates().take(tenant, 1);
        subscription.received(new HubConnection.Request(frame,
                wait > 0 ? new Failure(429, context.budgets().rates().reason(tenant), true, 1000 * wait) : null));
    }

    private void received(String text) {
        if (admit()) {
            context.parse(peer, text, () -> handle(text));
        }
    }

    private void handle(String text) {
        if (!joining) {
            join(text);
        } else if (binary && text.equals(HubConnection.PING)) {
            peer.send(HubConnection.PONG);
        } else if (lifetime != null && lifetime.renewing() && renew(lifetime, text)) {
            // It was the response to the request for a new token.
        } else if (tenant != null && context.budgets().rates().take(tenant, 1) > 0) {
            peer.close(TRY_AGAIN_LATER, context.budgets().rates().reason(tenant));
        } else if (subscription != null) {
            subscription.received(text, now());
        }
    }

    private void join(String text) {
        HubMessages.Join join;
        SocketJoin wanted;
        boolean renews;
        try {
            JsonValue message = JsonValue.parse(text);
            join = HubMessages.readJoin(message);
            wanted = SocketJoin.read(name, message, false);
            renews = HubMessages.renews(message);
            heartbeat = new SyncHeartbeat(peer, clock, Heartbeat.isAskedFor(message));
        } catch (ProtocolException e) {
            peer.close(BROKEN, String.valueOf(e.getMessage()));
            return;
        }
        joining = true;
        switch (context.tokens().forAny(join.token())) {
            case Access.Denied denied -> peer.close(SyncSession.closingCode(denied.code(), denied.canRetry()),
                    denied.message());
            case Access.Granted granted -> join(granted.claims(), join.token(), wanted, renews);
        }
    }

    private void join(TokenClaims claims, @Nullable String token, SocketJoin wanted, boolean renews) {
        Failure refusal = SyncRequests.refusal(claims, false);
        if (refusal != null) {
            peer.close(SyncRequests.closeCode(refusal), refusal.message());
            return;
        }
        DocumentKey key = new DocumentKey(claims.tenantId(), claims.documentId());
        if (wanted.pull() != null && context.budgets().rates().take(claims.tenantId(), 1) > 0) {
            peer.close(TRY_AGAIN_LATER, context.budgets().rates().reason(claims.tenantId()));
            return;
        }
        if (!context.enter(claims.tenantId())) {
            peer.close(TRY_AGAIN_LATER, context.full(claims.tenantId()).sentence());
            return;
        }
        tenant = claims.tenantId();
        connection.authenticated();
        lifetime = new TokenLifetime(peer.loop(), context.clock(), claims, seconds -> {
            if (renews) {
                peer.send(HubMessages.tokenExpiring(seconds).toJson());
            }
        }, () -> peer.close((short) SyncSession.TOKEN_REJECTED, "Token has expired"));
        lifetime.watch(context.connections(), token, name, true, denied -> {
            peer.close(denied.code() == 503 ? TRY_AGAIN_LATER : (short) SyncSession.TOKEN_REJECTED, denied.message());
            end();
        });
        SyncSubscription joined = host.connect(key,
                wanted.grantedTo(Credential.user(claims), claims.allows(Scopes.WRITE)),
                new HubConnection.Client() {
                    @Override
                    public void told(String text) {
                        Frame frame = SharedFrames.of(text);
                        peer.loop().execute(() -> {
                            binary = binary || text.startsWith(HubConnection.WELCOME);
                            send(frame);
                        });
                    }

                    @Override
                    public void told(byte[] frame) {
                        peer.loop().execute(() -> send(Frame.binary(frame)));
                    }

                    @Override
                    public void closed(Failure why) {
                        close(HubConnection.closeCode(why), why.message());
                    }
                });
        subscription = joined;
        peer.onCongestion(begun -> {
            if (begun != slow && !closed) {
                slow = begun;
                joined.slow(begun);
            }
        });
    }

    private boolean renew(TokenLifetime renewal, String text) {
        String token = SyncRequests.renewal(text);
        // After an invalid token the client may send another one until the old one expires.
        if (token != null && context.tokens().forAny(token) instanceof Access.Granted granted) {
            renewal.renew(granted.claims(), token);
        }
        return token != null;
    }

    private void send(Frame frame) {
        SyncHeartbeat present = heartbeat;
        if (present != null && !closed) {
            present.send(frame);
        }
    }

    /* Called on any thread. */
    private void close(short status, String reason) {
        peer.loop().execute(() -> peer.close(status, reason));
    }

    private void end() {
        if (closed) {
            return;
        }
        closed = true;
        if (subscription != null) {
            if (slow) {
                subscription.slow(false);
            }
            subscription.leave();
        }
        if (lifetime != null) {
            lifetime.end();
        }
        if (tenant != null) {
            context.leave(tenant);
        }
        if (heartbeat != null) {
            heartbeat.end();
        }
    }
}
