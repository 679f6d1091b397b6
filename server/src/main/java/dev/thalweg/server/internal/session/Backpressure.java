package dev.thalweg.server.internal.session;

import java.util.Collection;
import java.util.HashSet;
import java.util.Set;

/**
 * Stops reading from the clients of a document while one of them or the store cannot keep up, so that a fast writer is slowed
 * down instead of the others being disconnected. Used on the document's loop only.
 */
/*
 * All clients are paused, not only the fast writer: signals of readers are broadcast, too. Messages to a paused client
 * are still sent.
 */
final class Backpressure {
    /* Characters that wait for the store: about what it writes in one transaction under full load. */
    private static final int MAX_WAITING = 1 << 20;

    private final Set<Peer> congested = new HashSet<>();
    private boolean storeBehind;
    private boolean stopped;

    /** Adds a client. */
    void join(Peer peer) {
        if (stopped) {
            peer.loop().run(peer::stopReading);
        }
    }

    /**
     * Removes a client.
     *
     * @param others the remaining clients
     */
    void leave(Peer peer, Collection<Member> others) {
        peer.loop().run(peer::continueReading);
        if (congested.remove(peer)) {
            update(others);
        }
    }

    /** Called when a client starts or stops receiving more slowly than the others send. */
    void congested(Peer peer, boolean begun, Collection<Member> members) {
        if (begun ? congested.add(peer) : congested.remove(peer)) {
            update(members);
        }
    }

    /** Sets the number of characters that wait for the store. */
    void waiting(long characters, Collection<Member> members) {
        boolean behind = characters > MAX_WAITING;
        if (behind != storeBehind) {
            storeBehind = behind;
            update(members);
        }
    }

    private void update(Collection<Member> members) {
        boolean stop = storeBehind || !congested.isEmpty();
        if (stop == stopped) {
            return;
        }
        stopped = stop;
        for (Member member : members) {
            Peer peer = member.peer();
            peer.loop().run(stop ? peer::stopReading : peer::continueReading);
        }
    }
}
