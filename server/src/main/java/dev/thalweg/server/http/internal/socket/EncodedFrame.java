package dev.thalweg.server.http.internal.socket;

import dev.thalweg.server.http.internal.connection.NettyLoop;
import dev.thalweg.server.session.Frame;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.util.concurrent.FastThreadLocal;
import org.jspecify.annotations.Nullable;

/**
 * The last frame that an event loop has sent, with its WebSocket header, in one buffer for all sockets of the loop. It is
 * released at the end of the task that sends it, and by each socket when it has been sent.
 */
final class EncodedFrame {
    /* Final frames; the frames of servers are not masked. */
    private static final int TEXT = 0x81;
    private static final int BINARY = 0x82;
    private static final int MAX_HEADER = 10;

    private static final FastThreadLocal<EncodedFrame> LAST = new FastThreadLocal<>() {
        @Override
        protected EncodedFrame initialValue() {
            return new EncodedFrame();
        }
    };

    private @Nullable Frame frame;
    private @Nullable ByteBuf buffer;

    private EncodedFrame() {}

    /**
     * Encodes a frame, unless it was the last one.
     *
     * @param loop the calling event loop
     * @return a reference of its own for the caller, who releases it by writing it
     */
    static ByteBuf of(Frame frame, ByteBufAllocator allocator, NettyLoop loop) {
        EncodedFrame last = LAST.get();
        ByteBuf encoded = last.buffer;
        if (encoded == null || last.frame != frame) {
            if (encoded == null) {
                loop.execute(last::release);
            } else {
                last.release();
            }
            encoded = encode(frame, allocator);
            last.frame = frame;
            last.buffer = encoded;
        }
        return encoded.retainedDuplicate();
    }

    private static ByteBuf encode(Frame frame, ByteBufAllocator allocator) {
        byte[] bytes = frame.bytes();
        ByteBuf buffer = allocator.directBuffer(MAX_HEADER + bytes.length).writeByte(frame.isBinary() ? BINARY : TEXT);
        if (bytes.length < 126) {
            buffer.writeByte(bytes.length);
        } else if (bytes.length <= 0xffff) {
            buffer.writeByte(126).writeShort(bytes.length);
        } else {
            buffer.writeByte(127).writeLong(bytes.length);
        }
        return buffer.writeBytes(bytes);
    }

    private void release() {
        if (buffer != null) {
            buffer.release();
            buffer = null;
            frame = null;
        }
    }
}
