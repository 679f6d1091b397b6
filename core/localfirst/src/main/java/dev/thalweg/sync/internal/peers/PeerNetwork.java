package dev.thalweg.sync.internal.peers;

import dev.thalweg.bytes.Base64;
import dev.thalweg.eventgraph.internal.SyncFrame;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.sync.internal.PeerChannel;
import dev.thalweg.sync.internal.PeerLink;
import dev.thalweg.sync.internal.PeerTopology;
import dev.thalweg.sync.internal.Replica;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The peers that the relay has introduced, and the connections to those that the topology selects. Prefers direct
 * connections, and uses the relay while there is none.
 */
/*
 * Connections belong to their caller, which alone decides that they are no longer needed. Of two peers, the one with the
 * smaller id calls. The other one calls, too, if that does not happen, for example because their options differ.
 *
 * Nothing is closed while the relay is unavailable, because nothing could be opened instead.
 */
public final class PeerNetwork implements PeerConnection.Owner {
    /* Times in milliseconds. Without a usable connection for this long, a caller uses the relay. */
    private static final double RELAY_AFTER = 2_000;
    private static final double CALL_BACK_AFTER = 6_000;
    private static final double CONNECT_WITHIN = 20_000;
    private static final double FIRST_RETRY = 1_000;
    private static final double LONGEST_RETRY = 120_000;
    /* How long the list of peers must be unchanged before connections that the topology does not need are closed. */
    private static final double STABLE_AFTER = 5_000;
    /* How long a peer stays connected that the relay does not list. Its token may have expired or been revoked. */
    public static final double UNLISTED_LIMIT = 30_000;

    private final String self;
    private final PeerLink.Settings settings;
    private final Replica<?> replica;
    private final Session session;
    private final Map<String, Peer> peers = new TreeMap<>();
    private final Set<String> excluded = new HashSet<>();
    private List<PeerConnection> connections = List.of();
    private PeerTopology topology = PeerTopology.MESH;
    private boolean joined;
    private double listChanged;
    private int calls;

    /** What the network needs from its session. */
    interface Session {
        boolean allowsEdits();

        void tellRelay(JsonObject message);

        /** A connection has become usable or unusable, or the rights of its peer have changed. */
        void changed(PeerConnection connection);

        void removed(PeerConnection connection);

        void received(PeerConnection connection, SyncFrame frame, int bytes) throws ProtocolException;

        void excluded(String peer, String reason);
    }

    private static final class Peer {
        boolean writes;
        boolean listed;
        boolean wanted;
        double unlistedSince;
        /* Since when it is wanted and has no usable connection; NaN otherwise. */
        double missingSince = Double.NaN;
        double nextCall;
        double retryDelay = FIRST_RETRY;
    }

    PeerNetwork(String self, PeerLink.Settings settings, Replica<?> replica, Session session) {
        this.self = self;
        this.settings = settings;
        this.replica = replica;
        this.session = session;
    }

    private double now() {
        return settings.platform().timers().now();
    }

    /** Returns all connections. The list does not change. */
    List<PeerConnection> connections() {
        return connections;
    }

    boolean isJoined() {
        return joined;
    }

    PeerTopology topology() {
        return topology;
    }

    /** Returns whether the relay has said that a peer may edit. */
    boolean writes(String id) {
        Peer peer = peers.get(id);
        return peer != null && peer.writes;
    }

    boolean hasEditors() {
        for (Peer peer : peers.values()) {
            if (peer.writes) {
                return true;
            }
        }
        return false;
    }

    /** Returns the sorted ids of the peers with a usable connection. */
    Set<String> neighbors() {
        Set<String> ids = new TreeSet<>();
        for (PeerConnection connection : connections) {
            if (connection.isUsable()) {
                ids.add(connection.peer);
            }
        }
        return ids;
    }

    boolean isDirect(String id) {
        return has(id, each -> each.direct && each.isUsable());
    }

    private boolean has(String id, Predicate<PeerConnection> test) {
        for (PeerConnection connection : connections) {
            if (connection.peer.equals(id) && test.test(connection)) {
                return true;
            }
        }
        return false;
    }

    /** Handles a message of the relay. Ignores unknown types. */
    void told(JsonObject message) throws ProtocolException {
        switch (message.string("type")) {
            case "peers" -> {
                JsonObject listed = message.object("peers");
                joined = true;
                List.copyOf(peers.keySet()).forEach(this::unlist);
                for (int i = 0; i < listed.size(); i++) {
                    list(listed.name(i), JsonCasts.bool(listed.value(i), "the right to edit"));
                }
                select();
            }
            case "peer_joined" -> {
                list(message.string("peer_id"), message.optionalBool("writes", false));
                select();
            }
            case "peer_left" -> {
                unlist(message.string("peer_id"));
                select();
            }
            case "signal" -> signaled(message.string("from"), message.string("data"));
            default -> {}
        }
    }

    private void list(String id, boolean writes) {
        if (excluded.contains(id)) {
            return;
        }
        removeDependent(id);
        Peer peer = peers.computeIfAbsent(id, absent -> new Peer());
        peer.listed = true;
        peer.nextCall = 0;
        if (peer.writes != writes) {
            peer.writes = writes;
            each(id, session::changed);
        }
    }

    private void unlist(String id) {
        Peer peer = peers.get(id);
        if (peer != null) {
            peer.listed = false;
            peer.unlistedSince = now();
            removeDependent(id);
        }
    }

    /* Signals may have been lost, which connections through the relay and unfinished ones do not survive. */
    private void removeDependent(String id) {
        each(id, connection -> {
            if (!connection.direct || !connection.isGreeted()) {
                remove(connection);
            }
        });
    }

    private void each(String id, Consumer<PeerConnection> action) {
        for (PeerConnection connection : connections) {
            if (connection.peer.equals(id)) {
                action.accept(connection);
            }
        }
    }

    void relayLost() {
        joined = false;
        List.copyOf(peers.keySet()).forEach(this::removeDependent);
    }

    void stop() {
        joined = false;
        peers.clear();
        connections.forEach(this::remove);
    }

    /* Applies the topology to the peers that the relay lists. */
    private void select() {
        Set<String> editors = new TreeSet<>();
        Set<String> viewers = new TreeSet<>();
        (session.allowsEdits() ? editors : viewers).add(self);
        peers.forEach((id, peer) -> {
            if (peer.listed) {
                (peer.writes ? editors : viewers).add(id);
            }
        });
        List<String> all = new ArrayList<>(editors);
        all.addAll(viewers);
        PeerTopology chosen = settings.topology();
        topology = chosen == null ? PeerTopology.of(all.size()) : chosen;
        int forwarding = editors.isEmpty() ? all.size() : editors.size();
        int own = all.indexOf(self);
        peers.forEach((id, peer) -> peer.wanted = peer.listed && topology.connects(own, all.indexOf(id), forwarding));
        listChanged = now();
        maintain();
    }

    /** Opens and closes connections. Call it about once a second. */
    void maintain() {
        double now = now();
        for (PeerConnection connection : connections) {
            if (connection.isOverloaded()) {
                invalid(connection.peer, "it does not read the responses to its requests");
            } else if (!connection.isGreeted() && now - connection.created > CONNECT_WITHIN) {
                lost(connection);
            }
        }
        if (!joined) {
            return;
        }
        boolean complete = now - listChanged >= STABLE_AFTER;
        for (String id : List.copyOf(peers.keySet())) {
            Peer peer = peers.get(id);
            if (peer != null && !peer.listed && (now - peer.unlistedSince > UNLISTED_LIMIT || !has(id, any -> true))) {
                peers.remove(id);
                each(id, this::remove);
            } else if (peer != null) {
                complete &= connect(id, peer, now);
            }
        }
        for (PeerConnection connection : connections) {
            Peer peer = peers.get(connection.peer);
            if (connection.calls && peer != null && peer.listed
                    && (complete && !peer.wanted || !connection.direct && isDirect(connection.peer))) {
                lost(connection);
            }
        }
    }

    /* Returns false if the peer is wanted but not connected. */
    private boolean connect(String id, Peer peer, double now) {
        boolean missing = peer.wanted && !has(id, PeerConnection::isUsable);
        peer.missingSince = !missing ? Double.NaN : Double.isNaN(peer.missingSince) ? now : peer.missingSince;
        boolean first = self.compareTo(id) < 0;
        double waited = missing ? now - peer.missingSince - (first ? 0 : CALL_BACK_AFTER) : -1;
        if (!peer.wanted || !first && waited < 0 && !has(id, each -> each.calls)) {
            return !missing;
        }
        if (!has(id, each -> each.direct) && now >= peer.nextCall) {
            peer.nextCall = now + peer.retryDelay;
            peer.retryDelay = Math.min(LONGEST_RETRY, 2 * peer.retryDelay);
            open(id, ++calls, true, true);
        }
        if (missing && !has(id, each -> !each.direct) && (waited >= RELAY_AFTER || !has(id, each -> each.direct))) {
            open(id, ++calls, true, false);
        }
        return !missing;
    }

    private void open(String id, int number, boolean calling, boolean direct) {
        PeerConnection connection = new PeerConnection(id, number, calling, direct, replica, now(), this);
        PeerChannel channel = direct ? settings.channels().open(calling, connection) : new Relayed(connection);
        if (channel == null) {
            if (!calling) {
                signal(connection, "close", "");
            }
            return;
        }
        List<PeerConnection> more = new ArrayList<>(connections);
        more.add(connection);
        connections = more;
        if (calling) {
            signal(connection, "open", direct ? "direct" : "relayed");
        }
        connection.attach(channel);
    }

    private void remove(PeerConnection connection) {
        List<PeerConnection> rest = new ArrayList<>(connections);
        if (rest.remove(connection)) {
            connections = rest;
            connection.close();
            session.removed(connection);
        }
    }

    private void signal(PeerConnection connection, String type, String body) {
        if (joined) {
            String data = JsonObject.builder().put("type", type).put("connection", connection.number)
                    .put("caller", connection.calls).put("body", body).build().toJson();
            session.tellRelay(
                    JsonObject.builder().put("type", "signal").put("to", connection.peer).put("data", data).build());
        }
    }

    private void signaled(String id, String data) {
        if (!peers.containsKey(id)) {
            return;
        }
        try {
            JsonObject signal = JsonCasts.object(JsonValue.parse(data), "a signal");
            String type = signal.string("type");
            String body = signal.string("body");
            int number = signal.integer("connection", 1, Integer.MAX_VALUE);
            boolean called = signal.optionalBool("caller", false);
            if (type.equals("open")) {
                boolean direct = body.equals("direct");
                // A peer has at most one connection of each sort that it has opened.
                each(id, earlier -> {
                    if (!earlier.calls && (earlier.direct == direct || earlier.number == number)) {
                        remove(earlier);
                    }
                });
                open(id, number, false, direct);
                return;
            }
            for (PeerConnection connection : connections) {
                if (connection.peer.equals(id) && connection.number == number && connection.calls != called) {
                    signaled(connection, type, body);
                }
            }
        } catch (ProtocolException e) {
            invalid(id, String.valueOf(e.getMessage()));
        }
    }

    private void signaled(PeerConnection connection, String type, String body) throws ProtocolException {
        if (type.equals("close")) {
            remove(connection);
        } else if (type.equals("rtc")) {
            connection.signaled(body);
        } else if (type.equals("part") && !connection.direct) {
            byte[] part;
            try {
                part = Base64.decode(body);
            } catch (IllegalArgumentException e) {
                throw new ProtocolException("a part is not Base64: " + e.getMessage());
            }
            connection.received(part);
        }
    }

    @Override
    public void signal(PeerConnection connection, String data) {
        signal(connection, "rtc", data);
    }

    @Override
    public void changed(PeerConnection connection) {
        Peer peer = peers.get(connection.peer);
        if (peer != null && connection.direct && connection.isUsable()) {
            peer.retryDelay = FIRST_RETRY;
            peer.nextCall = 0;
        }
        session.changed(connection);
    }

    @Override
    public void received(PeerConnection connection, SyncFrame frame, int bytes) throws ProtocolException {
        session.received(connection, frame, bytes);
    }

    @Override
    public void invalid(String id, String reason) {
        if (excluded.add(id)) {
            peers.remove(id);
            each(id, this::lost);
            select();
            session.excluded(id, reason);
        }
    }

    @Override
    public void lost(PeerConnection connection) {
        signal(connection, "close", "");
        remove(connection);
    }

    /** A channel whose messages are signals. */
    private final class Relayed implements PeerChannel {
        private final PeerConnection connection;

        Relayed(PeerConnection connection) {
            this.connection = connection;
        }

        @Override
        public void send(byte[] message) {
            PeerNetwork.this.signal(connection, "part", Base64.encode(message));
        }

        /* The relay limits the rate, and disconnects peers that do not read. */
        @Override
        public int buffered() {
            return 0;
        }

        @Override
        public void signal(String data) {}

        @Override
        public void close() {}
    }
}
