package dev.thalweg.server.internal.http.socket;

import io.netty.buffer.ByteBuf;
import io.netty.util.concurrent.FastThreadLocal;
import java.util.Arrays;
import java.util.zip.CRC32;
import java.util.zip.Deflater;
import org.jspecify.annotations.Nullable;

/**
 * The last bytes of the compressed messages that a client has received, to which the next message can refer. Immutable.
 *
 * <p>Netty's encoder would keep 256 KiB for each socket and compress a broadcast once for each. Here a socket keeps only
 * its window, and each thread has one deflater that takes a window as its dictionary. After a few broadcasts, the clients
 * of a document have equal windows, so that they can share the compressed frames.
 */
final class DeflateWindow {
    /** The window of a new connection. */
    static final DeflateWindow EMPTY = new DeflateWindow(new byte[0]);

    /* About ten keystrokes. Each compression reads all of it. */
    private static final int SIZE = 4096;
    /* A flush ends with these bytes, which RFC 7692 leaves out. */
    private static final int FLUSH_BYTES = 4;

    private static final FastThreadLocal<Deflater> THOROUGH = deflater(Deflater.DEFAULT_COMPRESSION);
    private static final FastThreadLocal<Deflater> FAST = deflater(Deflater.BEST_SPEED);

    private final byte[] bytes;
    private final int hash;

    private DeflateWindow(byte[] bytes) {
        this.bytes = bytes;
        CRC32 checksum = new CRC32();
        checksum.update(bytes);
        hash = (int) checksum.getValue();
    }

    private static FastThreadLocal<Deflater> deflater(int level) {
        return new FastThreadLocal<>() {
            @Override
            protected Deflater initialValue() {
                return new Deflater(level, true);
            }

            @Override
            protected void onRemoval(Deflater deflater) {
                deflater.end();
            }
        };
    }

    /** Returns the window to compress a message with. A long one gains little from any, and is compressed once for all. */
    DeflateWindow usedFor(byte[] message) {
        return message.length >= SIZE ? EMPTY : this;
    }

    /** Returns the window of a client that has received another compressed message. */
    DeflateWindow after(byte[] message) {
        int added = Math.min(message.length, SIZE);
        int kept = Math.min(bytes.length, SIZE - added);
        byte[] next = new byte[kept + added];
        System.arraycopy(bytes, bytes.length - kept, next, 0, kept);
        System.arraycopy(message, message.length - added, next, kept, added);
        return new DeflateWindow(next);
    }

    /** Appends the payload of a compressed message to a buffer. */
    void compress(byte[] message, ByteBuf payload) {
        // This runs on an event loop.
        Deflater deflater = (message.length >= SIZE ? FAST : THOROUGH).get();
        deflater.reset();
        if (bytes.length > 0) {
            deflater.setDictionary(bytes);
        }
        deflater.setInput(message);
        byte[] part = new byte[Math.min(message.length + 64, 4 * SIZE)];
        for (int length = part.length; length == part.length;) {
            length = deflater.deflate(part, 0, part.length, Deflater.SYNC_FLUSH);
            payload.writeBytes(part, 0, length);
        }
        payload.writerIndex(payload.writerIndex() - FLUSH_BYTES);
        // The deflater must not keep a large message alive.
        deflater.setInput(EMPTY.bytes);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof DeflateWindow window && hash == window.hash && Arrays.equals(bytes, window.bytes);
    }

    @Override
    public int hashCode() {
        return hash;
    }
}
