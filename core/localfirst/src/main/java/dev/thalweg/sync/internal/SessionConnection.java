package dev.thalweg.sync.internal;

import dev.thalweg.bytes.internal.Percent;
import dev.thalweg.driver.internal.Tokens;
import dev.thalweg.eventgraph.DocumentKind;
import dev.thalweg.eventgraph.EventRun;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Platform;
import dev.thalweg.platform.internal.RetryPolicy;
import dev.thalweg.sync.SyncSession;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a session connected to the WebSocket of a service. Obtains and renews tokens, reconnects with backoff, and
 * decides which close codes end the session.
 */
public final class SessionConnection {
    /* Tells a service without heartbeats that silence after its ping means that this client is gone. */
    private static final String ANSWERS_PINGS = "&pings=1";
    /* The close code for a document of another kind than expected: 1003 of RFC 6455. */
    private static final int OTHER_KIND = 1003;
    /* The close code for a message that is too large for the service or a proxy. */
    private static final int TOO_LARGE = 1009;
    private static final double SETTLED = 1_000;

    private final Platform platform;
    private final String url;
    private final DocumentKind kind;
    private final @Nullable String secret;
    private final SessionTokens tokens;
    private final SocketTransport transport;
    private final Session session;
    private final RetryTimer reconnects;
    private @Nullable SessionSocket socket;
    /* The number of connections so far. Results of earlier ones are ignored. */
    private int connections;
    private double joinedAt = Double.NaN;
    /* The token that the server rejected last, and whether the current one was requested to replace a rejected one. */
    private @Nullable String rejectedToken;
    private boolean renewed;
    /* New tokens in a row that the server has refused with 4403. */
    private int forbidden;
    private boolean binary = true;

    /** What a connection needs from its session. */
    public interface Session {
        /** Returns whether an exchange has succeeded. From then on, only permanent errors close the session. */
        boolean hasOpened();

        /** Returns the request with which the next connection will begin to pull. */
        JsonObject firstPull();

        /** The server has accepted the connection. */
        void joined();

        /** Handles a text message. Returns false if too many have arrived before the first pull. */
        boolean received(JsonValue message);

        /** Handles the events of a binary message. Returns false as the other method does. */
        boolean received(List<EventRun> events);

        /** The hub lacks presence that was sent on this connection. */
        void presenceLost();

        /**
         * The server has responded or sent a heartbeat.
         *
         * @param now its time in milliseconds since 1970, or NaN if it has not said
         * @param first whether the connection is new
         */
        void clock(double now, boolean first);

        /** The connection has ended. This must not call listeners. */
        void disconnected();

        /** Requests were lost with the connection. */
        void interrupted();

        /** The connection has failed, and will be tried again. */
        void failed(Failure failure);

        /** The connection has failed permanently. */
        void closed(Failure failure);
    }

    /**
     * @param base the URL of the server, without a slash at the end
     * @param secret with which a peer joins the relay; null to join the document
     */
    public SessionConnection(Platform platform, String base, String peer, DocumentKind kind, @Nullable String secret,
            SessionTokens tokens, SocketTransport transport, Session session) {
        this.platform = platform;
        this.tokens = tokens;
        this.transport = transport;
        this.session = session;
        this.kind = kind;
        this.secret = secret;
        url = (base.startsWith("http") ? "ws" + base.substring("http".length()) : base) + "/ws?peer_id="
                + Percent.encode(peer);
        reconnects = new RetryTimer(platform);
    }

    /** Returns whether the server has accepted the current connection. */
    public boolean isJoined() {
        return socket != null && socket.isJoined();
    }

    /** Sends a message if there is a connection. */
    public void send(JsonObject message) {
        if (socket != null && socket.isJoined()) {
            socket.send(message);
        }
    }

    public void start() {
        // The new token may permit more.
        forbidden = 0;
        connect();
    }

    /** Closes the connection, and returns whether requests were lost with it. */
    public boolean disconnect() {
        connections++;
        reconnects.cancel();
        session.disconnected();
        SessionSocket open = socket;
        socket = null;
        if (open != null) {
            open.close();
        }
        return transport.detach();
    }

    private void connect() {
        boolean interrupted = disconnect();
        int number = connections;
        if (interrupted) {
            session.interrupted();
        }
        if (number != connections) {
            return;
        }
        String rejected = rejectedToken;
        tokens.get(rejected, new Outcome<>() {
            @Override
            public void succeeded(String token) {
                if (number == connections) {
                    renewed = rejected != null;
                    joinedAt = Double.NaN;
                    socket = new SessionSocket(platform, url + route(token), new Connected(token));
                }
            }

            @Override
            public void failed(Failure failure) {
                if (number != connections) {
                    return;
                }
                Failure result = session.hasOpened() ? RetryPolicy.withoutToken(failure) : failure;
                if (result.retryable()) {
                    reconnect(failure);
                    session.failed(failure);
                } else {
                    session.closed(result);
                }
            }
        });
    }

    /* Names the document, because some platforms choose its server before they read the first message. */
    private static String route(String token) {
        JsonObject claims = Tokens.claims(token);
        return claims != null && claims.get("tenantId") instanceof JsonString tenant
                && claims.get("documentId") instanceof JsonString document
                        ? "&tenant=" + Percent.encode(tenant.value()) + "&document=" + Percent.encode(document.value())
                                + ANSWERS_PINGS
                        : "";
    }

    /** Closes the connection and schedules a new one. */
    public void reconnect(Failure failure) {
        boolean interrupted = disconnect();
        if (platform.timers().now() - joinedAt > RetryTimer.LONGEST_DELAY) {
            // A connection that fails immediately after joining does not reset the backoff.
            reconnects.reset();
        }
        joinedAt = Double.NaN;
        reconnects.schedule(failure, this::connect);
        if (interrupted) {
            session.interrupted();
        }
    }

    /** Receives the events of the current connection. */
    private final class Connected implements SessionSocket.Owner, SocketTransport.Receiver {
        private String token;
        private @Nullable JsonObject pull;

        Connected(String token) {
            this.token = token;
        }

        @Override
        public JsonObject join(boolean carriesBytes) {
            JsonObject join = HubMessages.renewingJoin(token, kind);
            if (secret != null) {
                return join.with("relay", JsonValue.of(secret));
            }
            if (!carriesBytes || !binary) {
                return join;
            }
            JsonObject request = session.firstPull();
            pull = SocketTransport.fits(request) ? request : null;
            return HubMessages.askForBinary(join, pull);
        }

        @Override
        public void welcomed(SessionSocket open, boolean writes) {
            tokens.permits(token, writes);
            transport.attach(open::send, writes, pull);
        }

        @Override
        public void joined() {
            joinedAt = platform.timers().now();
            rejectedToken = null;
            forbidden = 0;
            session.joined();
        }

        @Override
        public void received(JsonValue message) {
            requireRoom(session.received(message));
        }

        @Override
        public void received(byte[] frame) {
            try {
                transport.received(frame, this);
            } catch (ProtocolException e) {
                lost(0, "the service sent an invalid message: " + e.getMessage());
            }
        }

        @Override
        public void events(List<EventRun> runs) {
            requireRoom(session.received(runs));
        }

        private void requireRoom(boolean room) {
            if (!room) {
                lost(0, "too many messages arrived before the document");
            }
        }

        @Override
        public void presenceLost() {
            session.presenceLost();
        }

        @Override
        public void tokenExpiring() {
            int number = connections;
            boolean writes = tokens.allowEdits();
            tokens.get(token, new Outcome<>() {
                @Override
                public void succeeded(String renewal) {
                    SessionSocket open = socket;
                    if (number == connections && writes != tokens.allowEdits()) {
                        // A connection keeps the permissions with which it was opened.
                        connect();
                    } else if (open != null && number == connections) {
                        token = renewal;
                        open.send(HubMessages.renewingJoin(renewal, kind));
                    }
                }

                @Override
                public void failed(Failure failure) {
                    // The server will close the connection, and the next one requests a token again.
                }
            });
        }

        @Override
        public boolean awaitsPush() {
            return transport.awaitsPush();
        }

        @Override
        public void clock(double now, boolean periodic) {
            session.clock(now, Double.isNaN(joinedAt));
            if (periodic && !transport.heartbeat()) {
                lost(0, "the service does not respond to requests");
            }
        }

        @Override
        public void lost(int code, String reason) {
            boolean wasJoined = !Double.isNaN(joinedAt);
            boolean refused = !wasJoined && code == SyncSession.READ_ONLY;
            if (code == OTHER_KIND) {
                session.closed(Failure.permanent(409, reason));
                return;
            }
            boolean noAccess = renewed && refused && code == SyncSession.READ_ONLY;
            if (renewed && code == SyncSession.PERMANENT
                    || noAccess && (!session.hasOpened() || ++forbidden >= RetryPolicy.MAX_TOKENS)) {
                session.closed(Failure.permanent(code == SyncSession.PERMANENT ? 401 : 403, reason));
                return;
            }
            if (refused || code == SyncSession.PERMANENT || code == SyncSession.TOKEN_REJECTED) {
                rejectedToken = token;
            }
            if (code == SyncSession.TOKEN_REJECTED && platform.timers().now() - joinedAt > SETTLED) {
                // The token was valid and has expired, so connect again without delay.
                connect();
                return;
            }
            // Over HTTP, the size of requests adapts to limits.
            binary &= code != TOO_LARGE;
            // Tokens from the second in which the user's earlier ones were revoked count as revoked, too.
            Failure failure = new Failure(0, "the connection was lost: " + code + " " + reason, true,
                    noAccess ? 1_000 : 0);
            reconnect(failure);
            session.failed(failure);
        }
    }
}
