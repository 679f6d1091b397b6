package dev.thalweg.storage.internal;

import dev.thalweg.bytes.Base64;
import dev.thalweg.bytes.Utf8;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.storage.GitObject;

/** Base64 and git ids of blobs. */
public final class Blobs {
    private Blobs() {}

    /** Decodes Base64 and returns the bytes as UTF-8 text. */
    public static String decodeText(String base64) {
        return Utf8.decode(decode(base64));
    }

    /**
     * Decodes Base64.
     *
     * @throws IllegalArgumentException if the text is not valid
     */
    public static byte[] decode(String base64) {
        return Base64.decode(base64);
    }

    /**
     * Returns the text unchanged if it is valid Base64.
     *
     * @param what the name of the value for the error message
     */
    static String checked(String base64, String what) throws ProtocolException {
        try {
            decode(base64);
            return base64;
        } catch (IllegalArgumentException malformed) {
            throw new ProtocolException(what + " must be base64: " + malformed.getMessage());
        }
    }

    /** Encodes bytes as Base64. */
    public static String encode(byte[] bytes) {
        return Base64.encode(bytes);
    }

    /** Returns the git id of a blob: the SHA-1 of {@code blob <length>\0<bytes>}. Fluid's client checks it. */
    public static String id(byte[] bytes) {
        return GitObject.id("blob", bytes);
    }
}
