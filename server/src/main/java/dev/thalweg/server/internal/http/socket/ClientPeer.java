package dev.thalweg.server.internal.http.socket;

import dev.thalweg.protocol.Nack;
import dev.thalweg.server.internal.session.Frame;
import dev.thalweg.server.internal.session.Peer;
import dev.thalweg.wire.internal.ServerFrames;
import java.util.List;

/** A connection to a Fluid client, independent of the transport. Used on its loop only. */
public abstract class ClientPeer implements Peer {
    static final short GOING_AWAY = 1001;
    public static final short TRY_AGAIN_LATER = 1013;

    private boolean readOnly;

    /**
     * Closes the connection.
     *
     * @param status as in the closing frame of a WebSocket
     */
    public abstract void close(short status, String reason);

    /** Called when the client has presented a valid token. */
    public abstract void authenticated();

    /** Returns the milliseconds since the last bytes arrived. */
    public abstract double silence();

    /** Runs a task later, unless the connection has ended by then. */
    public void after(long millis, Runnable task) {
        var _ = loop().after(millis, task);
    }

    /** Runs a task when the frames so far have been sent, as far as the transport can tell. */
    public void whenDrained(Runnable task) {
        loop().execute(task);
    }

    @Override
    public final void close(String reason) {
        close(GOING_AWAY, reason);
    }

    public final void send(String text) {
        send(new Frame(text));
    }

    /**
     * Marks the client as read-only. Such a client treats any nack as the response to an edit and closes its document
     * permanently.
     */
    public final void makeReadOnly() {
        readOnly = true;
    }

    /** Rejects what the client sent. Closes the connection of a client that may not write, so that it reconnects. */
    public final void refuse(Nack nack) {
        if (readOnly && nack.type() != Nack.Type.INVALID_SCOPE) {
            close(TRY_AGAIN_LATER, nack.message());
        } else {
            send(ServerFrames.nack("", List.of(nack)));
        }
    }

    /** Returns the reason for disconnecting a slow client. */
    static String tooSlow(int maxQueued) {
        return "Too slow: more than " + maxQueued + " bytes were waiting to be sent";
    }

    final boolean isReadOnly() {
        return readOnly;
    }
}
