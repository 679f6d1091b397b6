package dev.thalweg.server.internal.session;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The connections of a document, grouped by their loops, so that a broadcast submits one task per loop. Not thread-safe. */
public final class Fanout {
    private static final class LoopPeers {
        final Loop loop;
        // Copied on write, because the other loop reads it concurrently.
        Peer[] peers = {};

        LoopPeers(Loop loop) {
            this.loop = loop;
        }
    }

    private final List<LoopPeers> groups = new ArrayList<>();

    /** Adds a connection. */
    public void add(Peer peer) {
        LoopPeers group = group(peer);
        if (group == null) {
            group = new LoopPeers(peer.loop());
            groups.add(group);
        }
        Peer[] more = Arrays.copyOf(group.peers, group.peers.length + 1);
        more[group.peers.length] = peer;
        group.peers = more;
    }

    /** Removes a connection. */
    public void remove(Peer peer) {
        LoopPeers group = group(peer);
        if (group == null) {
            return;
        }
        List<Peer> rest = new ArrayList<>(Arrays.asList(group.peers));
        rest.remove(peer);
        group.peers = rest.toArray(new Peer[0]);
        if (group.peers.length == 0) {
            groups.remove(group);
        }
    }

    /** Returns whether there are no connections. */
    public boolean isEmpty() {
        return groups.isEmpty();
    }

    /** Sends frames to all connections, in order. */
    public void send(List<Frame> frames) {
        for (LoopPeers group : groups) {
            Peer[] peers = group.peers;
            group.loop.run(() -> peers[0].broadcast(frames, peers));
        }
    }

    private @org.jspecify.annotations.Nullable LoopPeers group(Peer peer) {
        for (LoopPeers group : groups) {
            if (group.loop.equals(peer.loop())) {
                return group;
            }
        }
        return null;
    }
}
