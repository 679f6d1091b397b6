package dev.thalweg.server.internal.http.connection;

import dev.thalweg.platform.Subscription;
import dev.thalweg.server.Limit;
import dev.thalweg.server.ResourceLimits;
import dev.thalweg.server.internal.session.Loop;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.util.AttributeKey;
import io.vertx.core.http.ServerWebSocket;
import io.vertx.core.internal.http.WebSocketInternal;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * One TCP connection of a service. It closes itself when the client does not perform the next step in time: send a
 * request, continue a body, or read a response. Used on its loop only, except for {@link #evict}.
 */
public final class Connection {
    @ChannelHandler.Sharable
    private static final class Remaining extends ChannelInboundHandlerAdapter {
        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event) {
            // The module of Vert.x does not export the class.
            if (!event.getClass().getSimpleName().equals("ShutdownEvent")) {
                context.fireUserEventTriggered(event);
            }
        }
    }

    /** Bytes that a client of HTTP/2 may send without waiting for the service. Each request has a limit of its own. */
    public static final int HTTP2_WINDOW = 16 * 1024 * 1024;

    private static final ChannelHandler REMAINING = new Remaining();

    static final AttributeKey<Connection> KEY = AttributeKey.valueOf(Connection.class, "connection");

    private final Connections all;
    private final Loop loop;
    private final Channel channel;
    private final ResourceLimits limits;
    private final AtomicInteger authenticated = new AtomicInteger();
    private volatile Runnable eviction;
    private long deadline;
    private @Nullable Subscription timer;
    private long timerEnd;
    private @Nullable Runnable onTimeout;
    private long sent;

    Connection(Connections all, Loop loop, Channel channel, ResourceLimits limits) {
        this.all = all;
        this.loop = loop;
        this.channel = channel;
        this.limits = limits;
        eviction = this::close;
        expect(Limit.HEADER_TIME, eviction);
    }

    public static Connection of(ServerWebSocket socket) {
        return ((WebSocketInternal) socket).channelHandlerContext().channel().attr(KEY).get();
    }

    /** Keeps the connection open when the server stops listening: the service disconnects its clients in its own order. */
    public void remain() {
        channel.pipeline().addFirst(REMAINING);
    }

    /** Returns the loop that handles the connection. */
    public Loop loop() {
        return loop;
    }

    /**
     * Lets a client of HTTP/2 send more of a body without waiting. Until memory is reserved for it, that is 64 KiB, because
     * the service has to keep what arrives.
     */
    public void widenWindow(int streamId, long bytes) {
        Http2ConnectionHandler handler = channel.pipeline().get(Http2ConnectionHandler.class);
        Http2Stream stream = handler == null ? null : handler.connection().stream(streamId);
        if (handler != null && stream != null) {
            try {
                handler.decoder().flowController().incrementWindowSize(stream, (int) Math.min(bytes, HTTP2_WINDOW));
                channel.flush();
            } catch (Http2Exception e) {
                close();
            }
        }
    }

    /** Cancels the deadline. */
    public void expectNothing() {
        onTimeout = null;
    }

    /** Sets the deadline for the next request. */
    public void expectRequest() {
        expect(Limit.KEEP_ALIVE_TIME, this::close);
    }

    /**
     * Sets the deadline for the next bytes of a body.
     *
     * @param then called when it is exceeded
     */
    public void expectBody(Runnable then) {
        expect(Limit.BODY_IDLE_TIME, then);
    }

    /** Sets the deadline for reading the next bytes of a response. */
    public void expectReading() {
        sent = progress();
        expect(Limit.SEND_IDLE_TIME, () -> {
            if (progress() == sent) {
                close();
            } else {
                expectReading();
            }
        });
    }

    /** Gives the client time to read the rejection before the connection is closed. */
    public void expectClose() {
        expect(Limit.HEADER_TIME, this::close);
    }

    private void expect(Limit limit, Runnable then) {
        deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(limits.get(limit));
        onTimeout = then;
        arm();
    }

    /*
     * Uses one timer: a connection with many requests moves the deadline without setting a new timer, unless the deadline is
     * earlier than before.
     */
    private void arm() {
        Subscription current = timer;
        if (current != null) {
            if (timerEnd - deadline <= 0) {
                return;
            }
            current.cancel();
        }
        timerEnd = deadline;
        // Slightly after the deadline, because an early timer would have to be set again.
        timer = loop.after(TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime()) + 1, this::tick);
    }

    private void tick() {
        timer = null;
        Runnable then = onTimeout;
        if (then == null || !channel.isOpen()) {
            return;
        }
        if (deadline - System.nanoTime() > 0) {
            arm();
        } else {
            onTimeout = null;
            then.run();
        }
    }

    /* Returns a number that changes whenever the client reads something. */
    private long progress() {
        ChannelOutboundBuffer buffer = channel.unsafe().outboundBuffer();
        return buffer == null ? 0 : buffer.currentProgress() - buffer.totalPendingWriteBytes();
    }

    /** Called when the client has presented a valid token. */
    public void authenticated() {
        authenticated.incrementAndGet();
        all.authenticated(this);
    }

    /** Returns whether the client has presented a valid token for its WebSocket or for an open request. */
    boolean isAuthenticated() {
        return authenticated.get() > 0;
    }

    /** Called when a request with a valid token has been answered. With HTTP/2, there may be others. */
    public void anonymous() {
        if (authenticated.decrementAndGet() == 0) {
            all.anonymous(this);
        }
    }

    /** Sets how the connection is closed when it is evicted; by default without a message. */
    public void onEviction(Runnable closing) {
        eviction = closing;
    }

    /** Closes the connection to make room for others. It can be called on any thread. */
    void evict() {
        loop.execute(eviction);
    }

    private void close() {
        ChannelFuture _ = channel.close();
    }
}
