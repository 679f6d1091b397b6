package dev.thalweg.server.storage.internal.sqlite;

import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.StoreWrite;
import dev.thalweg.server.storage.StoreWrite.Append;
import dev.thalweg.server.storage.internal.PrivateFolder;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/** A file with appended messages that the database has not committed yet. Not thread-safe. */
/*
 * A commit of SQLite writes whole pages and takes about 15 system calls, a record of this file takes one. The file has
 * its full size from the beginning and each write is synchronous, so that the file system writes the data and no
 * metadata.
 *
 * A record is the length of its content, a CRC-32C, the number of its run, and the content: tenant, document, and for
 * each message its sequence number, whether it shapes the quorum, and its JSON. The run is a random number that changes
 * whenever the file starts again from the beginning. Old records after the last one therefore do not belong to it.
 *
 * This is not a FileChannel, which is closed when a thread that uses it is interrupted.
 *
 * While few people edit, a commit for each operation would be most of the service's work. The messages are inserted
 * into the database together: every second, when the file is half full, before messages are read, and before any other
 * change. While the file is in use, the database has the schema version 4 instead of 3, or 2 instead of 1 before
 * compression. Reconsider this if SQLite can append to its own log without writing whole pages.
 */
final class AppendLog implements AutoCloseable {
    /** The name of the file in the folder of a store. */
    static final String NAME = "appends.log";

    private static final int CAPACITY = 1024 * 1024;
    private static final int HEADER = 16;
    private static final int PAGE = 4096;
    /*
     * Bytes per document. A commit of the database writes at least one page for each document, and larger appends with
     * less effort than both files together.
     */
    private static final int PER_DOCUMENT = 4 * 1024;
    /* Bytes of a record. */
    private static final int LARGEST = 128 * 1024;
    /* Of a character in UTF-8. */
    private static final int MOST_BYTES = 3;

    private final Path path;
    private final RandomAccessFile file;
    private final ByteBuffer buffer = ByteBuffer.allocate(HEADER + LARGEST);
    private int position;
    private long run;
    /* Whether the file may contain records, also those of an earlier run. */
    private boolean written = true;
    /* The bytes from here on are zero. */
    private int used = CAPACITY;

    private AppendLog(Path path, RandomAccessFile file) {
        this.path = path;
        this.file = file;
    }

    /** Opens or creates the file. If it is not empty, it must be {@linkplain #restart restarted} before something is added. */
    static AppendLog open(Path path) throws IOException {
        PrivateFolder.prepareFile(path);
        // Linux caches a large write as one unit, which each synchronous write would then have to scan.
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
            file.seek(file.length());
            for (long missing = CAPACITY - file.length(); missing > 0; missing -= PAGE) {
                file.write(new byte[(int) Math.min(missing, PAGE)]);
            }
            file.getFD().sync();
        }
        return new AppendLog(path, new RandomAccessFile(path.toFile(), "rwd"));
    }

    /** Returns whether a group consists of few messages per document and nothing else, and there is space for it. */
    boolean fits(List<StoreWrite> group) {
        int bytes = 0;
        long limit = Math.min(LARGEST, (long) PER_DOCUMENT * group.size());
        for (StoreWrite write : group) {
            if (!(write instanceof Append append) || append.checkpoint() != null || append.ref() != null) {
                return false;
            }
            bytes += size(append);
            if (bytes > limit) {
                return false;
            }
        }
        return position + HEADER + bytes <= CAPACITY;
    }

    /* An upper bound. */
    private static int size(Append append) {
        long bytes = 3 * Integer.BYTES
                + MOST_BYTES * ((long) append.document().tenantId().length() + append.document().documentId().length());
        for (LoggedMessage message : append.messages()) {
            bytes += 2 * Integer.BYTES + 1 + MOST_BYTES * (long) message.json().length();
        }
        return (int) Math.min(bytes, Integer.MAX_VALUE / 2);
    }

    /** Returns whether so much is in the file that the database should commit it. */
    boolean filling() {
        return position > CAPACITY / 2;
    }

    /** Adds a group that {@linkplain #fits fits}. It is on the disk when this method returns. */
    void add(List<StoreWrite> group) throws IOException {
        buffer.clear().position(HEADER);
        for (StoreWrite write : group) {
            Append append = (Append) write;
            put(append.document().tenantId());
            put(append.document().documentId());
            buffer.putInt(append.messages().size());
            for (LoggedMessage message : append.messages()) {
                buffer.putInt(message.sequenceNumber());
                buffer.put((byte) (message.shapesQuorum() ? 1 : 0));
                put(message.json());
            }
        }
        int length = buffer.position() - HEADER;
        if (position == 0) {
            run = ThreadLocalRandom.current().nextLong();
        }
        buffer.putInt(0, length).putInt(4, checksum(run, buffer.slice(HEADER, length))).putLong(8, run);
        written = true;
        used = Math.max(used, position + HEADER + length);
        file.write(buffer.array(), 0, HEADER + length);
        position += HEADER + length;
    }

    private void put(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        buffer.putInt(bytes.length).put(bytes);
    }

    /** Returns what the file contains. It must be {@linkplain #restart restarted} before something is added. */
    List<Append> read() throws IOException {
        byte[] all = new byte[CAPACITY];
        file.seek(0);
        file.readFully(all);
        return contents(all).appends();
    }

    /**
     * The records of a file.
     *
     * @param run see {@link #run}
     * @param afterDamage intact records of the same run that follow a damaged one
     */
    record Contents(long run, List<Append> appends, List<Append> afterDamage) {}

    /** Reads a file without changing it. Returns null if it is missing or truncated. */
    static @Nullable Contents read(Path path) throws IOException {
        try {
            byte[] all = Files.readAllBytes(path);
            return all.length < CAPACITY ? null : contents(all);
        } catch (NoSuchFileException e) {
            return null;
        }
    }

    private static Contents contents(byte[] all) {
        ByteBuffer bytes = ByteBuffer.wrap(all);
        Contents contents = new Contents(bytes.getLong(8), new ArrayList<>(), new ArrayList<>());
        List<Append> found = contents.appends();
        int at = 0;
        while (contents.run() != 0 && at + HEADER <= all.length) {
            int length = bytes.getInt(at);
            if (bytes.getLong(at + 8) == contents.run() && length > 0 && length <= all.length - at - HEADER
                    && checksum(contents.run(), bytes.slice(at + HEADER, length)) == bytes.getInt(at + 4)) {
                ByteBuffer content = bytes.slice(at + HEADER, length);
                while (content.hasRemaining()) {
                    found.add(append(content));
                }
                at += HEADER + length;
            } else {
                found = contents.afterDamage();
                at++;
            }
        }
        return contents;
    }

    private static Append append(ByteBuffer content) {
        DocumentKey document = new DocumentKey(text(content), text(content));
        int count = content.getInt();
        List<LoggedMessage> messages = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            messages.add(new LoggedMessage(content.getInt(), content.get() != 0, text(content)));
        }
        return new Append(document, messages, null, null);
    }

    private static String text(ByteBuffer content) {
        byte[] bytes = new byte[content.getInt()];
        content.get(bytes);
        return new String(bytes, StandardCharsets.UTF_8);
    }

    private static int checksum(long run, ByteBuffer content) {
        CRC32C checksum = new CRC32C();
        checksum.update(ByteBuffer.allocate(Long.BYTES).putLong(run).flip());
        checksum.update(content);
        return (int) checksum.getValue();
    }

    /**
     * Starts again from the beginning, after the database has committed everything. The records remain in the file until
     * others are added. After a crash, the database recognizes their sequence numbers.
     */
    void restart() throws IOException {
        file.seek(0);
        position = 0;
    }

    /** Removes everything, after the database has committed it. */
    void clear() throws IOException {
        restart();
        if (written) {
            file.write(new byte[HEADER]);
            restart();
            written = false;
        }
    }

    /** Overwrites the records that remain in a file which was {@linkplain #clear cleared}. */
    void overwrite() throws IOException {
        file.write(new byte[used]);
        restart();
        used = 0;
    }

    /**
     * Returns a number that changes when a service commits what its file contains, or 0 if the file is empty or missing.
     */
    static long run(Path path) throws IOException {
        if (!Files.exists(path)) {
            return 0;
        }
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "r")) {
            file.seek(8);
            return file.length() < HEADER ? 0 : file.readLong();
        }
    }

    /** Closes and deletes the file, which must be empty. */
    void delete() throws IOException {
        file.close();
        Files.deleteIfExists(path);
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
