package dev.thalweg.bytes.internal;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes text that consists of ASCII characters only, one byte per character.
 *
 * <p>Browser builds replace this class with one from {@code dev.thalweg.web.natives}, which uses the browser's encoder
 * for long texts.
 */
public final class Ascii {
    private Ascii() {}

    /**
     * Encodes a text into an array.
     *
     * @param out needs space for one byte per UTF-16 unit
     * @param at  the index of the first byte
     * @return false if the text contains other characters; the array then has undefined content from {@code at} on
     */
    public static boolean encode(String text, byte[] out, int at) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c >= 0x80) {
                return false;
            }
            out[at + i] = (byte) c;
        }
        return true;
    }

    /** Returns the index of the first character that is not ASCII, or the length of the text. */
    public static int end(String text) {
        int at = 0;
        while (at < text.length() && text.charAt(at) < 0x80) {
            at++;
        }
        return at;
    }

    /** Returns the decoded text, or null if a byte is not ASCII. */
    public static @Nullable String decode(byte[] bytes, int from, int count) {
        int all = 0;
        for (int i = from; i < from + count; i++) {
            all |= bytes[i];
        }
        return all < 0 ? null : new String(bytes, from, count, ISO_8859_1);
    }
}
