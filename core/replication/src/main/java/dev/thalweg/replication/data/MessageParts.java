package dev.thalweg.replication.data;

import dev.thalweg.bytes.internal.Hex;
import dev.thalweg.bytes.internal.Sha256;
import dev.thalweg.json.ProtocolException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Splits messages that exceed the maximum size and reassembles them. */
final class MessageParts {
    /*
     * A part starts with a byte that no message starts with. Then follow the digest of the whole message (16 bytes),
     * the index of the part and the number of parts (4 bytes each, big-endian), and the part's bytes.
     *
     * Since the digest identifies the message, a retransmission fills the gaps of earlier attempts: with one part in
     * five lost, a message of a hundred parts still arrives after a few attempts. Incomplete messages are dropped when
     * newer messages of the same node need their space.
     */
    private static final int MARK = 0xFF;
    private static final int HEAD = 1 + Entry.DIGEST_BYTES + 8;
    private static final int MAX_PARTS = 1 << 20;
    private static final int UNFINISHED = 4;

    private final int limit;
    private final Map<String, Map<String, Assembly>> byNode = new LinkedHashMap<>();

    private static final class Assembly {
        final byte[][] parts;
        int missing;
        int bytes;

        Assembly(int count) {
            parts = new byte[count][];
            missing = count;
        }
    }

    /**
     * Creates a reassembler.
     *
     * @param limit the maximum size of a whole message in bytes
     */
    MessageParts(int limit) {
        this.limit = limit;
    }

    /** Splits a message into parts of at most {@code size} bytes. */
    static List<byte[]> cut(byte[] message, int size) {
        if (message.length <= size) {
            return List.of(message);
        }
        byte[] digest = Sha256.digest(message);
        int share = size - HEAD;
        int count = (message.length + share - 1) / share;
        List<byte[]> parts = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            int from = i * share;
            int length = Math.min(share, message.length - from);
            byte[] part = new byte[HEAD + length];
            part[0] = (byte) MARK;
            System.arraycopy(digest, 0, part, 1, Entry.DIGEST_BYTES);
            write(part, HEAD - 8, i);
            write(part, HEAD - 4, count);
            System.arraycopy(message, from, part, HEAD, length);
            parts.add(part);
        }
        return Collections.unmodifiableList(parts);
    }

    /**
     * Returns the whole message if this was its last missing part, otherwise null.
     *
     * @throws ProtocolException if the part is not valid or the message is too large
     */
    byte @Nullable [] add(String node, byte[] message) throws ProtocolException {
        if (message.length == 0 || (message[0] & 0xFF) != MARK) {
            return message;
        }
        if (message.length <= HEAD) {
            throw new ProtocolException(
                    "a message part must have more than " + HEAD + " bytes, this one has " + message.length);
        }
        int place = read(message, HEAD - 8);
        int count = read(message, HEAD - 4);
        if (count < 2 || count > MAX_PARTS || place < 0 || place >= count) {
            throw new ProtocolException("message part " + place + " of " + count + " is not valid");
        }
        String digest = Hex.encode(Arrays.copyOfRange(message, 1, 1 + Entry.DIGEST_BYTES));
        Assembly assembly = assembly(node, digest, count);
        if (assembly.parts[place] == null) {
            assembly.parts[place] = Arrays.copyOfRange(message, HEAD, message.length);
            assembly.bytes += message.length - HEAD;
            assembly.missing--;
        }
        if (assembly.bytes > limit) {
            forget(node, digest);
            throw new ProtocolException(
                    "a message may have at most " + limit + " bytes, this one has " + assembly.bytes);
        }
        return assembly.missing > 0 ? null : whole(node, digest, assembly);
    }

    /** Drops the incomplete messages of a node. */
    void forget(String node) {
        byNode.remove(node);
    }

    private Assembly assembly(String node, String digest, int count) {
        Map<String, Assembly> unfinished = byNode.get(node);
        if (unfinished == null) {
            unfinished = new LinkedHashMap<>();
            byNode.put(node, unfinished);
        }
        /* Reinserted, so that the message without progress for the longest time is the first. */
        Assembly known = unfinished.remove(digest);
        Assembly assembly = known == null || known.parts.length != count ? new Assembly(count) : known;
        unfinished.put(digest, assembly);
        if (unfinished.size() > UNFINISHED) {
            String oldest = unfinished.keySet().iterator().next();
            unfinished.remove(oldest);
        }
        return assembly;
    }

    private byte[] whole(String node, String digest, Assembly assembly) throws ProtocolException {
        forget(node, digest);
        byte[] whole = new byte[assembly.bytes];
        int at = 0;
        for (byte[] part : assembly.parts) {
            System.arraycopy(part, 0, whole, at, part.length);
            at += part.length;
        }
        if (!Hex.encode(Arrays.copyOf(Sha256.digest(whole), Entry.DIGEST_BYTES)).equals(digest)) {
            throw new ProtocolException("the parts of a message do not match its digest");
        }
        return whole;
    }

    private void forget(String node, String digest) {
        Map<String, Assembly> unfinished = byNode.get(node);
        if (unfinished != null) {
            unfinished.remove(digest);
        }
    }

    private static void write(byte[] bytes, int at, int number) {
        for (int i = 0; i < 4; i++) {
            bytes[at + i] = (byte) (number >>> 24 - 8 * i);
        }
    }

    private static int read(byte[] bytes, int at) {
        int number = 0;
        for (int i = 0; i < 4; i++) {
            number = number << 8 | bytes[at + i] & 0xFF;
        }
        return number;
    }
}
