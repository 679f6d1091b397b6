package dev.thalweg.server.internal.http;

import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.platform.internal.Reason;
import dev.thalweg.protocol.DocumentMessage;
import dev.thalweg.protocol.Nack;
import dev.thalweg.protocol.Signal;
import dev.thalweg.protocol.TokenClaims;
import dev.thalweg.protocol.internal.ConnectError;
import dev.thalweg.protocol.internal.ConnectRequest;
import dev.thalweg.protocol.internal.Recipients;
import dev.thalweg.restore.internal.Restorer;
import dev.thalweg.server.Limit;
import dev.thalweg.server.auth.Access;
import dev.thalweg.server.internal.http.quota.TokenBucket;
import dev.thalweg.server.internal.http.rest.DocumentStorage;
import dev.thalweg.server.internal.http.rest.LeveeDialect;
import dev.thalweg.server.internal.http.rest.Refusal;
import dev.thalweg.server.internal.http.socket.ClientPeer;
import dev.thalweg.server.internal.http.socket.MissedMessages;
import dev.thalweg.server.internal.http.socket.SocketContext;
import dev.thalweg.server.internal.http.socket.TokenLifetime;
import dev.thalweg.server.internal.session.DocumentConnection;
import dev.thalweg.server.internal.session.Newcomer;
import dev.thalweg.server.internal.session.Peer;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.internal.StagedObjects;
import dev.thalweg.wire.internal.ClientEvent.SubmittedSignal;
import dev.thalweg.wire.internal.ServerFrames;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The requests of one client to a document, in any protocol: checks tokens, limits and quotas. Responses are frames of
 * {@link ServerFrames}. Used on the client's loop only.
 */
public final class DocumentClient {
    private static final short POLICY_VIOLATION = 1008;
    private static final int RETRY_SECONDS = 30;

    private final SocketContext context;
    private final ClientPeer peer;
    private final TokenBucket bucket;
    private boolean asking;
    private boolean left;
    private @Nullable DocumentConnection connection;
    private @Nullable String tenant;
    private @Nullable MissedMessages missed;
    private @Nullable TokenLifetime lifetime;

    DocumentClient(SocketContext context, ClientPeer peer) {
        this.context = context;
        this.peer = peer;
        bucket = new TokenBucket(context.limits().getInt(Limit.MESSAGE_RATE),
                context.limits().getInt(Limit.MESSAGE_BURST), now());
    }

    /** Returns the connection to the document, or null if there is none yet. */
    public @Nullable DocumentConnection connection() {
        return connection;
    }

    /**
     * Connects to a document, or continues the connection with a new token if the client was asked for one. The
     * response follows as a frame.
     */
    public void connect(ConnectRequest request) {
        connect(request, null);
    }

    /**
     * Does the same, but first creates an empty document if there is none.
     *
     * @param latest receives the latest summary before the response, or null if there was none since the document was
     *               created
     */
    public void connectOrCreate(ConnectRequest request, Consumer<@Nullable LatestSummary> latest) {
        connect(request, latest);
    }

    private void connect(ConnectRequest request, @Nullable Consumer<@Nullable LatestSummary> latest) {
        if (left) {
            return;
        }
        TokenLifetime renewal = lifetime;
        if (connection != null && renewal != null && renewal.renewing()) {
            renew(renewal, request);
            return;
        }
        if (asking || connection != null) {
            refuse(new ConnectError(400, "This connection already has a document"));
            return;
        }
        if (Restorer.CLIENT_TYPE.equals(request.client().type())) {
            // Every restore of the document would wait for this client.
            refuse(new ConnectError(400, "The client type '" + Restorer.CLIENT_TYPE + "' is reserved for the service"));
            return;
        }
        switch (context.tokens().forDocument(request.token(), request.tenantId(), request.documentId())) {
            case Access.Denied denied -> refuse(new ConnectError(denied.code(), denied.message(), 0, denied.key()));
            case Access.Granted granted -> {
                if (!enter(request.tenantId())) {
                    Reason full = context.full(request.tenantId());
                    refuse(new ConnectError(429, full.sentence(), RETRY_SECONDS, full.key()));
                    return;
                }
                peer.authenticated();
                asking = true;
                DocumentKey key = new DocumentKey(request.tenantId(), request.documentId());
                Arrival arrival = new Arrival(request,
                        latest == null ? granted.claims() : LeveeDialect.claims(granted.claims()), latest != null);
                String invalid = latest == null ? null : invalid(key.documentId());
                if (invalid != null) {
                    arrival.refused(new ConnectError(400, invalid));
                } else if (latest == null) {
                    context.documents().connect(key, arrival);
                } else {
                    context.block(() -> create(key, arrival, latest));
                }
            }
        }
    }

    /* Returns why a document cannot have an id, or null if it can. */
    private static @Nullable String invalid(String documentId) {
        try {
            return documentId.equals(DocumentStorage.idFor(documentId)) ? null : "id must not be empty";
        } catch (ProtocolException e) {
            return e.getMessage();
        }
    }

    private void create(DocumentKey key, Arrival arrival, Consumer<@Nullable LatestSummary> latest) {
        ConnectError error;
        try {
            context.stored().createIfMissing(key);
            LatestSummary summary = LatestSummary.of(context.stored().store(), key);
            peer.loop().execute(() -> {
                latest.accept(summary);
                context.documents().connect(key, arrival);
            });
            return;
        } catch (Refusal e) {
            error = new ConnectError(e.status(), String.valueOf(e.getMessage()), RETRY_SECONDS,
                    e.reason() == null ? null : e.reason().key());
        } catch (StoreException | ProtocolException | StagedObjects.ReadFailure e) {
            SafeLog.of(DocumentClient.class).log(System.Logger.Level.ERROR, "cannot open " + key, e);
            error = new ConnectError(503, "The stored documents cannot be accessed", RETRY_SECONDS);
        }
        ConnectError refusal = error;
        peer.loop().execute(() -> arrival.refused(refusal));
    }

    /**
     * Sends the persisted messages after a sequence number, in as many responses as they need. A request for the next of
     * these responses has no effect.
     */
    public void resend(int after) {
        MissedMessages sender = missed;
        if (sender != null && !left && mayPass(1)) {
            sender.request(after);
        }
    }

    /* Returns whether a document can be requested. A client whose request was rejected may send another one. */
    private boolean enter(String wanted) {
        if (wanted.equals(tenant)) {
            return true;
        }
        leaveTenant();
        if (!context.enter(wanted)) {
            return false;
        }
        tenant = wanted;
        return true;
    }

    private void leaveTenant() {
        if (tenant != null) {
            context.leave(tenant);
            tenant = null;
        }
    }

    /*
     * A client that was asked for a new token reconnects with it. After an invalid one it may send another until the
     * old token expires.
     */
    private void renew(TokenLifetime renewal, ConnectRequest request) {
        if (context.tokens().forDocument(request.token(), request.tenantId(),
                request.documentId()) instanceof Access.Granted granted) {
            renewal.renew(granted.claims(), request.token());
        }
    }

    /** Submits messages to the document, or rejects them if there are too many. */
    public void submit(DocumentConnection document, List<DocumentMessage> messages) {
        if (mayPass(messages.size())) {
            document.submit(messages);
        }
    }

    /**
     * Sends signals, or rejects them if they are too large or too many.
     *
     * @param recipients those of each signal
     */
    public void signal(DocumentConnection document, List<SubmittedSignal> signals, List<Recipients> recipients) {
        if (!mayPass(signals.size())) {
            return;
        }
        int limit = context.limits().getInt(Limit.MAX_MESSAGE);
        for (SubmittedSignal signal : signals) {
            int size = signal.content().length();
            if (size > limit) {
                refuse(Nack.tooLarge("Signal of " + size + " characters, the limit is " + limit, null));
                return;
            }
        }
        for (int i = 0; i < signals.size(); i++) {
            SubmittedSignal signal = signals.get(i);
            document.signal(new Signal(document.clientId(), signal.content(), signal.targetClientId()),
                    recipients.get(i));
        }
    }

    private boolean mayPass(int count) {
        if (bucket.take(count, now())) {
            String owner = tenant;
            double wait = owner == null ? 0 : context.budgets().rates().take(owner, count);
            if (owner != null && wait > 0) {
                refuse(Nack.throttled(context.budgets().rates().reason(owner), wait, null));
            }
            return wait == 0;
        }
        refuse(Nack.throttled("Too many messages: the limit is " + context.limits().getInt(Limit.MESSAGE_RATE)
                + " per second and " + context.limits().getInt(Limit.MESSAGE_BURST) + " without a pause",
                bucket.retryAfterSeconds(count),
                null));
        return false;
    }

    /** Rejects what the client sent. */
    public void refuse(Nack nack) {
        peer.refuse(nack);
    }

    /** Rejects a connection to a document. */
    public void refuse(ConnectError error) {
        peer.send(ServerFrames.connectError(error));
    }

    /* A client can ignore the request to close its socket, so it leaves the document now. */
    private void dismiss(String reason) {
        peer.close(POLICY_VIOLATION, reason);
        leave();
        connection = null;
    }

    /** Leaves the document. Further calls do nothing. */
    public void leave() {
        if (left) {
            return;
        }
        left = true;
        if (missed != null) {
            missed.stop();
        }
        if (lifetime != null) {
            lifetime.end();
        }
        if (connection != null) {
            connection.leave();
        }
        leaveTenant();
    }

    /** Returns monotonic milliseconds. */
    static double now() {
        return System.nanoTime() / 1e6;
    }

    private final class Arrival implements Newcomer {
        private final ConnectRequest request;
        private final TokenClaims claims;
        private final boolean named;

        /** @param named whether the id of the connection begins with those of tenant and document, as in Levee */
        Arrival(ConnectRequest request, TokenClaims claims, boolean named) {
            this.request = request;
            this.named = named;
            this.claims = claims;
        }

        @Override
        public Peer peer() {
            return peer;
        }

        @Override
        public ConnectRequest request() {
            return request;
        }

        @Override
        public TokenClaims claims() {
            return claims;
        }

        @Override
        public String newClientId() {
            String id = Newcomer.super.newClientId();
            return named ? request.tenantId() + "_" + request.documentId() + "_" + id : id;
        }

        @Override
        public void connected(DocumentConnection document) {
            asking = false;
            connection = document;
            if (!document.mayWrite()) {
                peer.makeReadOnly();
            }
            if (left) {
                document.leave();
                return;
            }
            missed = new MissedMessages(context, peer, new DocumentKey(request.tenantId(), document.documentId()),
                    claims.scopes());
            lifetime = new TokenLifetime(peer.loop(), context.clock(), claims,
                    seconds -> peer.send(ServerFrames.tokenExpiring(seconds)),
                    () -> dismiss("Token has expired"));
            lifetime.watch(context.connections(), request.token(), document.clientId(), false,
                    denied -> dismiss(denied.message()));
        }

        @Override
        public void refused(ConnectError error) {
            asking = false;
            refuse(error);
        }
    }
}
