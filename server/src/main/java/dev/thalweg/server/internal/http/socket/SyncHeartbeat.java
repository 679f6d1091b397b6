package dev.thalweg.server.internal.http.socket;

import dev.thalweg.server.internal.session.Frame;
import dev.thalweg.sync.internal.Heartbeat;
import java.util.function.LongSupplier;

/**
 * Sends heartbeats to a client of a local-first document, and closes the connection when the client does not respond.
 * It starts with the first message. Used on the connection's loop only.
 */
final class SyncHeartbeat {
    private static final short GOING_AWAY = 1001;

    private final SocketPeer peer;
    private final LongSupplier clock;
    private final boolean wanted;
    private boolean begun;
    private boolean ended;

    /** @param wanted whether the client supports {@link Heartbeat}s; it always gets pings of the WebSocket protocol */
    SyncHeartbeat(SocketPeer peer, LongSupplier clock, boolean wanted) {
        this.peer = peer;
        this.clock = clock;
        this.wanted = wanted;
    }

    /** Sends a message. A large one is announced first. */
    void send(Frame frame) {
        if (!begun) {
            begun = true;
            beat();
        }
        if (wanted && frame.bytes().length >= Heartbeat.LARGE) {
            tell(frame.bytes().length);
        }
        peer.send(frame);
    }

    void end() {
        ended = true;
    }

    private void beat() {
        if (ended) {
            return;
        }
        Activity activity = peer.activity();
        if (activity.silence() > Heartbeat.timeout(activity.sent())) {
            peer.close(GOING_AWAY, "The client does not respond");
            return;
        }
        peer.ping();
        if (wanted) {
            tell(0);
        }
        peer.after(Heartbeat.INTERVAL_MILLIS, this::beat);
    }

    private void tell(int bytes) {
        peer.send(new Heartbeat((double) clock.getAsLong(), bytes).toJson().toJson());
    }
}
