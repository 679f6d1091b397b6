package dev.thalweg.jvm.journal;

import dev.thalweg.jvm.journal.Frame.Kind;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/** Overwrites the entries of deleted streams where they are, in a time that does not depend on the other streams. */
/*
 * An erased entry keeps its size, and becomes the deletion of a stream that cannot exist, so the file stays valid. The
 * entry that deletes a stream has its name, and is erased last. Another one with the alias of the name stays, because a
 * backup that is copying the file may have read some of the entries already.
 */
final class Erasure {
    /* No name of a stream contains it. */
    private static final String NUL = "\0";

    private final List<StreamIndex> streams = new ArrayList<>();
    private final List<Long> deletions = new ArrayList<>();

    /** Returns the name under which the deletion of a stream stays in the file. */
    static String alias(String name) {
        try {
            return NUL + HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(name.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }

    /** Returns whether an entry has the name of a stream, and neither an alias nor an erased name. */
    static boolean isNamed(Frame frame) {
        return !frame.stream().startsWith(NUL);
    }

    /** Adds a stream whose entries are all obsolete. */
    void add(StreamIndex stream) {
        streams.add(stream);
    }

    /** Adds the entry that deletes a stream. */
    void addDeletion(long place) {
        deletions.add(place);
    }

    boolean isEmpty() {
        return streams.isEmpty() && deletions.isEmpty();
    }

    void clear() {
        streams.clear();
        deletions.clear();
    }

    /**
     * Overwrites what was added. The deletions must be durable.
     *
     * @return false if an entry remains, because its header is damaged
     */
    boolean run(FileChannel file) throws IOException {
        boolean complete = true;
        for (StreamIndex stream : streams) {
            for (long place : stream.obsolete()) {
                complete &= overwrite(file, place);
            }
        }
        file.force(false);
        for (long place : deletions) {
            complete &= overwrite(file, place);
        }
        file.force(false);
        return complete;
    }

    private static boolean overwrite(FileChannel file, long place) throws IOException {
        byte[] head = FileScanner.read(file, place, (int) Math.min(Frame.MAX_HEAD, file.size() - place)).array();
        Frame frame = Frame.read(ByteBuffer.wrap(head).order(ByteOrder.LITTLE_ENDIAN), 0);
        if (frame != null && isNamed(frame)) {
            String name = NUL.repeat(frame.stream().getBytes(StandardCharsets.UTF_8).length);
            Appender entry = new Appender(file, place);
            entry.append(new Frame(Kind.DELETE, name, 0, frame.following(), frame.length())
                    .with(new byte[frame.length()]));
            var _ = entry.finish();
        }
        return frame != null;
    }
}
