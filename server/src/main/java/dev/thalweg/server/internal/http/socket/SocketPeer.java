package dev.thalweg.server.internal.http.socket;

import dev.thalweg.platform.Subscription;
import dev.thalweg.protocol.Nack;
import dev.thalweg.server.internal.FatalErrors;
import dev.thalweg.server.internal.http.connection.Connection;
import dev.thalweg.server.internal.http.connection.NettyLoop;
import dev.thalweg.server.internal.http.connection.SocketCompression;
import dev.thalweg.server.internal.session.Frame;
import dev.thalweg.server.internal.session.Loop;
import dev.thalweg.wire.internal.ServerFrames;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.handler.codec.http.websocketx.CorruptedWebSocketFrameException;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketFrameEncoder;
import io.vertx.core.Future;
import io.vertx.core.http.ServerWebSocket;
import io.vertx.core.internal.http.WebSocketInternal;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Sends frames to one WebSocket, and closes it when the client is too slow. Used on its loop only. */
/*
 * Vert.x encodes a text separately for each socket. Frames are therefore written to the Netty channel below it, already
 * encoded, so that many sockets share one buffer. All text frames take this path, which preserves their order; only the
 * closing frame is sent by Vert.x, after everything written before. A client is slow when its channel is above the
 * high-water mark. Its document then stops reading from the others, and the client gets some time to catch up. All
 * receivers of a broadcast share its buffer, so a slow client needs little memory.
 *
 * Writing to the channel needs Vert.x's internal interface WebSocketInternal. Reconsider this when Vert.x can write one
 * encoded text frame to many WebSockets. `max-queued` is checked before a frame is written, so a client that keeps up
 * receives frames of any size. If a slow client does not read its nack within five seconds, the channel is closed with
 * ChannelHandlerContext.close(), because Vert.x treats Channel.close() as a request for a closing handshake, and waits.
 */
public final class SocketPeer extends ClientPeer {
    private static final short TOO_LONG = 1009;
    /*
     * The hard limit in multiples of the bytes at which a client is slow. The others are paused then, but what they
     * have sent still arrives.
     */
    private static final int MOST_QUEUED = 8;
    /* The time that a client which does not read has to read the reason. */
    private static final int GRACE_MILLIS = 5000;

    private final ServerWebSocket socket;
    private final ChannelHandlerContext channelContext;
    private final Channel channel;
    private final ChannelHandlerContext encoder;
    private final NettyLoop loop;
    private final int maxQueued;
    private final Runnable givenUp;
    private final Activity activity = new Activity();
    private final int slowMillis;
    private Consumer<Boolean> congestion = begun -> {
    };
    private @Nullable Subscription patience;
    /* Cancelled with the connection: each refers to it, and would keep its memory for up to a minute. */
    private final Set<Subscription> timers = new HashSet<>();
    /* Null without compression. */
    private @Nullable DeflateWindow window;
    private boolean stopped;
    private boolean closing;

    /**
     * Creates a peer for an open socket.
     *
     * @param maxQueued bytes that wait to be sent before the client counts as slow
     * @param slowMillis time that it may be slow
     * @param givenUp called in a task of its own when this side closes the socket, so that nothing waits for the client
     */
    public SocketPeer(ServerWebSocket socket, int maxQueued, int slowMillis, FatalErrors fatal, Runnable givenUp) {
        this.socket = socket;
        this.maxQueued = maxQueued;
        this.givenUp = givenUp;
        channelContext = ((WebSocketInternal) socket).channelHandlerContext();
        channel = channelContext.channel();
        encoder = channel.pipeline().context(WebSocketFrameEncoder.class);
        window = SocketCompression.isAgreed(channel) ? DeflateWindow.EMPTY : null;
        channel.config().setWriteBufferWaterMark(new WriteBufferWaterMark(maxQueued / 2, maxQueued));
        loop = new NettyLoop(channel.eventLoop(), fatal);
        this.slowMillis = slowMillis;
        channel.pipeline().addFirst(activity);
        channel.closeFuture().addListener(closed -> {
            timers.forEach(Subscription::cancel);
            timers.clear();
        });
        // In a task of its own, because the channel reports this during a write.
        activity.onWritabilityChange(() -> loop.execute(this::writabilityChanged));
    }

    /**
     * Starts to receive frames of a socket. Invalid and oversized ones close the connection, because nothing after them
     * can be decoded.
     *
     * @param peer the connection, possibly in another form
     * @param end called when the client has disconnected
     */
    public static void receive(ServerWebSocket socket, ClientPeer peer, FatalErrors fatal, Consumer<String> texts,
            Consumer<byte[]> binaries, Runnable end) {
        Connection connection = Connection.of(socket);
        connection.expectNothing();
        connection.onEviction(() -> peer.close(TRY_AGAIN_LATER, "Too many connections without a token"));
        socket.textMessageHandler(texts::accept);
        socket.binaryMessageHandler(bytes -> binaries.accept(bytes.getBytes()));
        socket.exceptionHandler(failure -> {
            fatal.check(failure);
            if (failure instanceof CorruptedWebSocketFrameException corrupted) {
                peer.close((short) corrupted.closeStatus().code(), String.valueOf(corrupted.getMessage()));
            } else {
                // Vert.x has no separate exception for an oversized message with several frames.
                peer.close(TOO_LONG, String.valueOf(failure.getMessage()));
            }
        });
        // The socket may have been closed during a broadcast to all sockets of its document.
        socket.closeHandler(nothing -> peer.loop().execute(end));
    }

    private void writabilityChanged() {
        boolean slow = !channel.isWritable() && !closing;
        if (slow == (patience != null)) {
            return;
        }
        if (patience == null) {
            patience = loop.after(slowMillis, this::giveUp);
        } else {
            patience.cancel();
            patience = null;
        }
        congestion.accept(slow);
    }

    @Override
    public void onCongestion(Consumer<Boolean> listener) {
        congestion = listener;
        if (patience != null) {
            listener.accept(true);
        }
    }

    @Override
    public void stopReading() {
        if (!stopped) {
            stopped = true;
            socket.pause();
        }
    }

    @Override
    public void continueReading() {
        if (stopped) {
            stopped = false;
            socket.resume();
        }
    }

    /** Returns the record of the client's activity. */
    Activity activity() {
        return activity;
    }

    /** Sends a ping of the WebSocket protocol, which every client answers automatically. */
    void ping() {
        if (!closing) {
            ChannelFuture _ = channelContext.writeAndFlush(new PingWebSocketFrame(), channelContext.voidPromise());
        }
    }

    @Override
    public Loop loop() {
        return loop;
    }

    @Override
    public void after(long millis, Runnable task) {
        if (channel.isOpen()) {
            Subscription[] timer = new Subscription[1];
            timer[0] = loop.after(millis, () -> {
                timers.remove(timer[0]);
                task.run();
            });
            timers.add(timer[0]);
        }
    }

    @Override
    public void send(Frame frame) {
        if (closing) {
            return;
        }
        if (channel.isWritable() || channel.bytesBeforeWritable() < (long) MOST_QUEUED * maxQueued) {
            write(frame);
        } else {
            giveUp();
        }
    }

    @Override
    public void whenDrained(Runnable task) {
        encoder.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(written -> {
            if (written.isSuccess() && !closing) {
                loop.execute(task);
            }
        });
    }

    private void giveUp() {
        if (closing) {
            return;
        }
        String reason = tooSlow(maxQueued);
        if (!isReadOnly()) {
            write(new Frame(ServerFrames.nack("", List.of(Nack.throttled(reason, 1, null)))));
        }
        close(TRY_AGAIN_LATER, reason);
    }

    @Override
    public double silence() {
        return activity.silence();
    }

    @Override
    public void authenticated() {
        Connection.of(socket).authenticated();
    }

    @Override
    public void close(short status, String reason) {
        if (closing) {
            return;
        }
        closing = true;
        loop.execute(givenUp);
        Future<Void> _ = socket.close(status, CloseReason.fitting(reason));
        after(GRACE_MILLIS, () -> {
            // Not the channel's own close(), which Vert.x handles as a request for another orderly close.
            ChannelFuture ignored = channelContext.close();
        });
    }

    private void write(Frame frame) {
        activity.sent(frame.bytes().length);
        EncodedFrame.Encoding encoding = EncodedFrame.of(frame, window, channel.alloc(), loop);
        if (encoding.window() != null) {
            window = encoding.window();
        }
        ChannelFuture _ = encoder.writeAndFlush(encoding.buffer().retainedDuplicate(), encoder.voidPromise());
    }
}
