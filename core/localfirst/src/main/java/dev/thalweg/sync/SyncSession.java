package dev.thalweg.sync;

import dev.thalweg.driver.TokenProvider;
import dev.thalweg.ephemeral.EphemeralChange;
import dev.thalweg.ephemeral.EphemeralEntry;
import dev.thalweg.ephemeral.EphemeralStore;
import dev.thalweg.eventgraph.EventDocument;
import dev.thalweg.eventgraph.EventRun;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Platform;
import dev.thalweg.platform.internal.RetryPolicy;
import dev.thalweg.platform.internal.Throwables;
import dev.thalweg.sync.internal.HttpSyncTransport;
import dev.thalweg.sync.internal.RetryTimer;
import dev.thalweg.sync.internal.SessionConnection;
import dev.thalweg.sync.internal.SessionTokens;
import dev.thalweg.sync.internal.SocketTransport;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a document and its presence synchronized with a hub while it is started. Receives new events over a WebSocket,
 * and exchanges events after connecting and after local edits. Retries all failures except permanent ones, see
 * {@link RetryPolicy}.
 *
 * <p>Not thread-safe.
 *
 * @param <C> the type of a change of the document
 */
/*
 * Events and presence of others arrive over the WebSocket. Exchanges use it, too, if the service and the platform can, and
 * otherwise HTTP. The connection and the exchanges can fail independently, and each is retried with its own backoff. An
 * HTTP request without a response also closes the WebSocket, which is probably broken, too.
 *
 *            start            joined and exchanged
 *   OFFLINE ──────▶ CONNECTING ◀──────────────────▶ ONLINE       stop: from any state to OFFLINE
 *                              anything failed                   permanent error: from any state to CLOSED
 */
public final class SyncSession<C> {
    /** The WebSocket close code for a token that was rejected although another one may be accepted. */
    public static final int TOKEN_REJECTED = 4401;
    /** The WebSocket close code for an error that neither waiting nor another token resolves, such as a wrong key. */
    public static final int PERMANENT = 4400;
    /** The WebSocket close code for a token that does not permit the request, or that was revoked. */
    public static final int READ_ONLY = 4403;
    /**
     * The code of the permanent failure with which a session closes when its document was deleted at the service. The
     * local replica stays readable. An empty replica with a new agent can open a new document of the same name.
     */
    public static final int DELETED = 410;

    private final Platform platform;
    private final SessionTokens tokens;
    private final SessionPresence presence;
    private final SessionInbox inbox;
    private final Listener<C> listener;
    private final SyncClient<C> client;
    private final SessionConnection connection;
    private final RetryTimer retries;
    private final List<Outcome<SyncClient.SyncReport>> waiting = new ArrayList<>();
    private State state = State.OFFLINE;
    private @Nullable Failure closed;
    /* Whether an exchange has succeeded in this session. From then on, only permanent errors close it. */
    private boolean opened;
    private int rejections;

    /**
     * Returns the close code with which a server rejects a token.
     *
     * @param status the corresponding HTTP status, 401 or 403
     * @param canRetry whether another token from the same issuer may be accepted
     */
    public static short closingCode(int status, boolean canRetry) {
        return (short) (!canRetry ? PERMANENT : status == 403 ? READ_ONLY : TOKEN_REJECTED);
    }

    /** The state of a session. */
    public enum State {
        /** Not started, or stopped. */
        OFFLINE,
        /** Not connected, or the last exchange failed. Another attempt is in progress or scheduled. */
        CONNECTING,
        /** Connected, and the last exchange succeeded. */
        ONLINE,
        /** Ended by a permanent error. */
        CLOSED
    }

    /**
     * Receives the events of a session.
     *
     * @param <C> the type of a change of the document
     */
    public interface Listener<C> {
        /**
         * New events were merged.
         *
         * @param changes the changes to apply to a copy of the document; may be empty
         */
        void changed(C changes);

        /** Presence of other clients has changed. */
        void present(List<EphemeralChange> changes);

        /** The session is connected, and both sides have the same events, except for withheld ones. */
        void synced();

        /**
         * An attempt has failed.
         *
         * @param failure retryable if the session tries again; otherwise it is closed
         */
        void failed(Failure failure);

        /** The state has changed. */
        default void stateChanged(State state) {}

        /**
         * The result of {@link SyncSession#allowsEdits} has changed. Edits that could not be sent stay in the document,
         * and are sent if the user may write again.
         */
        default void readOnlyChanged(boolean readOnly) {}
    }

    /**
     * Creates a session, which must be started.
     *
     * @param platform provides sockets, HTTP and timers
     * @param base the URL of the server
     * @param token supplies a token for the document whenever one is needed
     * @param document the document; call {@link #send} after local edits
     * @param presence the store for presence, whose peer must be the document's agent
     * @param limits the limits for requests
     * @param listener receives the events of the session
     */
    public SyncSession(Platform platform, String base, Supplier<String> token, EventDocument<C> document,
            EphemeralStore presence, SyncLimits limits, Listener<C> listener) {
        this(platform, base, token, SyncDocument.of(document), presence, limits, listener);
    }

    /**
     * Creates a session, which must be started.
     *
     * @param platform provides sockets, HTTP and timers
     * @param base the URL of the server
     * @param token supplies a token for the document whenever one is needed
     * @param document the document; call {@link #send} after local edits
     * @param presence the store for presence, whose peer must be the document's agent
     * @param limits the limits for requests
     * @param listener receives the events of the session
     */
    public SyncSession(Platform platform, String base, Supplier<String> token, SyncDocument<C> document,
            EphemeralStore presence, SyncLimits limits, Listener<C> listener) {
        this(platform, base, SessionTokens.of(token), document, presence, limits, listener);
    }

    /**
     * Creates a session that renews its tokens before they expire and when the server rejects them. It must be started.
     *
     * @param platform provides sockets, HTTP and timers
     * @param base the URL of the server
     * @param provider creates tokens
     * @param request identifies the document
     * @param document the document; call {@link #send} after local edits
     * @param presence the store for presence, whose peer must be the document's agent
     * @param limits the limits for requests
     * @param listener receives the events of the session
     * @throws IllegalArgumentException if the name of the document is invalid
     */
    public SyncSession(Platform platform, String base, TokenProvider provider, TokenProvider.Request request,
            SyncDocument<C> document, EphemeralStore presence, SyncLimits limits, Listener<C> listener) {
        this(platform, base, SessionTokens.of(provider, platform.timers(), request), document, presence, limits,
                listener);
    }

    private SyncSession(Platform platform, String base, SessionTokens tokens, SyncDocument<C> document,
            EphemeralStore presence, SyncLimits limits, Listener<C> listener) {
        this.platform = platform;
        this.tokens = tokens;
        this.presence = new SessionPresence(presence, platform.timers(), new PresenceConnection(document));
        this.listener = listener;
        if (!presence.peer().equals(document.agent())) {
            throw new IllegalArgumentException(
                    "the peer of the presence must be the document's agent " + document.agent() + ", was "
                            + presence.peer());
        }
        String web = base.endsWith("/") ? base.substring(0, base.length() - 1) : base;
        SocketTransport transport = new SocketTransport(new HttpSyncTransport(platform.http(), web, tokens),
                document.kind());
        client = new SyncClient<>(document, transport, limits,
                changes -> notifyListener(() -> listener.changed(changes)));
        client.pipelineIf(transport::carries);
        client.pushOnlyIf(tokens::allowEdits);
        // Later, because a listener may stop the session, which is in the middle of connecting.
        tokens.onChange(() -> {
            boolean readOnly = !tokens.allowEdits();
            platform.timers().schedule(0, () -> listener.readOnlyChanged(readOnly));
        });
        client.onProgress(this::progressed);
        inbox = new SessionInbox(client, document.kind(), this.presence,
                changes -> notifyListener(() -> listener.present(changes)), failure -> {
                    report(failure);
                    // Requests the events again that the message may have had.
                    sync();
                });
        connection = new SessionConnection(platform, web, document.agent(), document.kind(), null, tokens, transport,
                new Connected());
        retries = new RetryTimer(platform);
    }

    /**
     * Limits the events that may be sent, see {@link SyncClient#pushUpTo}. Call {@link #send} when the number has
     * increased.
     */
    public void pushUpTo(IntSupplier events) {
        client.pushUpTo(events);
    }

    /**
     * Sets a check that is called after each connect, before anything is merged or sent.
     *
     * @param check receives the id that the service keeps with its data, or an empty string if it has none. Returns null
     *              to continue, or a permanent failure that closes the session
     */
    public void checkService(Function<String, @Nullable Failure> check) {
        client.checkService(check);
    }

    /**
     * Returns how many of the document's first events the hub had at the last contact, in the order in which this
     * replica received them. If this is less than the size of the document, there are events to send.
     */
    public int acknowledgedEvents() {
        return client.acknowledgedEvents();
    }

    /** Returns the number of an agent's events that the hub has acknowledged; 0 if that is not known. */
    public int acknowledgedEvents(String agent) {
        return client.acknowledgedEvents(agent);
    }

    /** Returns the state of the session. */
    public State state() {
        return state;
    }

    /** Returns whether the current token permits edits, as far as that is known. */
    public boolean allowsEdits() {
        return tokens.allowEdits();
    }

    /** Connects. Can be called again after a permanent error. */
    public void start() {
        if (state == State.OFFLINE || state == State.CLOSED) {
            closed = null;
            rejections = 0;
            become(State.CONNECTING);
            connection.start();
        }
    }

    /** Disconnects. Later edits are sent after the next start. */
    public void stop() {
        if (state != State.OFFLINE) {
            become(State.OFFLINE);
            cancelAll();
        }
    }

    private void cancelAll() {
        connection.disconnect();
        retries.cancel();
        client.stop();
    }

    /** Exchanges new events with the hub. */
    public void sync() {
        exchange(true, Outcome.ignored());
    }

    /**
     * Exchanges new events with the hub.
     *
     * @param outcome receives the result, in addition to the listener
     */
    public void sync(Outcome<SyncClient.SyncReport> outcome) {
        exchange(true, outcome);
    }

    /**
     * Waits until both sides have all events that they have now, through retries and while the session is stopped.
     *
     * @param outcome receives the result; fails if the session is closed or the token does not permit sending the edits
     */
    public void whenSynced(Outcome<SyncClient.SyncReport> outcome) {
        Failure why = closed;
        if (why != null) {
            outcome.failed(why);
            return;
        }
        waiting.add(outcome);
        if (state == State.ONLINE) {
            sync();
        }
    }

    /** Sends new edits. One call after several edits is enough. */
    public void send() {
        if (connection.isJoined() && !retries.isPending()) {
            exchange(false, Outcome.ignored());
        }
        // Otherwise they are sent after connecting or with the next retry.
    }

    private void exchange(boolean pull, Outcome<SyncClient.SyncReport> outcome) {
        retries.cancel();
        List<Outcome<SyncClient.SyncReport>> asked = new ArrayList<>(waiting);
        waiting.clear();
        asked.add(outcome);
        Outcome<SyncClient.SyncReport> done = new Outcome<>() {
            @Override
            public void succeeded(SyncClient.SyncReport report) {
                exchanged();
                asked.forEach(each -> notifyListener(() -> each.succeeded(report)));
                if (!waiting.isEmpty() && isInUse()) {
                    // These calls were made during the exchange.
                    sync();
                }
            }

            @Override
            public void failed(Failure failure) {
                if (failure.equals(SessionTokens.readOnly())) {
                    exchanged();
                    asked.forEach(each -> notifyListener(() -> each.failed(failure)));
                    return;
                }
                // Other callers keep waiting; only the caller of this exchange receives its failure.
                asked.remove(outcome);
                waiting.addAll(0, asked);
                if (isInUse() && !failure.equals(SyncClient.STOPPED)) {
                    notExchanged(failure);
                }
                Failure why = closed;
                Failure reason = why != null && failure.equals(SyncClient.STOPPED) ? why : failure;
                notifyListener(() -> outcome.failed(reason));
            }
        };
        if (pull || asked.size() > 1) {
            client.sync(done);
        } else {
            client.push(done);
        }
    }

    private boolean isInUse() {
        return state == State.CONNECTING || state == State.ONLINE;
    }

    private void exchanged() {
        opened = true;
        rejections = 0;
        retries.reset();
        if (state == State.CONNECTING && connection.isJoined()) {
            become(State.ONLINE);
        }
        notifyListener(listener::synced);
    }

    private void notExchanged(Failure failure) {
        boolean rejected = client.isRejected();
        boolean permanent = !failure.retryable();
        if (rejected && opened) {
            permanent = ++rejections >= RetryPolicy.MAX_REJECTIONS;
        }
        if (permanent) {
            close(failure);
            return;
        }
        report(failure);
        if (failure.code() == 0 && !rejected) {
            connection.reconnect(failure);
            return;
        }
        retries.schedule(failure, this::sync);
    }

    /* Reports a failure that will be retried. */
    private void report(Failure failure) {
        become(State.CONNECTING);
        notifyListener(() -> listener.failed(failure.retryable() ? failure
                : new Failure(failure.code(), failure.message(), true, failure.retryAfterMillis(), failure.details())));
    }

    /**
     * Closes the session permanently.
     *
     * @param why the failure for pending callers
     */
    public void dispose(Failure why) {
        if (state != State.CLOSED) {
            // A listener may dispose of a session that is failing. Pending callers still get the cause.
            end(closed == null ? why : closed);
        }
    }

    private void close(Failure why) {
        closed = why;
        notifyListener(() -> listener.failed(why));
        end(why);
    }

    private void end(Failure why) {
        closed = why;
        state = State.CLOSED;
        cancelAll();
        notifyListener(() -> listener.stateChanged(State.CLOSED));
        List<Outcome<SyncClient.SyncReport>> asked = new ArrayList<>(waiting);
        waiting.clear();
        asked.forEach(each -> notifyListener(() -> each.failed(why)));
    }

    private void become(State next) {
        if (state != next) {
            state = next;
            notifyListener(() -> listener.stateChanged(next));
        }
    }

    /* An exception of a listener is reported by the platform and has no effect here. */
    private void notifyListener(Runnable call) {
        try {
            call.run();
        } catch (Throwable e) {
            Throwables.rethrowLater(platform.timers(), e);
        }
    }

    /** Returns the estimated time of the server in milliseconds since 1970, which presence entries use. */
    public double now() {
        return presence.now();
    }

    /** Sets a presence entry, and sends it after the edits that were made before. */
    public void set(String namespace, String key, JsonValue value) {
        presence.set(namespace, key, value);
    }

    /** Removes a presence entry and sends the removal. */
    public void remove(String namespace, String key) {
        presence.remove(namespace, key);
    }

    /** Sends an entry that the presence store already has, after connecting if necessary. */
    public void tell(String namespace, String key, EphemeralEntry entry) {
        presence.send(namespace, key, entry);
    }

    private final class PresenceConnection implements SessionPresence.Connection {
        private final SyncDocument<C> document;

        PresenceConnection(SyncDocument<C> document) {
            this.document = document;
        }

        @Override
        public boolean isOpen() {
            return inbox.isOpen();
        }

        @Override
        public int events() {
            return document.size();
        }

        @Override
        public int delivered() {
            // Edits that cannot be sent must not hold back presence.
            return tokens.allowEdits() ? client.deliveredEvents() : document.size();
        }

        @Override
        public void send(JsonObject message) {
            connection.send(message);
        }
    }

    private void progressed() {
        if (!inbox.isOpen() && connection.isJoined() && client.isUpToDate()) {
            inbox.open();
            presence.repeat();
        }
        presence.sendReady();
    }

    /** Receives the events of the WebSocket. */
    private final class Connected implements SessionConnection.Session {
        @Override
        public boolean hasOpened() {
            return opened;
        }

        @Override
        public JsonObject firstPull() {
            return client.firstPull();
        }

        @Override
        public void joined() {
            client.reconnected();
            sync();
        }

        @Override
        public boolean received(JsonValue message) {
            return inbox.add(message);
        }

        @Override
        public boolean received(List<EventRun> events) {
            return inbox.add(events);
        }

        @Override
        public void presenceLost() {
            presence.repeat();
        }

        @Override
        public void clock(double now, boolean first) {
            presence.clock(Double.isNaN(now) ? presence.now() : now, first);
        }

        @Override
        public void disconnected() {
            inbox.close();
            presence.disconnected();
        }

        @Override
        public void interrupted() {
            client.interrupted();
        }

        @Override
        public void failed(Failure failure) {
            if (isInUse()) {
                report(failure);
            }
        }

        @Override
        public void closed(Failure failure) {
            close(failure);
        }
    }
}
