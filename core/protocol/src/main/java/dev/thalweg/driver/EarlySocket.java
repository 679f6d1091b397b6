package dev.thalweg.driver;

import dev.thalweg.platform.TextSocket;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A socket that is opened while a document loads, for its first connection. It sends nothing, and keeps what it
 * receives until a connection takes it over.
 */
final class EarlySocket implements TextSocket.Listener {
    private final List<String> received = new ArrayList<>();
    private final TextSocket socket;
    private TextSocket.@Nullable Listener owner;
    private boolean closed;

    EarlySocket(TextSocket.Factory sockets, String url) {
        socket = sockets.open(url, this);
    }

    /** Returns the socket, or null if it has been closed. */
    @Nullable
    TextSocket socket() {
        return closed ? null : socket;
    }

    /** Passes the frames so far and all later events to a listener. */
    void handOver(TextSocket.Listener listener) {
        owner = listener;
        received.forEach(listener::received);
        received.clear();
    }

    void close() {
        if (!closed) {
            closed = true;
            socket.close();
        }
    }

    @Override
    public void opened() {
        if (owner != null) {
            owner.opened();
        }
    }

    @Override
    public void received(String text) {
        if (owner == null) {
            received.add(text);
        } else {
            owner.received(text);
        }
    }

    @Override
    public void progressed() {
        if (owner != null) {
            owner.progressed();
        }
    }

    @Override
    public void closed(int code, String reason) {
        closed = true;
        if (owner != null) {
            owner.closed(code, reason);
        }
    }
}
