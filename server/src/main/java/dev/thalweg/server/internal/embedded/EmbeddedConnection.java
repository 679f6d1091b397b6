package dev.thalweg.server.internal.embedded;

import dev.thalweg.driver.ConnectionRequest;
import dev.thalweg.driver.DeltaConnection;
import dev.thalweg.driver.DeltaListener;
import dev.thalweg.json.JsonLimits;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Subscription;
import dev.thalweg.platform.Timers;
import dev.thalweg.platform.internal.Reason;
import dev.thalweg.platform.internal.RetryPolicy;
import dev.thalweg.protocol.Connected;
import dev.thalweg.protocol.ConnectionMode;
import dev.thalweg.protocol.DocumentMessage;
import dev.thalweg.protocol.Nack;
import dev.thalweg.protocol.Signal;
import dev.thalweg.protocol.TokenClaims;
import dev.thalweg.protocol.internal.ConnectError;
import dev.thalweg.protocol.internal.ConnectRequest;
import dev.thalweg.server.Limit;
import dev.thalweg.server.auth.internal.Credential;
import dev.thalweg.server.auth.internal.OpenConnections;
import dev.thalweg.server.internal.session.DocumentConnection;
import dev.thalweg.server.internal.session.Frame;
import dev.thalweg.server.internal.session.Loop;
import dev.thalweg.server.internal.session.Newcomer;
import dev.thalweg.server.internal.session.Peer;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.wire.internal.ServerEvent;
import dev.thalweg.wire.internal.ServerFrames;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A client's connection to a document. The methods of {@link DeltaConnection} are called on the client's thread, those of
 * {@link Newcomer} and {@link Peer} on a loop of the service.
 */
final class EmbeddedConnection implements DeltaConnection, Newcomer, Peer {
    private static final JsonLimits FRAMES = new JsonLimits(256, Integer.MAX_VALUE);

    private final EmbeddedDocuments documents;
    private final DocumentKey key;
    private final ConnectRequest request;
    private final Grant grant;
    private final Credential credential;
    private final DeltaListener listener;
    private final Timers timers;
    private final Loop loop;
    private final int maxQueued;
    /* The bytes of frames that the client has not processed yet. */
    private final AtomicLong queued = new AtomicLong();

    /* On the client's thread. */
    private @Nullable Connected connected;
    private boolean over;

    /* On the loop. */
    private final Deque<Consumer<DocumentConnection>> held = new ArrayDeque<>();
    private @Nullable DocumentConnection document;
    private boolean left;
    private boolean paused;
    private Consumer<Boolean> congestion = begun -> {
    };
    private @Nullable Subscription patience;
    private OpenConnections.@Nullable Entry entry;

    EmbeddedConnection(EmbeddedDocuments documents, Grant grant, DocumentKey key, ConnectionRequest request,
            DeltaListener listener, Timers timers) {
        this.documents = documents;
        this.key = key;
        this.request = new ConnectRequest(key.tenantId(), key.documentId(), null, request.client(), request.mode(),
                ConnectRequest.VERSIONS, true);
        this.grant = grant;
        credential = grant.credential(key.documentId());
        this.listener = listener;
        this.timers = timers;
        loop = documents.loops().get();
        maxQueued = documents.limits().getInt(Limit.MAX_QUEUED);
    }

    void open() {
        Failure revoked = grant.revoked(key.documentId());
        if (revoked != null) {
            timers.schedule(0, () -> finish(revoked));
            return;
        }
        try {
            documents.host().connect(key, this);
        } catch (RejectedExecutionException e) {
            timers.schedule(0, () -> finish(EmbeddedDocuments.stopped()));
        }
    }

    @Override
    public void submit(List<DocumentMessage> batch) {
        Connected now = connected;
        if (now != null && !over && now.mode() == ConnectionMode.WRITE && !batch.isEmpty()) {
            List<DocumentMessage> messages = List.copyOf(batch);
            pass(connection -> connection.submit(messages));
        }
    }

    @Override
    public void signal(String content, @Nullable String targetClientId) {
        Connected now = connected;
        if (now == null || over) {
            return;
        }
        if (content.length() > now.maxMessageSize()) {
            Nack nack = Nack.tooLarge("Signal of " + content.length() + " characters, the limit is "
                    + now.maxMessageSize(), null);
            timers.schedule(0, () -> {
                if (!over) {
                    listener.nacked(List.of(nack));
                }
            });
            return;
        }
        Signal signal = new Signal(now.clientId(), content, targetClientId);
        pass(connection -> connection.signal(List.of(signal)));
    }

    @Override
    public void close() {
        onLoop(this::leave);
        finish(Failure.temporary(0, "closed by this client"));
    }

    /* Passes a request to the document, or keeps it while other clients cannot keep up. */
    private void pass(Consumer<DocumentConnection> action) {
        onLoop(() -> {
            if (paused) {
                held.add(action);
            } else if (document != null && !left) {
                action.accept(document);
            }
        });
    }

    private void onLoop(Runnable task) {
        try {
            loop.execute(task);
        } catch (RejectedExecutionException e) {
            finish(EmbeddedDocuments.stopped());
        }
    }

    private void finish(Failure failure) {
        if (!over) {
            over = true;
            listener.disconnected(failure);
        }
    }

    private void received(Frame frame) {
        if (over) {
            return;
        }
        try {
            switch (ServerFrames.read(frame.toString(), FRAMES)) {
                case ServerEvent.Success success -> {
                    connected = success.connected();
                    listener.connected(success.connected());
                }
                case ServerEvent.Operations operations -> listener.operations(operations.messages());
                case ServerEvent.Nacks nacks -> listener.nacked(nacks.nacks());
                case ServerEvent.Signalled signalled -> listener.signalled(signalled.signal());
                case ServerEvent.Refused refused -> finish(failure(refused.error()));
                case ServerEvent.Ready ready -> {
                }
                case ServerEvent.Acknowledged acknowledged -> {
                }
                case ServerEvent.Unknown unknown -> {
                }
            }
        } catch (ProtocolException e) {
            onLoop(this::leave);
            finish(Failure.temporary(0, "the service sent an invalid message: " + e.getMessage()));
        }
    }

    private static Failure failure(ConnectError error) {
        return new Failure(error.code(), error.message(), !RetryPolicy.isPermanent(error.code()),
                error.retryAfterSeconds() * 1000, Reason.details(error.reason()));
    }

    // ---- on the loop

    @Override
    public Peer peer() {
        return this;
    }

    @Override
    public ConnectRequest request() {
        return request;
    }

    @Override
    public TokenClaims claims() {
        return credential.claims();
    }

    @Override
    public void connected(DocumentConnection connection) {
        document = connection;
        if (left) {
            connection.leave();
        } else if (grant.revocable() != null) {
            entry = grant.revocable().connections().add(credential, connection.clientId(), false, loop::after,
                    denied -> {
                        leave();
                        timers.schedule(0, () -> finish(Grant.failure(denied)));
                    });
        }
    }

    @Override
    public void refused(ConnectError error) {
        timers.schedule(0, () -> finish(failure(error)));
    }

    @Override
    public Loop loop() {
        return loop;
    }

    @Override
    public void send(Frame frame) {
        if (left) {
            return;
        }
        int length = frame.bytes().length;
        if (queued.addAndGet(length) > maxQueued && patience == null) {
            patience = loop.after(documents.limits().get(Limit.SLOW_READER_TIME), () -> {
                leave();
                close("Too slow: more than " + maxQueued + " bytes were waiting for this client");
            });
            congestion.accept(true);
        }
        timers.schedule(0, () -> {
            received(frame);
            long rest = queued.addAndGet(-length);
            if (rest <= maxQueued / 2 && rest + length > maxQueued / 2) {
                onLoop(this::relieved);
            }
        });
    }

    private void relieved() {
        if (patience != null && queued.get() <= maxQueued / 2) {
            patience.cancel();
            patience = null;
            congestion.accept(false);
        }
    }

    @Override
    public void onCongestion(Consumer<Boolean> listener) {
        congestion = listener;
    }

    @Override
    public void stopReading() {
        paused = true;
    }

    @Override
    public void continueReading() {
        paused = false;
        while (!paused && !held.isEmpty()) {
            Consumer<DocumentConnection> action = held.remove();
            if (document != null && !left) {
                action.accept(document);
            }
        }
    }

    @Override
    public void close(String reason) {
        stop();
        timers.schedule(0, () -> finish(Failure.temporary(0, reason)));
    }

    private void stop() {
        left = true;
        if (patience != null) {
            patience.cancel();
        }
        if (entry != null) {
            entry.remove();
        }
    }

    private void leave() {
        if (!left) {
            stop();
            if (document != null) {
                document.leave();
            }
        }
    }
}
