package dev.thalweg.storage;

import dev.thalweg.bytes.Utf8;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.storage.internal.Blobs;
import dev.thalweg.storage.internal.SmallFolder;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A node of a summary, which is a tree of named entries with text or bytes as leaves. */
public sealed interface SummaryNode {

    /**
     * A tree.
     *
     * @param entries the entries in order; names are not encoded
     */
    record Tree(Map<String, SummaryNode> entries) implements SummaryNode {
        /** The empty tree. */
        public static final Tree EMPTY = new Tree(Map.of());

        public Tree {
            entries = entries instanceof SmallFolder ? entries
                    : Collections.unmodifiableMap(new LinkedHashMap<>(entries));
        }

        /** Returns the entry with this name, or null. */
        public @Nullable SummaryNode get(String name) {
            return entries.get(name);
        }

        /** Returns the tree with this name, or null if there is none or the entry has another type. */
        public @Nullable Tree tree(String name) {
            return entries.get(name) instanceof Tree tree ? tree : null;
        }

        /** Returns the blob with this name, or null if there is none or the entry has another type. */
        public @Nullable Blob blob(String name) {
            return entries.get(name) instanceof Blob blob ? blob : null;
        }

        /** Returns the text of the blob with this name, or null if there is none. */
        public @Nullable String text(String name) {
            return entries.get(name) instanceof Blob blob ? blob.text() : null;
        }

        /**
         * Returns the text of the blob with this name.
         *
         * @param what the name of this tree for the error message
         * @throws ProtocolException if there is none
         */
        public String requireText(String name, String what) throws ProtocolException {
            String text = text(name);
            if (text == null) {
                throw new ProtocolException(what + " has no " + name);
            }
            return text;
        }
    }

    /**
     * A blob in its transferred form.
     *
     * @param content text, or bytes as Base64
     * @param base64  whether {@code content} is Base64
     */
    record Blob(String content, boolean base64) implements SummaryNode {
        /** Creates a text blob. */
        public static Blob of(String text) {
            return new Blob(text, false);
        }

        /** Returns the bytes, in UTF-8 for a text blob. */
        public byte[] bytes() {
            return base64 ? Blobs.decode(content) : Utf8.encode(content);
        }

        /** Returns the text, decoded from UTF-8 for a Base64 blob. */
        public String text() {
            return base64 ? Blobs.decodeText(content) : content;
        }
    }

    /**
     * A reference to an unchanged part of the previous summary.
     *
     * @param path the path from the root of that summary with URI-encoded names, for example
     *             {@code /.channels/A/.channels/root}
     * @param blob whether the part is a blob
     */
    record Handle(String path, boolean blob) implements SummaryNode {}

    /**
     * An attachment blob, which was uploaded separately.
     *
     * @param id its id in the storage
     */
    record Attachment(String id) implements SummaryNode {
        private static final String FOLDER = ".blobs/";

        /**
         * Returns whether a blob at this path of a summary is an attachment. Attachments have numbers as names; names
         * of their metadata start with a dot.
         */
        public static boolean standsAt(String path) {
            int from = path.startsWith("/") ? 1 : 0;
            return path.startsWith(FOLDER, from) && path.length() > from + FOLDER.length()
                    && path.charAt(from + FOLDER.length()) != '.';
        }
    }
}
