package dev.thalweg.server.internal.http.connection;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketCloseStatus;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import io.netty.handler.codec.http.websocketx.extensions.WebSocketExtensionData;
import io.netty.handler.codec.http.websocketx.extensions.WebSocketExtensionDecoder;
import io.netty.handler.codec.http.websocketx.extensions.WebSocketExtensionEncoder;
import io.netty.handler.codec.http.websocketx.extensions.WebSocketServerExtension;
import io.netty.handler.codec.http.websocketx.extensions.WebSocketServerExtensionHandler;
import io.netty.handler.codec.http.websocketx.extensions.compression.PerMessageDeflateServerExtensionHandshaker;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Negotiates {@code permessage-deflate} (RFC 7692) for a connection that may become a WebSocket, and limits what is
 * inflated for it. The handshaker of Vert.x would inflate a frame to any size. Used on the connection's loop only.
 */
public final class SocketCompression extends ChannelInboundHandlerAdapter {
    /** Bytes that a socket with compression needs: the state of zlib's inflater, and the last bytes that were sent. */
    static final int MEMORY = 48 * 1024;

    /* Clients that can be asked refer to their last 4 KiB only, so that their token is soon out of reach. */
    private static final int CLIENT_WINDOW_BITS = 12;
    /* Netty's encoder is never used: frames are written below it. */
    private static final int UNUSED_LEVEL = 1;

    private final Channel channel;
    private final Semaphore sockets;
    private final int maxFrame;
    private final BooleanSupplier authenticated;
    private boolean reserved;
    private boolean failed;
    private long anonymousBytes;

    /**
     * @param sockets has a permit for each further socket that may use compression
     * @param maxFrame maximum bytes of an inflated frame
     */
    SocketCompression(Channel channel, Semaphore sockets, int maxFrame, BooleanSupplier authenticated) {
        this.channel = channel;
        this.sockets = sockets;
        this.maxFrame = maxFrame;
        this.authenticated = authenticated;
    }

    /** Replaces the handshaker of Vert.x. A connection with HTTP/2 has none. */
    void install() {
        ChannelPipeline pipeline = channel.pipeline();
        ChannelHandlerContext original = pipeline.context(WebSocketServerExtensionHandler.class);
        if (original != null) {
            // Netty adds the inflater between these two.
            pipeline.addAfter(original.name(), null, this).replace(original.name(), original.name(),
                    new WebSocketServerExtensionHandler(this::negotiate));
        }
    }

    /** Returns whether the client of an open WebSocket accepts compressed frames. */
    public static boolean isAgreed(Channel channel) {
        SocketCompression compression = channel.pipeline().get(SocketCompression.class);
        return compression != null && compression.reserved;
    }

    private @Nullable WebSocketServerExtension negotiate(WebSocketExtensionData offer) {
        WebSocketServerExtension extension;
        try {
            extension = new PerMessageDeflateServerExtensionHandshaker(UNUSED_LEVEL, false, CLIENT_WINDOW_BITS, false,
                    true, maxFrame).handshakeExtension(offer);
        } catch (NumberFormatException e) {
            return null;
        }
        if (extension != null && !reserved && sockets.tryAcquire()) {
            reserved = true;
            channel.closeFuture().addListener(closed -> sockets.release());
        }
        return reserved && extension != null ? new Extension(extension, maxFrame) : null;
    }

    /** What Netty has negotiated, with another decoder. */
    private record Extension(WebSocketServerExtension negotiated, int maxFrame) implements WebSocketServerExtension {
        @Override
        public WebSocketExtensionData newReponseData() {
            return negotiated.newReponseData();
        }

        @Override
        public int rsv() {
            return negotiated.rsv();
        }

        @Override
        public WebSocketExtensionEncoder newExtensionEncoder() {
            return negotiated.newExtensionEncoder();
        }

        @Override
        public WebSocketExtensionDecoder newExtensionDecoder() {
            return new MessageInflater(maxFrame);
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (message instanceof WebSocketFrame frame) {
            if (frame.rsv() != 0) {
                fail(context, new MessageInflater.Refused(WebSocketCloseStatus.PROTOCOL_ERROR,
                        "A frame uses an extension that was not negotiated"));
            } else if (reserved && !authenticated.getAsBoolean()) {
                // Otherwise each kilobyte from anybody could make the service inflate and parse a megabyte.
                anonymousBytes += frame.content().readableBytes();
                if (anonymousBytes > maxFrame) {
                    fail(context, MessageInflater.tooLarge(maxFrame));
                }
            }
            if (failed && !(frame instanceof CloseWebSocketFrame)) {
                frame.release();
                return;
            }
        }
        context.fireChannelRead(message);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (cause instanceof MessageInflater.Refused refused) {
            fail(context, refused);
        } else if (!failed) {
            context.fireExceptionCaught(cause);
        }
    }

    private void fail(ChannelHandlerContext context, MessageInflater.Refused reason) {
        if (failed) {
            return;
        }
        failed = true;
        // What arrives until the socket has closed is dropped without being inflated.
        if (context.pipeline().get(WebSocketExtensionDecoder.class) != null) {
            context.pipeline().remove(WebSocketExtensionDecoder.class);
        }
        context.fireExceptionCaught(reason.closing());
    }
}
