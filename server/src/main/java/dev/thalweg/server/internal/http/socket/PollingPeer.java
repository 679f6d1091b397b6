package dev.thalweg.server.internal.http.socket;

import dev.thalweg.server.internal.http.rest.Exchange;
import dev.thalweg.server.internal.session.Frame;
import dev.thalweg.server.internal.session.Loop;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A connection to a client that receives packets as responses to its requests, until it upgrades to a WebSocket. Used
 * on its loop only.
 */
/*
 * Packets wait for a request, and a request waits for packets. While a client tests a WebSocket, its requests are
 * answered immediately, because it upgrades only when none is open.
 */
public final class PollingPeer extends ClientPeer {
    /** Separates the packets of one body. */
    public static final char SEPARATOR = 0x1e;

    private static final Frame CLOSE = new Frame("1");
    private static final Frame NOOP = new Frame("6");

    private final Loop loop;
    private final int maxQueued;
    private final Runnable closed;
    private final Deque<Frame> queue = new ArrayDeque<>();
    private long queued;
    private long received = System.nanoTime();
    private @Nullable Exchange waiting;
    private @Nullable SocketPeer socket;
    private Consumer<Boolean> congestion = begun -> {
    };
    private boolean flushing;
    private boolean trying;
    private boolean closing;
    private volatile boolean authenticated;

    /** @param closed called in a task of its own when this side closes the connection */
    public PollingPeer(Loop loop, int maxQueued, Runnable closed) {
        this.loop = loop;
        this.maxQueued = maxQueued;
        this.closed = closed;
    }

    @Override
    public Loop loop() {
        return loop;
    }

    @Override
    public void onCongestion(Consumer<Boolean> listener) {
        congestion = listener;
    }

    @Override
    public void stopReading() {
        SocketPeer upgraded = socket;
        if (upgraded != null) {
            upgraded.loop().run(upgraded::stopReading);
        }
    }

    @Override
    public void continueReading() {
        SocketPeer upgraded = socket;
        if (upgraded != null) {
            upgraded.loop().run(upgraded::continueReading);
        }
    }

    @Override
    public void send(Frame frame) {
        SocketPeer upgraded = socket;
        if (closing) {
            return;
        }
        if (upgraded != null) {
            upgraded.loop().run(() -> upgraded.send(frame));
            return;
        }
        // A single packet of any length is always accepted.
        if (queued > maxQueued) {
            close(TRY_AGAIN_LATER, tooSlow(maxQueued));
            return;
        }
        add(frame);
    }

    private void add(Frame frame) {
        queue.add(frame);
        queued += frame.bytes().length;
        if (waiting != null && !flushing) {
            // At the end of this turn of the loop, so that packets sent together are in one response.
            flushing = true;
            loop.execute(() -> {
                flushing = false;
                flush();
            });
        }
    }

    /**
     * Handles a request for packets.
     *
     * @return false if another one is open, which is an error
     */
    public boolean poll(Exchange exchange) {
        received = System.nanoTime();
        if (waiting != null) {
            return false;
        }
        waiting = exchange;
        flush();
        return true;
    }

    /**
     * Called when a request of the client has ended without a response.
     *
     * @return whether packets may be lost
     */
    public boolean interrupted(Exchange exchange) {
        boolean lost = waiting == exchange;
        if (lost) {
            waiting = null;
        }
        return lost;
    }

    /** Called when packets have arrived. */
    public void active() {
        received = System.nanoTime();
    }

    /** Sets whether the client is testing a WebSocket. */
    public void trying(boolean tries) {
        trying = tries;
        flush();
    }

    /** Sends packets over a WebSocket from now on. */
    public void upgrade(SocketPeer upgraded) {
        socket = upgraded;
        upgraded.loop().run(() -> upgraded.onCongestion(slow -> loop.run(() -> congestion.accept(slow))));
        for (Frame frame : queue) {
            upgraded.loop().run(() -> upgraded.send(frame));
        }
        queue.clear();
        flush();
    }

    private void flush() {
        Exchange exchange = waiting;
        if (exchange == null || queue.isEmpty() && !trying && socket == null && !closing) {
            return;
        }
        waiting = null;
        if (queue.isEmpty()) {
            queue.add(closing ? CLOSE : NOOP);
        }
        Buffer body = Buffer.buffer();
        for (Frame frame : queue) {
            if (body.length() > 0) {
                body.appendByte((byte) SEPARATOR);
            }
            body.appendBytes(frame.bytes());
        }
        queue.clear();
        queued = 0;
        exchange.respond(200, body);
    }

    @Override
    public void close(short status, String reason) {
        if (closing) {
            return;
        }
        closing = true;
        loop.execute(closed);
        SocketPeer upgraded = socket;
        if (upgraded == null) {
            add(CLOSE);
        } else {
            upgraded.loop().run(() -> upgraded.close(status, reason));
        }
    }

    @Override
    public void authenticated() {
        authenticated = true;
    }

    /** Returns whether the client has presented a valid token. It can be called on any thread. */
    public boolean isAuthenticated() {
        return authenticated;
    }

    @Override
    public double silence() {
        SocketPeer upgraded = socket;
        return upgraded == null ? (System.nanoTime() - received) / 1e6 : upgraded.silence();
    }
}
