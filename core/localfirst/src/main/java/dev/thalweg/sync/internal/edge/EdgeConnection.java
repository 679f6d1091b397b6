package dev.thalweg.sync.internal.edge;

import dev.thalweg.ephemeral.EphemeralState;
import dev.thalweg.ephemeral.internal.EphemeralJson;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Subscription;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.protocol.TokenClaims;
import dev.thalweg.protocol.internal.TokenExpiry;
import dev.thalweg.protocol.internal.TokenProblem;
import dev.thalweg.sync.SyncHub;
import dev.thalweg.sync.SyncSession;
import dev.thalweg.sync.internal.HubConnection;
import dev.thalweg.sync.internal.HubMessages;
import dev.thalweg.sync.internal.Hubs;
import dev.thalweg.sync.internal.SocketJoin;
import dev.thalweg.sync.internal.SyncRequests;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A WebSocket at {@code /ws}. Checks its tokens, and passes all other messages to the hub of its document. */
public final class EdgeConnection {
    static final int INVALID = 1007;
    private static final int POLICY = 1008;
    private static final int TRY_AGAIN_LATER = 1013;
    private static final int JOIN_MILLIS = 20_000;
    private static final double LONGEST_TIMER = 24 * 3600 * 1000.0;
    /* The bytes and characters of messages that may wait while the document is loaded. */
    private static final int MAX_EARLY = 4 * 1024 * 1024;
    private static final int OVERHEAD = 64;

    private final EdgeService service;
    private final EdgeSocket socket;
    private final List<Consumer<HubConnection>> early = new ArrayList<>();
    private int earlySize;
    private String peer = "";
    private String expectedStream = "";
    private @Nullable Joined joined;
    private @Nullable HubConnection connection;
    private @Nullable Subscription timer;
    private boolean closed;

    /** What must be known about a client after hibernation. */
    private static final class Joined {
        final SocketJoin join;
        final EdgeDocument document;
        TokenClaims claims;
        /* Whether the client is asked for a new token, and when; at expiry if it has been asked already. */
        final boolean renews;
        double notice;
        JsonObject presence = JsonObject.EMPTY;

        Joined(SocketJoin join, EdgeDocument document, TokenClaims claims, boolean renews, double notice) {
            this.join = join;
            this.document = document;
            this.claims = claims;
            this.renews = renews;
            this.notice = notice;
        }
    }

    EdgeConnection(EdgeService service, EdgeSocket socket) {
        this.service = service;
        this.socket = socket;
    }

    String peer() {
        return peer;
    }

    void open(String id, String stream) {
        peer = id;
        expectedStream = stream;
        String refusal = SyncRequests.peerRefusal(id);
        if (refusal != null) {
            close(POLICY, refusal);
        } else {
            timer = service.timers.schedule(JOIN_MILLIS,
                    () -> close(POLICY, "No document was requested within " + JOIN_MILLIS + " ms"));
        }
    }

    void resume(String state) {
        try {
            JsonObject saved = JsonCasts.object(JsonValue.parse(state), "a connection");
            SocketJoin join = SocketJoin.of(saved.require("join"));
            TokenClaims claims = TokenClaims.read(saved.object("claims"));
            EphemeralState presence = new EphemeralState(EphemeralJson.readEntries(saved.object("presence")), Map.of());
            Joined resumed = new Joined(join, service.document(EdgeAccess.stream(claims)), claims,
                    saved.optionalBool("renews", false), saved.number("notice"));
            resumed.presence = saved.object("presence");
            peer = join.peer();
            attach(resumed, presence);
        } catch (ProtocolException e) {
            close(TRY_AGAIN_LATER, "The service was restarted");
        }
    }

    /**
     * Returns by when a connection with a saved state must be resumed, because its token must be renewed or expires.
     *
     * @return milliseconds since 1970; 0 if it cannot be resumed, and has to be closed
     */
    public static double due(String state) {
        try {
            JsonObject saved = JsonCasts.object(JsonValue.parse(state), "a connection");
            return due(TokenClaims.read(saved.object("claims")), saved.optionalBool("renews", false),
                    saved.number("notice"));
        } catch (ProtocolException e) {
            return 0;
        }
    }

    private static double due(TokenClaims claims, boolean renews, double notice) {
        return renews ? Math.min(notice, claims.expires() * 1000) : claims.expires() * 1000;
    }

    /** Handles a text message. */
    public void received(String text) {
        Joined client = joined;
        if (client == null && !closed) {
            join(text);
        } else if (client != null && isValid(client) && !renew(client, text)) {
            double now = service.timers.now();
            pass(text.length(), hub -> {
                hub.received(text, now);
                if (client.join.relay() == null && !text.equals(HubConnection.PING)) {
                    client.document.presenceChanged();
                }
            });
        }
    }

    /** Handles a binary message. */
    public void received(byte[] bytes) {
        if (joined == null) {
            close(INVALID, "the first message must be of type join");
        } else if (isValid(joined)) {
            pass(bytes.length, hub -> hub.received(new HubConnection.Request(bytes, null)));
        }
    }

    private void pass(int size, Consumer<HubConnection> message) {
        if (connection != null) {
            message.accept(connection);
            return;
        }
        earlySize += OVERHEAD + size;
        if (earlySize > MAX_EARLY) {
            close(TRY_AGAIN_LATER, "more than " + MAX_EARLY + " bytes of messages wait for the document");
        } else {
            early.add(message);
        }
    }

    private void join(String text) {
        TokenClaims claims = service.access.forJoin(text, socket);
        if (claims == null) {
            closed();
        } else if (!expectedStream.isEmpty() && !expectedStream.equals(EdgeAccess.stream(claims))) {
            close(SyncSession.READ_ONLY, TokenProblem.WRONG_DOCUMENT.message());
        } else {
            try {
                JsonValue message = JsonValue.parse(text);
                SocketJoin join = SocketJoin.read(peer, message, claims.allows(Scopes.WRITE));
                Joined client = new Joined(join, service.document(EdgeAccess.stream(claims)), claims,
                        HubMessages.renews(message), TokenExpiry.notice(claims, service.timers.now()));
                attach(client, null);
            } catch (ProtocolException e) {
                close(INVALID, String.valueOf(e.getMessage()));
            }
        }
    }

    /** @param presence that of a resumed connection, or null for a new one */
    private void attach(Joined client, @Nullable EphemeralState presence) {
        joined = client;
        client.document.add(this);
        watch(client);
        if (client.join.relay() != null) {
            connection = client.document.relay.connect(client.join, output(), service.timers.now(), presence != null);
            save(JsonObject.EMPTY);
            return;
        }
        Outcome<String> failure = new Outcome<>() {
            @Override
            public void succeeded(String unused) {}

            @Override
            public void failed(Failure why) {
                close(TRY_AGAIN_LATER, why.message());
            }
        };
        // A resumed connection that has ended in the meantime must still leave, so that its presence is removed.
        service.id.get(Outcome.then(failure, id -> {
            if (!closed || presence != null) {
                client.document.use(Outcome.then(failure, hub -> subscribe(client, hub, id, presence)));
            }
        }));
    }

    private HubConnection.Client output() {
        return new HubConnection.Client() {
            @Override
            public void told(String text) {
                socket.send(text);
            }

            @Override
            public void told(byte[] frame) {
                socket.send(frame);
            }

            @Override
            public void schedule(int millis, Runnable task) {
                service.timers.schedule(millis, task);
            }

            @Override
            public void closed(Failure why) {
                close(HubConnection.closeCode(why), why.message());
            }
        };
    }

    private void subscribe(Joined client, SyncHub hub, String id, @Nullable EphemeralState presence) {
        HubConnection.Client output = output();
        double now = service.timers.now();
        if (presence != null) {
            hub.restoreDepartures(presence);
        }
        HubConnection subscribed = presence == null ? Hubs.connect(hub, client.join, id, output, now)
                : Hubs.resume(hub, client.join, id, output, now);
        connection = subscribed;
        if (closed) {
            // After the other connections have been resumed, because they must be told.
            service.timers.schedule(0, subscribed::leave);
            return;
        }
        save(client.presence);
        List<Consumer<HubConnection>> messages = List.copyOf(early);
        early.clear();
        messages.forEach(message -> message.accept(subscribed));
    }

    /** Saves the state with the socket. */
    void save(JsonObject presence) {
        Joined client = joined;
        if (client == null || connection == null || closed || !service.settings.hibernates()) {
            return;
        }
        client.presence = presence;
        TokenClaims claims = client.claims;
        // Only the known scopes and the id of the user, which a new token must have too, because the size is limited.
        List<String> scopes = client.join.writes() ? List.of(Scopes.READ, Scopes.WRITE) : List.of(Scopes.READ);
        socket.save(JsonObject.builder().put("join", client.join.toJson())
                .put("claims", JsonObject.builder().put("tenantId", claims.tenantId())
                        .put("documentId", claims.documentId()).put("scopes", JsonArray.ofStrings(scopes))
                        .put("user", JsonObject.builder().putIfPresent("id", claims.user().get("id")).build())
                        .put("exp", claims.expires()).build())
                .put("renews", client.renews).put("notice", client.notice).put("presence", presence).build().toJson());
    }

    /* Timers can be late, so each message is checked, too. */
    private boolean isValid(Joined client) {
        if (client.claims.expires() * 1000 <= service.timers.now()) {
            close(SyncSession.TOKEN_REJECTED, TokenProblem.EXPIRED.message());
        }
        return !closed;
    }

    private void watch(Joined client) {
        cancelTimer();
        double expires = client.claims.expires() * 1000;
        double next = due(client.claims, client.renews, client.notice);
        timer = service.timers.schedule(Math.max(0, Math.min(next - service.timers.now(), LONGEST_TIMER)), () -> {
            if (!isValid(client)) {
                return;
            }
            double now = service.timers.now();
            if (client.renews && now >= client.notice) {
                client.notice = expires;
                save(client.presence);
                socket.send(HubMessages.tokenExpiring(Math.ceil((expires - now) / 1000)).toJson());
            }
            watch(client);
        });
    }

    /* Returns whether the message has a new token. After an invalid one, the old one stays valid. */
    private boolean renew(Joined client, String text) {
        String token = SyncRequests.renewal(text);
        TokenClaims next = token == null ? null : service.access.forToken(token, false, why -> {});
        if (next != null && TokenExpiry.replaces(next, client.claims)) {
            client.claims = next;
            client.notice = TokenExpiry.notice(next, service.timers.now());
            save(client.presence);
            watch(client);
        }
        return token != null;
    }

    private void cancelTimer() {
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
    }

    /** Closes the socket and leaves the document. */
    public void close(int code, String reason) {
        if (!closed) {
            closed();
            socket.close(code, reason);
        }
    }

    /** Leaves the document after the socket was closed. Further calls have no effect. */
    public void closed() {
        if (closed) {
            return;
        }
        closed = true;
        cancelTimer();
        early.clear();
        socket.save("");
        if (connection != null) {
            connection.leave();
        }
        if (joined != null) {
            joined.document.remove(this);
        }
    }
}
