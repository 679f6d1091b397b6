package dev.thalweg.server.internal.http.socket;

import dev.thalweg.server.internal.http.connection.NettyLoop;
import dev.thalweg.server.internal.session.Frame;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.util.concurrent.FastThreadLocal;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The last frame that an event loop has sent, with its WebSocket header: in one buffer for all sockets of the loop without
 * compression, and in one for all with the same {@link DeflateWindow}. The buffers are released at the end of the task
 * that sends the frame, and by each socket when it has been sent.
 */
final class EncodedFrame {
    /* Final frames; the frames of servers are not masked. */
    private static final int TEXT = 0x81;
    private static final int BINARY = 0x82;
    private static final int COMPRESSED = 0x40;
    private static final int MAX_HEADER = 10;
    /* Pings and the keystrokes of local-first texts are shorter, and would not shrink. */
    private static final int MIN_COMPRESSED = 64;

    private static final FastThreadLocal<EncodedFrame> LAST = new FastThreadLocal<>() {
        @Override
        protected EncodedFrame initialValue() {
            return new EncodedFrame();
        }
    };

    /**
     * A frame for some of the sockets.
     *
     * @param buffer each socket writes a retained duplicate of it
     * @param window that of their clients afterwards; null if the frame is not compressed
     */
    record Encoding(ByteBuf buffer, @Nullable DeflateWindow window) {}

    private final Map<@Nullable DeflateWindow, Encoding> encodings = new HashMap<>();
    private @Nullable Frame frame;

    private EncodedFrame() {}

    /**
     * Encodes a frame, unless it was the last one and has been encoded for an equal window.
     *
     * @param window that of the client, or null if it does not accept compression
     * @param loop the calling event loop
     */
    static Encoding of(Frame frame, @Nullable DeflateWindow window, ByteBufAllocator allocator, NettyLoop loop) {
        EncodedFrame last = LAST.get();
        if (last.frame != frame) {
            if (last.frame == null) {
                loop.execute(last::release);
            }
            last.release();
            last.frame = frame;
        }
        byte[] bytes = frame.bytes();
        DeflateWindow used = window == null || bytes.length < MIN_COMPRESSED ? null : window.usedFor(bytes);
        Encoding encoding = last.encodings.get(used);
        if (encoding == null) {
            encoding = new Encoding(encode(frame, used, allocator), used == null ? null : used.after(bytes));
            last.encodings.put(used, encoding);
        }
        return encoding;
    }

    private static ByteBuf encode(Frame frame, @Nullable DeflateWindow window, ByteBufAllocator allocator) {
        byte[] bytes = frame.bytes();
        // The header precedes the payload, and its size depends on that of the payload.
        ByteBuf buffer = allocator.directBuffer(MAX_HEADER + (window == null ? bytes.length : bytes.length / 2))
                .writerIndex(MAX_HEADER);
        if (window == null) {
            buffer.writeBytes(bytes);
        } else {
            window.compress(bytes, buffer);
        }
        int length = buffer.writerIndex() - MAX_HEADER;
        int start = MAX_HEADER - (length < 126 ? 2 : length <= 0xffff ? 4 : 10);
        buffer.readerIndex(start).setByte(start,
                (frame.isBinary() ? BINARY : TEXT) | (window == null ? 0 : COMPRESSED));
        if (length < 126) {
            return buffer.setByte(start + 1, length);
        }
        return length <= 0xffff ? buffer.setByte(start + 1, 126).setShort(start + 2, length)
                : buffer.setByte(start + 1, 127).setLong(start + 2, length);
    }

    private void release() {
        encodings.values().forEach(encoding -> encoding.buffer().release());
        encodings.clear();
        frame = null;
    }
}
