package dev.thalweg.sync.internal.peers;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.sync.internal.Relay;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Spreads what each peer says about itself: its neighbors and its presence. The presence of a peer is visible while a
 * path of connections leads to it, so it needs neither the relay nor clocks.
 */
final class PeerNotices {
    private static final String NEIGHBORS = "neighbors";
    private static final String PRESENCE = "presence";
    /* Beyond this number of peers, those that cannot be reached are forgotten. */
    private static final int MAX_PEERS = 2 * Relay.MAX_PEERS;
    private static final int LONGEST_ID = 64;
    private static final double MAX_VERSION = 1e15;

    private final String self;
    private final PeerNetwork network;
    private final PeerPresenceView presence;
    private final Map<String, Source> sources = new HashMap<>();
    private final Source own;
    /* The connections that may lack notices. */
    private final Set<PeerConnection> behind = new HashSet<>();
    /* By connection, and by topic and peer: the latest notice that was sent or received. */
    private final Map<PeerConnection, Map<String, Double>> known = new HashMap<>();
    private Set<String> reachable = Set.of();

    private record Notice(String peer, String topic, double version, JsonValue body) {
        String key() {
            return topic + peer;
        }
    }

    private static final class Source {
        final Map<String, Notice> notices = new TreeMap<>();
        Set<String> neighbors = Set.of();
        PeerPresenceView.Entries entries = PeerPresenceView.Entries.NONE;
    }

    PeerNotices(String self, PeerNetwork network, PeerPresenceView presence) {
        this.self = self;
        this.network = network;
        this.presence = presence;
        own = new Source();
        sources.put(self, own);
    }

    boolean connects(String peer, String other) {
        Source source = sources.get(peer);
        return source != null && source.neighbors.contains(other);
    }

    /** Sends the presence of this peer. */
    void publishPresence() {
        publish(PRESENCE, presence.own(), 0);
    }

    private void publish(String topic, JsonValue body, double above) {
        Notice last = own.notices.get(topic);
        Notice notice = new Notice(self, topic,
                Math.min(MAX_VERSION, Math.max(above, last == null ? 0 : last.version()) + 1), body);
        own.notices.put(topic, notice);
        network.connections().forEach(connection -> send(connection, notice));
    }

    /** Handles a connection that has become usable or unusable, or was removed. */
    void changed(PeerConnection connection, boolean removed) {
        Set<String> neighbors = network.neighbors();
        if (!neighbors.equals(own.neighbors)) {
            own.neighbors = neighbors;
            publish(NEIGHBORS, JsonArray.ofStrings(neighbors), 0);
            search();
        }
        if (removed) {
            known.remove(connection);
            behind.remove(connection);
        } else {
            update(connection);
        }
    }

    /** Sends what connections have missed. */
    void tick() {
        for (PeerConnection connection : network.connections()) {
            if (behind.contains(connection)) {
                update(connection);
            }
        }
    }

    private void update(PeerConnection connection) {
        behind.remove(connection);
        own.notices.values().forEach(notice -> send(connection, notice));
        for (String peer : reachable) {
            Source source = sources.get(peer);
            if (source != null) {
                source.notices.values().forEach(notice -> send(connection, notice));
            }
        }
    }

    private Map<String, Double> knownTo(PeerConnection connection) {
        return known.computeIfAbsent(connection, absent -> new HashMap<>());
    }

    private void send(PeerConnection connection, Notice notice) {
        if (!connection.hasRoom()) {
            behind.add(connection);
        } else if (knownTo(connection).getOrDefault(notice.key(), 0.0) < notice.version()) {
            knownTo(connection).put(notice.key(), notice.version());
            connection.send(PeerConnection.NOTICE, JsonObject.builder().put("peer", notice.peer())
                    .put("topic", notice.topic()).put("version", notice.version()).put("body", notice.body()).build());
        }
    }

    void received(PeerConnection from, JsonObject message) throws ProtocolException {
        Notice notice = new Notice(message.string("peer"), message.string("topic"), message.number("version"),
                message.require("body"));
        requireId(notice.peer());
        if (!(notice.version() >= 1 && notice.version() <= MAX_VERSION)) {
            throw new ProtocolException("the version of a notice must be from 1 to 1e15, was "
                    + message.require("version").toJson());
        }
        boolean aboutNeighbors = notice.topic().equals(NEIGHBORS);
        Source source = aboutNeighbors || notice.topic().equals(PRESENCE) ? source(notice.peer()) : null;
        if (source == null) {
            return;
        }
        knownTo(from).merge(notice.key(), notice.version(), Math::max);
        Notice last = source.notices.get(notice.topic());
        if (last != null && last.version() >= notice.version()) {
            return;
        }
        if (source == own) {
            // Another peer has made it up.
            publish(notice.topic(), aboutNeighbors ? JsonArray.ofStrings(own.neighbors) : presence.own(),
                    notice.version());
            return;
        }
        if (aboutNeighbors) {
            source.neighbors = readNeighbors(notice.body());
        } else {
            source.entries = PeerPresenceView.read(notice.body());
        }
        source.notices.put(notice.topic(), notice);
        for (PeerConnection connection : network.connections()) {
            if (!connection.peer.equals(from.peer) && !connects(from.peer, connection.peer)) {
                send(connection, notice);
            }
        }
        if (aboutNeighbors) {
            search();
        } else if (reachable.contains(notice.peer())) {
            presence.show(notice.peer(), source.entries);
        }
    }

    private static String requireId(String id) throws ProtocolException {
        if (id.isEmpty() || id.length() > LONGEST_ID) {
            throw new ProtocolException(
                    "the id of a peer must have 1 to " + LONGEST_ID + " characters, was " + id.length());
        }
        return id;
    }

    private static Set<String> readNeighbors(JsonValue body) throws ProtocolException {
        List<JsonValue> values = JsonCasts.array(body, NEIGHBORS).values();
        if (values.size() > MAX_PEERS) {
            throw new ProtocolException("a peer must have at most " + MAX_PEERS + " neighbors, had " + values.size());
        }
        Set<String> ids = new TreeSet<>();
        for (JsonValue value : values) {
            ids.add(requireId(JsonCasts.string(value, "a neighbor")));
        }
        return ids;
    }

    private @Nullable Source source(String peer) {
        if (!sources.containsKey(peer) && sources.size() >= MAX_PEERS) {
            for (String other : List.copyOf(sources.keySet())) {
                if (!other.equals(self) && !reachable.contains(other)) {
                    sources.remove(other);
                    known.values().forEach(versions -> {
                        versions.remove(NEIGHBORS + other);
                        versions.remove(PRESENCE + other);
                    });
                }
            }
        }
        return sources.size() < MAX_PEERS ? sources.computeIfAbsent(peer, absent -> new Source()) : sources.get(peer);
    }

    /* Finds the peers that can be reached. */
    private void search() {
        // Notices were not forwarded over connections that their senders were believed to have.
        behind.addAll(network.connections());
        Set<String> found = new TreeSet<>();
        ArrayDeque<Source> next = new ArrayDeque<>();
        for (Source source = own; source != null; source = next.poll()) {
            for (String neighbor : source.neighbors) {
                Source other = sources.get(neighbor);
                if (!neighbor.equals(self) && found.add(neighbor) && other != null) {
                    next.add(other);
                }
            }
        }
        Set<String> before = reachable;
        reachable = found;
        for (String peer : before) {
            if (!found.contains(peer)) {
                presence.show(peer, PeerPresenceView.Entries.NONE);
            }
        }
        for (String peer : found) {
            Source source = sources.get(peer);
            if (source != null && !before.contains(peer)) {
                presence.show(peer, source.entries);
            }
        }
    }
}
