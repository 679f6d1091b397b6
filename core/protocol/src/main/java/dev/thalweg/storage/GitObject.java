package dev.thalweg.storage;

import dev.thalweg.bytes.Utf8;
import dev.thalweg.bytes.internal.Hex;
import dev.thalweg.bytes.internal.Sha1;
import dev.thalweg.json.ProtocolException;

/**
 * An immutable stored object with the same id and content as in git. Equal objects are stored once, and an id verifies
 * the content.
 */
public sealed interface GitObject permits GitBlob, GitTree, GitCommit {
    /** Returns the SHA-1 of {@code <kind> <length>\0<body>} as 40 lower-case hexadecimal digits. */
    String id();

    /** Returns {@code blob}, {@code tree} or {@code commit}. */
    String kind();

    /** Returns the content without git's header. The caller must not change it. */
    byte[] body();

    /** Decodes an object. */
    static GitObject read(String kind, byte[] body) throws ProtocolException {
        return switch (kind) {
            case "blob" -> new GitBlob(body);
            case "tree" -> GitTree.read(body);
            case "commit" -> GitCommit.read(body);
            default -> throw new ProtocolException("object must be a blob, tree or commit, was " + kind);
        };
    }

    /** Returns whether a text has the format of an object id. */
    static boolean isId(String text) {
        return text.length() == 40 && Hex.decode(text) != null;
    }

    /** Returns the id of an object. */
    static String id(String kind, byte[] body) {
        return Hex.encode(Sha1.digest(Utf8.encode(kind + " " + body.length + "\0"), body));
    }
}
