package dev.thalweg.driver;

import dev.thalweg.bytes.Utf8;
import dev.thalweg.driver.internal.Tokens;
import dev.thalweg.json.JsonLimits;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Platform;
import dev.thalweg.platform.Subscription;
import dev.thalweg.platform.TextSocket;
import dev.thalweg.platform.Timers;
import dev.thalweg.platform.internal.Reason;
import dev.thalweg.platform.internal.RetryPolicy;
import dev.thalweg.platform.internal.UnansweredEdits;
import dev.thalweg.protocol.Connected;
import dev.thalweg.protocol.ConnectionMode;
import dev.thalweg.protocol.DocumentMessage;
import dev.thalweg.protocol.MessageType;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.protocol.internal.ConnectError;
import dev.thalweg.protocol.internal.ConnectRequest;
import dev.thalweg.wire.internal.ClientFrames;
import dev.thalweg.wire.internal.ServerEvent;
import dev.thalweg.wire.internal.ServerFrames;
import dev.thalweg.wire.internal.SessionStep;
import dev.thalweg.wire.internal.SocketIoClientSession;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A connection to a document's op stream over Socket.IO. It requests a token, opens the socket, joins the document and
 * forwards events until it is closed.
 */
final class SocketIoConnection implements DeltaConnection {
    /** The frame that enters the main namespace. */
    private static final String ENTER = "40";

    /*
     * The order of events: token, socket, Ready, connect_document, success. All of it must happen
     * within the connect timeout. A service may broadcast to a new client before it reports success (tinylicious does
     * so with the join signal), so earlier events are queued and delivered after it. Once over is set, nothing
     * is delivered or sent: every path ends in finish(), which first cancels the timers and closes the socket.
     */
    private final Platform platform;
    private final ServiceEndpoint endpoint;
    private final String documentId;
    private final ConnectionRequest request;
    private final Tokens tokens;
    private final DeltaListener listener;
    private final SocketIoClientSession session;
    private final Subscription connectTimeout;
    private final UnansweredEdits unanswered;
    private final List<Runnable> early = new ArrayList<>();
    private @Nullable Subscription pingTimeout;
    private @Nullable TextSocket socket;
    private @Nullable EarlySocket prepared;
    private @Nullable Connected connected;
    private String stage = "the token";
    /* The client sequence number of the last edit, or 0 once the service has answered it. */
    private int awaited;
    private boolean pipelined;
    private boolean entered;
    private boolean over;

    SocketIoConnection(Platform platform, ServiceEndpoint endpoint, DriverOptions options, String documentId,
            ConnectionRequest request, Tokens tokens, DeltaListener listener) {
        this.platform = platform;
        this.endpoint = endpoint;
        this.documentId = documentId;
        this.request = request;
        this.tokens = tokens;
        this.listener = listener;
        session = new SocketIoClientSession(new JsonLimits(128, options.maxFrameLength()));
        Timers timers = platform.timers();
        connectTimeout = timers.schedule(options.connectTimeoutMillis(), () -> finish(Failure.temporary(0,
                where() + " did not respond in time: still waiting for " + stage)));
        unanswered = new UnansweredEdits(timers, () -> awaited > 0, () -> send(ClientFrames.ping(0)),
                () -> finish(Failure.temporary(0, where() + " has answered neither an edit nor a ping")));
        timers.schedule(0, this::begin);
    }

    /**
     * Saves round trips. Called in the same turn as the constructor.
     *
     * @param opened    a socket to use instead of a new one, or null
     * @param pipelines whether the service accepts {@code connect_document} before it has confirmed the namespace.
     *                  Socket.IO's own server closes the connection then
     */
    void use(@Nullable EarlySocket opened, boolean pipelines) {
        prepared = opened;
        pipelined = pipelines;
    }

    @Override
    public void submit(List<DocumentMessage> batch) {
        Connected now = connected;
        if (now == null || over || now.mode() != ConnectionMode.WRITE || batch.isEmpty()) {
            return;
        }
        String frame = ClientFrames.submit(now.clientId(), batch);
        int limit = session.timing().maxPayload();
        if (frame.length() > limit / 3 && Utf8.length(frame) > limit) {
            finish(Failure.permanent(413, "a batch of " + batch.size() + " messages takes " + Utf8.length(frame)
                    + " bytes, the limit of the service is " + limit));
            return;
        }
        DocumentMessage last = batch.get(batch.size() - 1);
        // Other messages may get no answer.
        if (last.type() == MessageType.OP) {
            awaited = last.clientSequenceNumber();
            unanswered.sent(frame.length());
        }
        send(frame);
    }

    @Override
    public void signal(String content, @Nullable String targetClientId) {
        Connected now = connected;
        if (now != null && !over && (targetClientId == null || now.signalsV2())) {
            send(ClientFrames.signal(now.clientId(), content, targetClientId, now.signalsV2()));
        }
    }

    @Override
    public void close() {
        if (!over && entered) {
            send(SocketIoClientSession.GOODBYE);
        }
        finish(Failure.temporary(0, "closed by this client"));
    }

    private void begin() {
        if (over) {
            return;
        }
        Outcome<String> outcome = new Outcome<>() {
            @Override
            public void succeeded(String token) {
                open(token);
            }

            @Override
            public void failed(Failure failure) {
                finish(RetryPolicy.withoutToken(failure));
            }
        };
        if (request.refreshToken()) {
            tokens.getInsteadOf(tokens.last(), outcome);
        } else {
            tokens.get(outcome);
        }
    }

    private void open(String token) {
        if (over) {
            return;
        }
        stage = "the socket";
        TextSocket.Listener events = new TextSocket.Listener() {
            @Override
            public void opened() {
                stage = "its first packet";
            }

            @Override
            public void received(String text) {
                if (!over) {
                    perform(session.received(text, platform.timers().now()), token);
                    unanswered.received(0);
                    watch();
                }
            }

            @Override
            public void progressed() {
                unanswered.received(0);
                session.progressed(platform.timers().now());
            }

            @Override
            public void closed(int code, String reason) {
                finish(Failure.temporary(0, "the connection to " + where() + " was closed"
                        + (connected == null ? " while waiting for " + stage : "") + ", code " + code
                        + (reason.isEmpty() ? "" : ": " + reason)));
            }
        };
        EarlySocket opened = prepared;
        prepared = null;
        socket = opened == null ? null : opened.socket();
        if (opened != null && socket != null) {
            opened.handOver(events);
        } else {
            socket = platform.sockets().open(endpoint.socket(documentId), events);
        }
    }

    private void perform(List<SessionStep<ServerEvent>> steps, String token) {
        for (SessionStep<ServerEvent> step : steps) {
            if (over) {
                return;
            }
            switch (step) {
                case SessionStep.Send<ServerEvent> send -> {
                    send(send.frame());
                    if (pipelined && send.frame().equals(ENTER)) {
                        enter(token);
                    }
                }
                case SessionStep.Deliver<ServerEvent> deliver -> arrived(deliver.event(), token);
                case SessionStep.Close<ServerEvent> close ->
                        finish(Failure.temporary(0, where() + ": " + close.reason()));
            }
        }
    }

    private void arrived(ServerEvent event, String token) {
        switch (event) {
            case ServerEvent.Ready ready -> enter(token);
            case ServerEvent.Success success -> joined(success.connected());
            case ServerEvent.Refused refused -> finish(failure(refused.error(), token));
            case ServerEvent.Operations operations -> {
                operations.messages().forEach(this::sequenced);
                afterJoining(() -> listener.operations(operations.messages()));
            }
            case ServerEvent.Nacks nacks -> {
                awaited = 0;
                afterJoining(() -> listener.nacked(nacks.nacks()));
            }
            case ServerEvent.Signalled signalled -> afterJoining(() -> listener.signalled(signalled.signal()));
            case ServerEvent.Acknowledged acknowledged -> {
            }
            case ServerEvent.Unknown unknown when unknown.name().equals(ServerFrames.TOKEN_EXPIRING) -> renew();
            case ServerEvent.Unknown unknown -> {
            }
        }
    }

    private void sequenced(SequencedMessage message) {
        if (message.clientSequenceNumber() == awaited && connected != null
                && connected.clientId().equals(message.clientId())) {
            awaited = 0;
        }
    }

    private void enter(String token) {
        if (!entered) {
            entered = true;
            stage = "its answer to connect_document (there may be no such document)";
            connect(token);
        }
    }

    private void connect(String token) {
        send(ClientFrames.connectDocument(new ConnectRequest(endpoint.tenant(), documentId, token, request.client(),
                request.mode(), ConnectRequest.VERSIONS, true)));
    }

    /* If there is no new token, the service closes the connection, and the next connection requests a token again. */
    private void renew() {
        List<String> scopes = tokens.scopes();
        tokens.getInsteadOf(tokens.last(), new Outcome<>() {
            @Override
            public void succeeded(String token) {
                if (!tokens.scopes().equals(scopes)) {
                    // A connection keeps the permissions with which it was opened.
                    finish(Failure.temporary(0, "the permissions have changed"));
                } else if (!over) {
                    connect(token);
                }
            }

            @Override
            public void failed(Failure failure) {}
        });
    }

    private void joined(Connected value) {
        if (connected != null) {
            return;
        }
        connected = value;
        tokens.accepted();
        connectTimeout.cancel();
        unanswered.watchWakeUps();
        listener.connected(value);
        for (Runnable delivery : early) {
            if (!over) {
                delivery.run();
            }
        }
        early.clear();
    }

    private void afterJoining(Runnable delivery) {
        if (connected == null) {
            early.add(delivery);
        } else {
            delivery.run();
        }
    }

    /* Every frame changes the deadline, but the timer is only rescheduled when it fires. */
    private void watch() {
        double deadline = session.deadline();
        if (over || pingTimeout != null || deadline == Double.POSITIVE_INFINITY) {
            return;
        }
        Timers timers = platform.timers();
        pingTimeout = timers.schedule(Math.max(1, deadline - timers.now()), () -> {
            pingTimeout = null;
            perform(session.tick(timers.now()), "");
            watch();
        });
    }

    private void send(String frame) {
        if (socket != null) {
            socket.send(frame);
        }
    }

    private String where() {
        return endpoint.socketUrl();
    }

    /* A new token that has not expired was rejected because of its key. */
    private Failure failure(ConnectError error, String token) {
        // Services answer a missing token with 403, which would count as withdrawn access.
        int code = error.code() == 403 && token.isEmpty() ? 401 : error.code();
        boolean retryable = code == 401
                ? !request.refreshToken() || Tokens.expiry(token) <= platform.timers().now()
                : !RetryPolicy.isPermanent(code);
        double seconds = error.retryAfterSeconds();
        if (code == 403 && request.refreshToken()) {
            retryable = tokens.forbidden();
            // Tokens from the second in which the user's earlier ones were revoked count as revoked, too.
            seconds = Math.max(1, seconds);
        }
        return new Failure(code, where() + " refused document " + documentId + ": " + error.message(), retryable,
                seconds * 1000, Reason.details(error.reason()));
    }

    private void finish(Failure failure) {
        if (over) {
            return;
        }
        over = true;
        connectTimeout.cancel();
        unanswered.cancel();
        if (pingTimeout != null) {
            pingTimeout.cancel();
        }
        if (socket != null) {
            socket.close();
        }
        if (prepared != null) {
            prepared.close();
        }
        listener.disconnected(failure);
    }
}
