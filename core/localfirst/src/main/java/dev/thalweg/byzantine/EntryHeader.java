package dev.thalweg.byzantine;

import dev.thalweg.bytes.internal.Hex;
import dev.thalweg.eventgraph.EventGraph;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The signed part of an entry. Digests are SHA-256 as 64 lower-case hexadecimal digits.
 *
 * @param document the document that the entry belongs to, 1 to {@value #MAX_NAME} characters; an entry is not valid for
 *                 any other
 * @param author the author's public key in hexadecimal digits, which is also the author's id
 * @param first the number of events that the author had made before
 * @param events the number of events in the entry, at least 1
 * @param previous the digest of the author's previous entry, or null for the first one
 * @param parents the digests of the latest entries that the author had seen, sorted; at most {@value #MAX_PARENTS}
 * @param content the digest of the content
 */
public record EntryHeader(String document, String author, int first, int events, @Nullable String previous,
        List<String> parents, String content) {
    /** The maximum length of a document's name in characters. */
    public static final int MAX_NAME = 256;
    /** The maximum number of parents of an entry. */
    public static final int MAX_PARENTS = 65_536;

    private static final String TAG = "thalweg entry 1\n";
    private static final int DIGEST = 32;

    /**
     * Copies the list and checks all values.
     *
     * @throws IllegalArgumentException if a value is invalid
     */
    public EntryHeader {
        parents = List.copyOf(parents);
        if (document.isEmpty() || document.length() > MAX_NAME) {
            throw new IllegalArgumentException("a document's name must have 1 to " + MAX_NAME + " characters, was "
                    + document.length());
        }
        requireDigest("an author", author);
        requireDigest("the content", content);
        if (first < 0 || events < 1 || first > EventGraph.MAX_EVENTS - events) {
            throw new IllegalArgumentException("invalid range of events: " + events + " from " + first);
        }
        if ((previous == null) != (first == 0)) {
            throw new IllegalArgumentException(
                    "only an author's first entry must have no previous one, this one starts "
                            + "at event " + first);
        }
        if (previous != null) {
            requireDigest("the previous entry", previous);
        }
        if (parents.size() > MAX_PARENTS) {
            throw new IllegalArgumentException("an entry must have at most " + MAX_PARENTS + " parents, was "
                    + parents.size());
        }
        String last = "";
        for (String parent : parents) {
            requireDigest("a parent", parent);
            if (parent.compareTo(last) <= 0) {
                throw new IllegalArgumentException("parents must be sorted and unique, but " + parent + " follows "
                        + last);
            }
            last = parent;
        }
    }

    private static void requireDigest(String what, String text) {
        byte[] bytes = Hex.decode(text);
        if (bytes == null || bytes.length != DIGEST) {
            throw new IllegalArgumentException(what + " must be 64 lower-case hexadecimal digits, was " + text);
        }
    }

    /** Returns the author's sequence number after the last event of the entry. */
    public int end() {
        return first + events;
    }

    /**
     * Returns the bytes to hash and sign. Each part has a fixed length or is preceded by its length, so different
     * headers have different bytes.
     */
    public byte[] bytes() {
        byte[] out = new byte[TAG.length() + 4 + 2 * document.length() + DIGEST + 8 + 1
                + (previous == null ? 0 : DIGEST) + 4 + DIGEST * parents.size() + DIGEST];
        int at = 0;
        for (int i = 0; i < TAG.length(); i++) {
            out[at++] = (byte) TAG.charAt(i);
        }
        at = number(out, at, document.length());
        for (int i = 0; i < document.length(); i++) {
            out[at++] = (byte) (document.charAt(i) >> 8);
            out[at++] = (byte) document.charAt(i);
        }
        at = digest(out, at, author);
        at = number(out, at, first);
        at = number(out, at, events);
        out[at++] = (byte) (previous == null ? 0 : 1);
        if (previous != null) {
            at = digest(out, at, previous);
        }
        at = number(out, at, parents.size());
        for (String parent : parents) {
            at = digest(out, at, parent);
        }
        digest(out, at, content);
        return out;
    }

    private static int number(byte[] out, int from, int value) {
        for (int i = 0; i < 4; i++) {
            out[from + i] = (byte) (value >> 24 - 8 * i);
        }
        return from + 4;
    }

    private static int digest(byte[] out, int from, String hex) {
        byte[] bytes = unhex(hex);
        System.arraycopy(bytes, 0, out, from, bytes.length);
        return from + bytes.length;
    }

    /** Returns the author's public key. */
    byte[] key() {
        return unhex(author);
    }

    static byte[] unhex(String hex) {
        byte[] bytes = Hex.decode(hex);
        if (bytes == null) {
            throw new IllegalArgumentException("not hexadecimal: " + hex);
        }
        return bytes;
    }

    /** Returns the digest of {@link #bytes}, which is the id of the entry. */
    public String digest(Hashing hashing) {
        return Hex.encode(hashing.sha256(bytes()));
    }
}
