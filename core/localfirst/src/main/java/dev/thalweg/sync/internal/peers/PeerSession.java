package dev.thalweg.sync.internal.peers;

import dev.thalweg.ephemeral.EphemeralStore;
import dev.thalweg.eventgraph.EventRun;
import dev.thalweg.eventgraph.internal.SyncFrame;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Subscription;
import dev.thalweg.platform.Timers;
import dev.thalweg.platform.internal.Throwables;
import dev.thalweg.sync.SyncClient;
import dev.thalweg.sync.SyncSession;
import dev.thalweg.sync.internal.GraphReplica;
import dev.thalweg.sync.internal.HttpSyncTransport;
import dev.thalweg.sync.internal.PeerLink;
import dev.thalweg.sync.internal.Relay;
import dev.thalweg.sync.internal.Replica;
import dev.thalweg.sync.internal.SessionConnection;
import dev.thalweg.sync.internal.SessionTokens;
import dev.thalweg.sync.internal.SocketTransport;
import dev.thalweg.sync.internal.VerifiedReplica;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a document and its presence synchronized with other peers, see {@code peers.md}. Not thread-safe.
 *
 * @param <C> the type of a change of the document
 */
public final class PeerSession<C> implements PeerLink {
    private static final double TICK_MILLIS = 1_000;
    /* After this time, a document opens although the listed editors have not responded. */
    private static final double OPEN_MILLIS = 30_000;
    private static final SyncClient.SyncReport REPORT = new SyncClient.SyncReport(0, 0);

    private final String id;
    private final Timers timers;
    private final Replica<C> replica;
    private final SyncSession.Listener<C> listener;
    private final SessionTokens tokens;
    private final SessionConnection relay;
    private final PeerNetwork network;
    private final PeerExchange exchange;
    private final PeerNotices notices;
    private final PeerPresenceView presence;
    private final List<Waiting> waiting = new ArrayList<>();
    private Function<String, @Nullable Failure> check = service -> null;
    private IntSupplier sendable = () -> Integer.MAX_VALUE;
    private SyncSession.State state = SyncSession.State.OFFLINE;
    private @Nullable Failure closed;
    private @Nullable Subscription timer;
    /* Whether the session has been online: ever, and since it was started. */
    private boolean opened;
    private boolean current;
    /* When the relay accepted the session or events last arrived. */
    private double progressed;
    private int answered;

    private record Waiting(int events, int question, Outcome<SyncClient.SyncReport> outcome) {}

    public PeerSession(PeerLink.Settings settings, Replica<C> replica, EphemeralStore store,
            SyncSession.Listener<C> listener) {
        this.replica = replica;
        this.listener = listener;
        timers = settings.platform().timers();
        String secret = settings.platform().ids().uuid();
        id = Relay.peerOf(secret);
        tokens = SessionTokens.of(settings.tokens(), timers, settings.document());
        tokens.onChange(() -> {
            boolean readOnly = !allowsEdits();
            timers.schedule(0, () -> listener.readOnlyChanged(readOnly));
        });
        String url = settings.url();
        String base = url.endsWith("/") ? url.substring(0, url.length() - 1) : url;
        // The relay has no events, so the transport stays unused.
        relay = new SessionConnection(settings.platform(), base, id, replica.kind(), secret, tokens,
                new SocketTransport(new HttpSyncTransport(settings.platform().http(), base, tokens), replica.kind()),
                new RelayEvents());
        Events events = new Events();
        network = new PeerNetwork(id, settings, replica, events);
        PeerDocument document = replica instanceof GraphReplica<?, C> graph
                ? new PeerEvents<>(graph, changes -> guarded(() -> listener.changed(changes)))
                : new PeerEntries((VerifiedReplica) replica);
        exchange = new PeerExchange(replica, document, network, events);
        presence = new PeerPresenceView(id, store, changes -> guarded(() -> listener.present(changes)));
        notices = new PeerNotices(id, network, presence);
    }

    private boolean isInUse() {
        return state == SyncSession.State.CONNECTING || state == SyncSession.State.ONLINE;
    }

    @Override
    public void start() {
        if (!isInUse()) {
            closed = null;
            current = false;
            timer = timers.schedule(TICK_MILLIS, this::tick);
            become(SyncSession.State.CONNECTING);
            if (isInUse()) {
                relay.start();
            }
        }
    }

    private void tick() {
        timer = timers.schedule(TICK_MILLIS, this::tick);
        network.maintain();
        exchange.tick();
        notices.tick();
        update();
    }

    @Override
    public void stop() {
        if (state != SyncSession.State.OFFLINE) {
            disconnect(SyncSession.State.OFFLINE);
        }
    }

    private void disconnect(SyncSession.State next) {
        state = next;
        if (timer != null) {
            timer.cancel();
        }
        relay.disconnect();
        network.stop();
        guarded(() -> listener.stateChanged(next));
    }

    @Override
    public void dispose(Failure why) {
        if (state != SyncSession.State.CLOSED) {
            // A listener may dispose of a session that is failing. Pending callers still get the cause.
            Failure cause = closed == null ? why : closed;
            closed = cause;
            disconnect(SyncSession.State.CLOSED);
            List<Waiting> all = List.copyOf(waiting);
            waiting.clear();
            all.forEach(each -> guarded(() -> each.outcome().failed(cause)));
        }
    }

    private void fail(Failure why) {
        closed = why;
        guarded(() -> listener.failed(why));
        dispose(why);
    }

    private void become(SyncSession.State next) {
        if (state != next) {
            state = next;
            guarded(() -> listener.stateChanged(next));
        }
    }

    /* Updates the state, and responds to callers of whenSynced. */
    private void update() {
        if (!isInUse()) {
            return;
        }
        boolean alone = network.isJoined() && !network.hasEditors();
        if (!current && (alone || network.isJoined() && timers.now() - progressed > OPEN_MILLIS)) {
            exchanged();
            return;
        }
        become(current && (network.isJoined() || !network.neighbors().isEmpty()) ? SyncSession.State.ONLINE
                : SyncSession.State.CONNECTING);
        for (Waiting each : List.copyOf(waiting)) {
            boolean sent = each.events() <= exchange.acknowledged();
            if ((alone || each.question() <= answered) && (sent || !allowsEdits()) && waiting.remove(each)) {
                guarded(sent ? () -> each.outcome().succeeded(REPORT)
                        : () -> each.outcome().failed(SessionTokens.readOnly()));
            }
        }
    }

    private void exchanged() {
        opened = true;
        current = true;
        update();
        if (isInUse()) {
            guarded(listener::synced);
        }
    }

    /* An exception of a listener is reported by the platform and has no effect here. */
    private void guarded(Runnable call) {
        try {
            call.run();
        } catch (Throwable e) {
            Throwables.rethrowLater(timers, e);
        }
    }

    @Override
    public SyncSession.State state() {
        return state;
    }

    @Override
    public boolean allowsEdits() {
        return tokens.allowEdits();
    }

    @Override
    public void send() {
        exchange.push(null);
    }

    @Override
    public void whenSynced(Outcome<SyncClient.SyncReport> outcome) {
        if (closed != null) {
            outcome.failed(closed);
        } else {
            waiting.add(new Waiting(replica.size(), exchange.ask(), outcome));
            update();
        }
    }

    @Override
    public int acknowledgedEvents() {
        return exchange.acknowledged();
    }

    @Override
    public void checkService(Function<String, @Nullable Failure> service) {
        check = service;
    }

    @Override
    public void pushUpTo(IntSupplier events) {
        sendable = events;
    }

    @Override
    public void set(String namespace, String key, JsonValue value) {
        publish(namespace, key, value);
    }

    @Override
    public void remove(String namespace, String key) {
        publish(namespace, key, null);
    }

    private void publish(String namespace, String key, @Nullable JsonValue value) {
        presence.set(namespace, key, value);
        // A cursor should not overtake its text.
        send();
        notices.publishPresence();
    }

    @Override
    public JsonObject describe() {
        List<JsonValue> neighbors = new ArrayList<>();
        for (String peer : network.neighbors()) {
            neighbors.add(JsonObject.builder().put("id", peer).put("direct", network.isDirect(peer))
                    .put("readOnly", !network.writes(peer)).build());
        }
        return JsonObject.builder().put("id", id).put("topology", network.topology().label())
                .put("relay", network.isJoined()).put("neighbors", new JsonArray(neighbors)).build();
    }

    private final class Events implements PeerNetwork.Session, PeerExchange.Session {
        @Override
        public boolean allowsEdits() {
            return tokens.allowEdits();
        }

        @Override
        public void tellRelay(JsonObject message) {
            relay.send(message);
        }

        @Override
        public void changed(PeerConnection connection) {
            if (connection.isUsable()) {
                exchange.connected(connection);
            }
            notices.changed(connection, false);
            update();
        }

        @Override
        public void removed(PeerConnection connection) {
            exchange.removed(connection);
            notices.changed(connection, true);
        }

        @Override
        public void received(PeerConnection connection, SyncFrame frame, int bytes) throws ProtocolException {
            if (frame.type() == PeerConnection.NOTICE) {
                notices.received(connection, JsonCasts.object(frame.head(), "a notice"));
                return;
            }
            if (frame.type() == PeerConnection.ANSWER && !frame.runs().isEmpty()) {
                progressed = timers.now();
            }
            exchange.received(connection, frame, bytes);
        }

        @Override
        public void excluded(String peer, String reason) {
            guarded(() -> listener.failed(Failure.temporary(400, "peer " + peer + " was disconnected: " + reason)));
        }

        @Override
        public boolean isWithheld() {
            return sendable.getAsInt() < replica.size();
        }

        @Override
        public boolean connects(String peer, String other) {
            return notices.connects(peer, other);
        }

        @Override
        public void caughtUp(int question) {
            answered = Math.max(answered, question);
            if (current) {
                update();
            } else {
                exchanged();
            }
        }

        @Override
        public void confirmed() {
            if (current) {
                exchanged();
            }
        }
    }

    private final class RelayEvents implements SessionConnection.Session {
        @Override
        public boolean hasOpened() {
            return opened;
        }

        @Override
        public JsonObject firstPull() {
            return JsonObject.EMPTY;
        }

        @Override
        public void joined() {
            update();
        }

        @Override
        public boolean received(JsonValue json) {
            try {
                JsonObject message = JsonCasts.object(json, "a message");
                if (!network.isJoined()) {
                    if (!message.string("type").equals("peers")) {
                        throw new ProtocolException("it is of an earlier release");
                    }
                    Failure refusal = check.apply("");
                    if (refusal != null) {
                        fail(refusal);
                        return true;
                    }
                    progressed = timers.now();
                }
                network.told(message);
                update();
            } catch (ProtocolException e) {
                Failure failure = new Failure(501, "the service has no relay for peers: " + e.getMessage(), opened, 0);
                if (opened) {
                    relay.reconnect(failure);
                    failed(failure);
                } else {
                    fail(failure);
                }
            }
            return true;
        }

        @Override
        public boolean received(List<EventRun> events) {
            return true;
        }

        @Override
        public void presenceLost() {}

        @Override
        public void clock(double now, boolean first) {}

        @Override
        public void disconnected() {
            network.relayLost();
        }

        @Override
        public void interrupted() {}

        /* With neighbors, the session works without the relay. */
        @Override
        public void failed(Failure failure) {
            update();
            if (state == SyncSession.State.CONNECTING) {
                guarded(() -> listener.failed(failure));
            }
        }

        @Override
        public void closed(Failure failure) {
            fail(failure);
        }
    }
}
