package dev.thalweg.storage;

import dev.thalweg.bytes.Utf8;
import dev.thalweg.bytes.internal.Hex;
import dev.thalweg.json.ProtocolException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A git tree: named entries in git's order. Immutable. */
public final class GitTree implements GitObject {
    private final List<Entry> entries;
    private final byte[] body;
    /* Computed on first access: objects read by their id need not be hashed. */
    private @Nullable String id;

    /**
     * An entry of a tree.
     *
     * @param name   not empty, without slash and NUL. Fluid's names are percent-encoded here
     * @param folder whether the entry is a tree
     * @param id     the id of the object
     */
    public record Entry(String name, boolean folder, String id) {
        /** Returns {@code 40000} for a tree and {@code 100644} for a blob. */
        public String mode() {
            return folder ? "40000" : "100644";
        }

        /** Returns {@code tree} or {@code blob}. */
        public String kind() {
            return folder ? "tree" : "blob";
        }
    }

    private GitTree(List<Entry> entries, byte[] body) throws ProtocolException {
        this.entries = List.copyOf(entries);
        this.body = body;
        requireDistinct();
    }

    /**
     * Creates a tree.
     *
     * @param entries in any order
     * @throws ProtocolException if a name or id is not valid or a name occurs twice
     */
    public static GitTree of(List<Entry> entries) throws ProtocolException {
        List<Entry> sorted = new ArrayList<>(entries);
        sorted.sort((a, b) -> compare(a, b));
        for (int i = 0; i < sorted.size(); i++) {
            Entry entry = sorted.get(i);
            if (entry.name.isEmpty() || entry.name.indexOf('/') >= 0 || entry.name.indexOf('\0') >= 0) {
                throw new ProtocolException("tree entry name must be one path segment, was '" + entry.name + "'");
            }
            if (!GitObject.isId(entry.id)) {
                throw new ProtocolException("tree entry " + entry.name + " needs an id of 40 hexadecimal digits, was '"
                        + entry.id + "'");
            }
        }
        return new GitTree(sorted, write(sorted));
    }

    /** Returns the entries in git's order. */
    public List<Entry> entries() {
        return entries;
    }

    /** Returns the entry with this stored name, or null. */
    public @Nullable Entry entry(String name) {
        // The place of an entry depends on its kind.
        int at = Collections.binarySearch(entries, new Entry(name, true, ""), GitTree::compare);
        at = at >= 0 ? at : Collections.binarySearch(entries, new Entry(name, false, ""), GitTree::compare);
        return at >= 0 && entries.get(at).name.equals(name) ? entries.get(at) : null;
    }

    @Override
    public String id() {
        String known = id;
        if (known == null) {
            known = GitObject.id(kind(), body);
            id = known;
        }
        return known;
    }

    @Override
    public String kind() {
        return "tree";
    }

    @Override
    public byte[] body() {
        return body;
    }

    static GitTree read(byte[] body) throws ProtocolException {
        List<Entry> entries = new ArrayList<>();
        // Whether the entries are valid, and writing them would give the same bytes.
        boolean canonical = true;
        int at = 0;
        while (at < body.length) {
            int space = indexOf(body, ' ', at);
            int nul = indexOf(body, '\0', at);
            if (space < 0 || nul < space || nul + 21 > body.length) {
                throw new ProtocolException("tree of " + body.length + " bytes is truncated at byte " + at);
            }
            String mode = text(body, at, space);
            Entry entry = new Entry(text(body, space + 1, nul), mode.equals("40000"),
                    Hex.encode(body, nul + 1, nul + 21));
            canonical = canonical && mode.equals(entry.mode()) && isAsciiName(body, space + 1, nul)
                    && (entries.isEmpty() || compare(entries.get(entries.size() - 1), entry) < 0);
            entries.add(entry);
            at = nul + 21;
        }
        return canonical ? new GitTree(entries, body) : of(entries);
    }

    private static boolean isAsciiName(byte[] bytes, int from, int to) {
        for (int i = from; i < to; i++) {
            if (bytes[i] <= 0 || bytes[i] == '/') {
                return false;
            }
        }
        return to > from;
    }

    private static byte[] write(List<Entry> entries) {
        int length = 0;
        List<byte[]> heads = new ArrayList<>(entries.size());
        for (Entry entry : entries) {
            byte[] head = Utf8.encode(entry.mode() + " " + entry.name + "\0");
            heads.add(head);
            length += head.length + 20;
        }
        byte[] body = new byte[length];
        int at = 0;
        for (int i = 0; i < entries.size(); i++) {
            byte[] head = heads.get(i);
            System.arraycopy(head, 0, body, at, head.length);
            byte[] id = Hex.decode(entries.get(i).id);
            if (id != null) {
                System.arraycopy(id, 0, body, at + head.length, 20);
            }
            at += head.length + 20;
        }
        return body;
    }

    /** Git sorts entries by the bytes of their names; names of trees are compared as if they ended in a slash. */
    private static int compare(Entry a, Entry b) {
        // Names are usually percent-encoded, and ASCII needs no encoding to be compared.
        for (int i = 0; i < a.name.length() && i < b.name.length(); i++) {
            char one = a.name.charAt(i);
            char other = b.name.charAt(i);
            if ((one | other) >= 0x80) {
                break;
            } else if (one != other) {
                return one - other;
            }
        }
        byte[] left = Utf8.encode(a.folder ? a.name + "/" : a.name);
        byte[] right = Utf8.encode(b.folder ? b.name + "/" : b.name);
        for (int i = 0; i < left.length && i < right.length; i++) {
            if (left[i] != right[i]) {
                return (left[i] & 0xFF) - (right[i] & 0xFF);
            }
        }
        return left.length - right.length;
    }

    /**
     * A tree and a blob with the same name are not necessarily neighbours in git's order, so all names are compared.
     */
    private void requireDistinct() throws ProtocolException {
        Set<String> names = new HashSet<>();
        for (Entry entry : entries) {
            if (!names.add(entry.name)) {
                throw new ProtocolException("tree entry " + entry.name + " occurs twice");
            }
        }
    }

    private static int indexOf(byte[] bytes, char wanted, int from) {
        for (int i = from; i < bytes.length; i++) {
            if (bytes[i] == wanted) {
                return i;
            }
        }
        return -1;
    }

    private static String text(byte[] bytes, int from, int to) {
        byte[] part = new byte[to - from];
        System.arraycopy(bytes, from, part, 0, part.length);
        return Utf8.decode(part);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof GitTree that && that.id().equals(id());
    }

    @Override
    public int hashCode() {
        return id().hashCode();
    }

    @Override
    public String toString() {
        return "tree " + id();
    }
}
