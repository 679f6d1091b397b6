package dev.thalweg.jvm.journal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;

/** Appends to a file and combines small writes. */
final class Appender {
    private static final int ROOM = 1 << 18;
    /* Most groups of writes are a few keystrokes. */
    private static final int FIRST_ROOM = 512;

    private final FileChannel channel;
    private ByteBuffer gathered = ByteBuffer.allocate(FIRST_ROOM);
    private long written;
    private boolean any;

    Appender(FileChannel channel, long end) {
        this.channel = channel;
        written = end;
    }

    /** Returns the offset of the next write. */
    long place() {
        return written + gathered.position();
    }

    /**
     * Appends bytes.
     *
     * @return their offset in the file
     */
    long append(ByteBuffer piece) throws IOException {
        any = true;
        long place = place();
        if (piece.remaining() > gathered.remaining() && gathered.capacity() < ROOM) {
            long needed = (long) gathered.position() + piece.remaining();
            gathered = ByteBuffer.allocate((int) Math.min(ROOM, 2 * needed)).put(gathered.flip());
        }
        if (piece.remaining() > gathered.remaining()) {
            flush();
        }
        if (piece.remaining() > gathered.remaining()) {
            write(piece);
        } else {
            gathered.put(piece);
        }
        return place;
    }

    /**
     * Passes all buffered bytes to the operating system.
     *
     * @return whether anything was written since the last call
     */
    boolean finish() throws IOException {
        flush();
        return any;
    }

    private void flush() throws IOException {
        write(gathered.flip());
        gathered.clear();
    }

    private void write(ByteBuffer bytes) throws IOException {
        while (bytes.hasRemaining()) {
            written += channel.write(bytes, written);
        }
    }
}
