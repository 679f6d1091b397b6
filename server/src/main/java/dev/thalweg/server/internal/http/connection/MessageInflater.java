package dev.thalweg.server.internal.http.connection;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.codec.http.websocketx.BinaryWebSocketFrame;
import io.netty.handler.codec.http.websocketx.ContinuationWebSocketFrame;
import io.netty.handler.codec.http.websocketx.CorruptedWebSocketFrameException;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketCloseStatus;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import io.netty.handler.codec.http.websocketx.extensions.WebSocketExtension;
import io.netty.handler.codec.http.websocketx.extensions.WebSocketExtensionDecoder;
import java.util.Arrays;
import java.util.List;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;
import org.jspecify.annotations.Nullable;

/**
 * Inflates the frames of one WebSocket (RFC 7692). Netty's decoder reads nothing after a final block, with which
 * section 7.2.3.4 lets a client end each message.
 */
final class MessageInflater extends WebSocketExtensionDecoder {
    /* Senders remove these bytes from the end of each message. */
    private static final byte[] TAIL = {0, 0, -1, -1};
    private static final int WINDOW = 32 * 1024;

    private final int maxFrame;
    private @Nullable Inflater inflater;
    /*
     * The last inflated bytes, which the blocks after a final one can refer to. The inflater does not hand out its own
     * copy. Browsers send no final blocks, so these bytes are kept only from the frame with the first one on.
     */
    private byte @Nullable [] window;
    private boolean insideMessage;

    /** @param maxFrame maximum bytes of an inflated frame */
    MessageInflater(int maxFrame) {
        this.maxFrame = maxFrame;
    }

    static Refused tooLarge(int maxFrame) {
        return new Refused(WebSocketCloseStatus.MESSAGE_TOO_BIG,
                "The inflated data is larger than the limit of " + maxFrame + " bytes");
    }

    /** A frame that is not accepted, after which the socket is closed. */
    static final class Refused extends DecoderException {
        private final WebSocketCloseStatus status;

        Refused(WebSocketCloseStatus status, String reason) {
            super(reason);
            this.status = status;
        }

        /** Returns the exception from which Vert.x takes the status of its closing frame. */
        CorruptedWebSocketFrameException closing() {
            return new CorruptedWebSocketFrameException(status, getMessage());
        }
    }

    @Override
    public boolean acceptInboundMessage(Object message) {
        return message instanceof ContinuationWebSocketFrame ? insideMessage
                : (message instanceof TextWebSocketFrame || message instanceof BinaryWebSocketFrame)
                        && (((WebSocketFrame) message).rsv() & WebSocketExtension.RSV1) != 0;
    }

    @Override
    protected void decode(ChannelHandlerContext context, WebSocketFrame frame, List<Object> out) {
        boolean last = frame.isFinalFragment();
        boolean empty = !insideMessage && last && !frame.content().isReadable();
        insideMessage = !last;
        ByteBuf inflated = Unpooled.buffer(Math.min(maxFrame, 256));
        if (!empty) {
            try {
                // A message can end directly after its final block, without the empty block that the tail completes.
                if (!inflate(ByteBufUtil.getBytes(frame.content()), inflated) && last) {
                    var _ = inflate(TAIL, inflated);
                }
            } catch (DataFormatException e) {
                throw new Refused(WebSocketCloseStatus.INVALID_PAYLOAD_DATA, "A compressed frame is invalid");
            }
        }
        if (window != null) {
            window = windowAfter(inflated);
        }
        int rsv = frame instanceof ContinuationWebSocketFrame ? frame.rsv() : frame.rsv() ^ WebSocketExtension.RSV1;
        out.add(frame instanceof TextWebSocketFrame ? new TextWebSocketFrame(last, rsv, inflated)
                : frame instanceof BinaryWebSocketFrame ? new BinaryWebSocketFrame(last, rsv, inflated)
                        : new ContinuationWebSocketFrame(last, rsv, inflated));
    }

    /* Returns whether the input ends with a final block. */
    private boolean inflate(byte[] input, ByteBuf inflated) throws DataFormatException {
        if (inflater == null) {
            inflater = new Inflater(true);
        }
        inflater.setInput(input);
        boolean restarted = false;
        while (true) {
            inflated.ensureWritable(1);
            int room = inflated.writableBytes();
            int count = inflater.inflate(inflated.array(), inflated.arrayOffset() + inflated.writerIndex(), room);
            inflated.writerIndex(inflated.writerIndex() + count);
            if (inflated.writerIndex() > maxFrame) {
                throw tooLarge(maxFrame);
            }
            if (inflater.finished()) {
                // Each one costs a copy of the window, so a frame full of them would keep the event loop busy.
                if (restarted) {
                    throw new DataFormatException("several final blocks in one frame");
                }
                restarted = true;
                int remaining = inflater.getRemaining();
                window = window == null ? new byte[0] : window;
                inflater.reset();
                inflater.setDictionary(windowAfter(inflated));
                if (remaining == 0) {
                    return true;
                }
                inflater.setInput(input, input.length - remaining, remaining);
            } else if (count < room) {
                return false;
            }
        }
    }

    private byte[] windowAfter(ByteBuf inflated) {
        byte[] before = window == null ? new byte[0] : window;
        int added = Math.min(WINDOW, inflated.writerIndex());
        int kept = Math.min(WINDOW - added, before.length);
        byte[] after = Arrays.copyOfRange(before, before.length - kept, before.length + added);
        inflated.getBytes(inflated.writerIndex() - added, after, kept, added);
        return after;
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        if (inflater != null) {
            inflater.end();
        }
    }
}
