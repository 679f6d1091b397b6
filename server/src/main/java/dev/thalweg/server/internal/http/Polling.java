package dev.thalweg.server.internal.http;

import dev.thalweg.json.JsonObject;
import dev.thalweg.server.Limit;
import dev.thalweg.server.internal.http.connection.Connection;
import dev.thalweg.server.internal.http.rest.BodyReader;
import dev.thalweg.server.internal.http.rest.Exchange;
import dev.thalweg.server.internal.http.rest.RestRequest;
import dev.thalweg.server.internal.http.rest.RestResponse;
import dev.thalweg.server.internal.http.socket.ClientPeer;
import dev.thalweg.server.internal.http.socket.PollingPeer;
import dev.thalweg.server.internal.http.socket.SocketContext;
import dev.thalweg.server.internal.http.socket.SocketPeer;
import dev.thalweg.server.internal.session.Loop;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.ServerWebSocket;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * The HTTP long polling of Engine.IO 4, for clients in networks that block WebSockets, and the upgrade to a WebSocket.
 * Thread-safe.
 */
final class Polling {
    private static final short POLICY_VIOLATION = 1008;
    /* The time that the last packets wait for a request of the client. */
    private static final int GRACE_MILLIS = 5000;
    private static final int UPGRADE_MILLIS = 10_000;

    /* Engine.IO's error codes in the body of a rejection. */
    private static final int UNKNOWN_TRANSPORT = 0;
    private static final int UNKNOWN_SESSION = 1;
    private static final int BAD_HANDSHAKE = 2;
    private static final int BAD_REQUEST = 3;
    private static final int UNSUPPORTED_VERSION = 5;

    private final SocketContext context;
    private final int maxAnonymous;
    private final Map<String, Session> sessions = new LinkedHashMap<>();

    Polling(SocketContext context) {
        this.context = context;
        maxAnonymous = context.budgets().limits().getInt(Limit.MAX_ANONYMOUS_CONNECTIONS);
    }

    private record Session(String sid, PollingPeer peer, ClientSocket client) {
        void close(short status, String reason) {
            peer.loop().run(() -> peer.close(status, reason));
        }
    }

    /** Handles a request of a polling client. */
    void request(Exchange exchange, RestRequest head) {
        String sid = head.query().get("sid");
        boolean reads = head.method().equals("GET");
        if (!"polling".equals(head.query().get("transport"))) {
            reject(exchange, UNKNOWN_TRANSPORT, "Transport unknown");
        } else if (!"4".equals(head.query().get("EIO"))) {
            reject(exchange, UNSUPPORTED_VERSION, "Unsupported protocol version");
        } else if (sid == null && !reads) {
            reject(exchange, BAD_HANDSHAKE, "Bad handshake method");
        } else if (sid == null) {
            open(exchange);
        } else {
            Session session = find(sid);
            if (session == null) {
                reject(exchange, UNKNOWN_SESSION, "Session ID unknown");
                return;
            }
            if (session.peer.isAuthenticated()) {
                exchange.connection().authenticated();
                exchange.hold(exchange.connection()::anonymous);
            }
            if (reads) {
                poll(exchange, session);
            } else if (head.method().equals("POST")) {
                new BodyReader(context.budgets(), exchange, head, null,
                        (tenant, body) -> received(exchange, session, body)).start();
            } else {
                reject(exchange, BAD_REQUEST, "Bad request");
            }
        }
    }

    private void open(Exchange exchange) {
        String sid = UUID.randomUUID().toString();
        Loop loop = exchange.connection().loop();
        PollingPeer[] peer = new PollingPeer[1];
        ClientSocket client = new ClientSocket(context, sid, end -> {
            peer[0] = new PollingPeer(loop, context.limits().getInt(Limit.MAX_QUEUED), () -> {
                end.run();
                loop.after(GRACE_MILLIS, () -> remove(sid));
            });
            return peer[0];
        });
        Session session = new Session(sid, peer[0], client);
        add(sid, session);
        client.servePolling();
        poll(exchange, session);
    }

    private void poll(Exchange exchange, Session session) {
        exchange.request().response().closeHandler(gone -> session.peer.loop().run(() -> {
            if (session.peer.interrupted(exchange)) {
                exchange.abandon();
                end(session);
            }
        }));
        session.peer.loop().run(() -> {
            if (!session.peer.poll(exchange)) {
                reject(exchange, BAD_REQUEST, "Bad request");
                session.peer.close(POLICY_VIOLATION, "Two requests for packets at the same time");
            }
        });
    }

    private void received(Exchange exchange, Session session, Buffer body) {
        int limit = context.limits().getInt(Limit.MAX_FRAME);
        if (body.length() > limit) {
            exchange.respond(RestResponse.error(413, "The body is larger than the limit of " + limit + " bytes"));
            return;
        }
        String packets = body.toString();
        session.peer.loop().run(() -> {
            session.peer.active();
            int from = 0;
            for (int to = 0; to >= 0; from = to + 1) {
                to = packets.indexOf(PollingPeer.SEPARATOR, from);
                session.client.received(to < 0 ? packets.substring(from) : packets.substring(from, to));
            }
            exchange.respond(200, Buffer.buffer("ok"));
        });
    }

    /** Handles the WebSocket of a polling client, which continues there if it works. */
    void upgrade(String sid, ServerWebSocket socket) {
        SocketPeer peer = ClientSocket.peer(context, socket, () -> {
        });
        Connection.of(socket).expectNothing();
        Session session = find(sid);
        if (session == null) {
            peer.close(POLICY_VIOLATION, "Session ID unknown");
            return;
        }
        AtomicBoolean upgraded = new AtomicBoolean();
        Loop loop = session.peer.loop();
        socket.binaryMessageHandler(bytes -> peer.close(POLICY_VIOLATION, "Binary frames are not supported"));
        socket.exceptionHandler(failure -> peer.close(POLICY_VIOLATION, String.valueOf(failure.getMessage())));
        socket.textMessageHandler(text -> {
            if (upgraded.get()) {
                loop.run(() -> session.client.received(text));
            } else if (text.equals("2probe")) {
                peer.send("3probe");
                loop.run(() -> session.peer.trying(true));
            } else if (text.equals("5")) {
                upgraded.set(true);
                if (session.peer.isAuthenticated()) {
                    peer.authenticated();
                }
                loop.run(() -> session.peer.upgrade(peer));
            } else {
                peer.close(POLICY_VIOLATION, "The upgrade to a WebSocket must start with a probe");
            }
        });
        socket.closeHandler(gone -> loop.execute(() -> {
            if (upgraded.get()) {
                end(session);
            } else {
                session.peer.trying(false);
            }
        }));
        peer.loop().after(UPGRADE_MILLIS, () -> {
            if (!upgraded.get()) {
                peer.close(POLICY_VIOLATION, "The upgrade to a WebSocket took longer than " + UPGRADE_MILLIS + " ms");
            }
        });
    }

    private @Nullable Session find(String sid) {
        synchronized (sessions) {
            return sessions.get(sid);
        }
    }

    /* As with connections, one client without a token above the limit closes the oldest of them. */
    private void add(String sid, Session session) {
        Session oldest = null;
        synchronized (sessions) {
            int anonymous = 0;
            for (Session other : sessions.values()) {
                anonymous += other.peer.isAuthenticated() ? 0 : 1;
            }
            Iterator<Session> all = sessions.values().iterator();
            while (anonymous >= maxAnonymous && oldest == null) {
                Session next = all.next();
                if (!next.peer.isAuthenticated()) {
                    oldest = next;
                    all.remove();
                }
            }
            sessions.put(sid, session);
        }
        if (oldest != null) {
            oldest.close(ClientPeer.TRY_AGAIN_LATER, "Too many connections without a token");
        }
    }

    private void end(Session session) {
        session.client.end();
        remove(session.sid);
    }

    private void remove(String sid) {
        synchronized (sessions) {
            sessions.remove(sid);
        }
    }

    private static void reject(Exchange exchange, int code, String message) {
        exchange.reject(new RestResponse(400, JsonObject.builder().put("code", code).put("message", message).build()
                .toJson(), null));
    }
}
