package dev.thalweg.web.internal.natives.bytes;

import dev.thalweg.web.platform.internal.BrowserBytes;
import org.jspecify.annotations.Nullable;
import org.teavm.jso.JSBody;

/** Base64 with the browser's {@code btoa} and {@code atob}. */
public final class Base64 {
    private Base64() {}

    /** Encodes bytes with padding. */
    public static String encode(byte[] bytes) {
        return encoded(BrowserBytes.text(bytes));
    }

    /** Encodes bytes with the URL-safe alphabet and without padding. */
    public static String encodeForUrl(byte[] bytes) {
        return encode(bytes).replace('+', '-').replace('/', '_').replace("=", "");
    }

    /**
     * Decodes a text.
     *
     * @throws IllegalArgumentException if it is not Base64
     */
    public static byte[] decode(String text) {
        String bytes = decoded(text);
        if (bytes == null) {
            throw new IllegalArgumentException("not base64");
        }
        return BrowserBytes.of(bytes);
    }

    /**
     * Decodes a text with the URL-safe alphabet.
     *
     * @throws IllegalArgumentException if it is not Base64
     */
    public static byte[] decodeForUrl(String text) {
        return decode(text.replace('-', '+').replace('_', '/'));
    }

    @JSBody(params = "bytes", script = "return btoa(bytes);")
    private static native String encoded(String bytes);

    /* atob ignores white space, which core rejects. */
    @JSBody(params = "text", script = "try { return /\\s/.test(text) ? null : atob(text); } catch (e) { return null; }")
    private static native @Nullable String decoded(String text);
}
