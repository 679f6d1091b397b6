package dev.thalweg.bytes;

import dev.thalweg.bytes.internal.Ascii;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes UTF-8 identically on all targets.
 *
 * <p>Platform encoders treat invalid input differently. Here a lone surrogate is encoded as U+FFFD, and each invalid
 * byte is decoded as U+FFFD.
 */
public final class Utf8 {
    private static final int BLOCK = 256;

    private Utf8() {}

    /** Returns the encoded text. */
    public static byte[] encode(String text) {
        byte[] ascii = new byte[text.length()];
        if (Ascii.encode(text, ascii, 0)) {
            return ascii;
        }
        byte[] out = new byte[length(text)];
        int at = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c < 0x80) {
                out[at++] = (byte) c;
            } else if (c < 0x800) {
                out[at++] = (byte) (0xC0 | c >> 6);
                out[at++] = (byte) (0x80 | c & 0x3F);
            } else if (pairAt(text, i)) {
                int point = Character.toCodePoint(c, text.charAt(++i));
                out[at++] = (byte) (0xF0 | point >> 18);
                out[at++] = (byte) (0x80 | point >> 12 & 0x3F);
                out[at++] = (byte) (0x80 | point >> 6 & 0x3F);
                out[at++] = (byte) (0x80 | point & 0x3F);
            } else {
                int unit = c >= 0xD800 && c <= 0xDFFF ? 0xFFFD : c;
                out[at++] = (byte) (0xE0 | unit >> 12);
                out[at++] = (byte) (0x80 | unit >> 6 & 0x3F);
                out[at++] = (byte) (0x80 | unit & 0x3F);
            }
        }
        return out;
    }

    /** Returns the length of the encoded text in bytes. */
    public static int length(String text) {
        int length = Ascii.end(text);
        for (int i = length; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c < 0x80) {
                length++;
            } else if (c < 0x800) {
                length += 2;
            } else if (pairAt(text, i)) {
                length += 4;
                i++;
            } else {
                length += 3;
            }
        }
        return length;
    }

    /** Returns the decoded text, or null if the bytes are not valid UTF-8. */
    public static @Nullable String decodeStrictly(byte[] bytes) {
        return decodeStrictly(bytes, 0, bytes.length);
    }

    /** Returns the decoded text of a range of bytes, or null if they are not valid UTF-8. */
    public static @Nullable String decodeStrictly(byte[] bytes, int from, int count) {
        String ascii = Ascii.decode(bytes, from, count);
        if (ascii != null) {
            return ascii;
        }
        char[] text = new char[count];
        int units = decode(bytes, from, from + count, text);
        return units < 0 ? null : new String(text, 0, units);
    }

    /** Returns the decoded text, with U+FFFD for each invalid byte. */
    public static String decode(byte[] bytes) {
        String text = decodeStrictly(bytes);
        return text == null ? decodeLeniently(bytes) : text;
    }

    private static String decodeLeniently(byte[] bytes) {
        StringBuilder out = new StringBuilder(bytes.length);
        int at = 0;
        while (at < bytes.length) {
            int lead = bytes[at] & 0xFF;
            int more = more(lead);
            int point = more < 0 ? -1 : point(bytes, at, lead, more);
            if (point < 0) {
                out.append('\uFFFD');
                at++;
            } else {
                if (point < 0x10000) {
                    out.append((char) point);
                } else {
                    out.append(Character.highSurrogate(point)).append(Character.lowSurrogate(point));
                }
                at += more + 1;
            }
        }
        return out.toString();
    }

    /**
     * Decodes a range of bytes into an array.
     *
     * @param end exclusive
     * @return the number of UTF-16 units, or -1 if the bytes are not valid UTF-8 or the array is too small
     */
    public static int decode(byte[] bytes, int from, int end, char[] out) {
        // Most texts start with a long ASCII prefix.
        int units = decodeAscii(bytes, from, Math.min(end - from, out.length), out);
        int at = from + units;
        while (at < end) {
            int lead = bytes[at];
            if (lead >= 0) {
                if (units == out.length) {
                    return -1;
                }
                out[units++] = (char) lead;
                at++;
                continue;
            }
            int more = more(lead & 0xFF);
            int point = more < 0 || at + more >= end ? -1 : point(bytes, at, lead & 0xFF, more);
            int takes = point < 0x10000 ? 1 : 2;
            if (point < 0 || units + takes > out.length) {
                return -1;
            }
            if (takes == 1) {
                out[units] = (char) point;
            } else {
                out[units] = Character.highSurrogate(point);
                out[units + 1] = Character.lowSurrogate(point);
            }
            units += takes;
            at += more + 1;
        }
        return units;
    }

    /* Decodes whole blocks of ASCII. Two simple loops, which the JVM vectorizes. */
    private static int decodeAscii(byte[] bytes, int from, int count, char[] out) {
        int done = 0;
        while (done + BLOCK <= count) {
            int all = 0;
            for (int i = done; i < done + BLOCK; i++) {
                all |= bytes[from + i];
            }
            if (all < 0) {
                break;
            }
            for (int i = done; i < done + BLOCK; i++) {
                out[i] = (char) bytes[from + i];
            }
            done += BLOCK;
        }
        return done;
    }

    /* The number of continuation bytes after a lead byte, or -1 if it is not a lead byte. */
    private static int more(int lead) {
        return lead < 0x80 ? 0 : lead >= 0xC2 && lead < 0xE0 ? 1 : lead >= 0xE0 && lead < 0xF0 ? 2
                : lead >= 0xF0 && lead < 0xF5 ? 3 : -1;
    }

    private static int point(byte[] bytes, int at, int lead, int more) {
        if (at + more >= bytes.length) {
            return -1;
        }
        int point = more == 0 ? lead : lead & 0x3F >> more;
        for (int i = 1; i <= more; i++) {
            int next = bytes[at + i] & 0xFF;
            if ((next & 0xC0) != 0x80) {
                return -1;
            }
            point = point << 6 | next & 0x3F;
        }
        boolean tooLong = more == 2 && point < 0x800 || more == 3 && point < 0x10000;
        return tooLong || point > 0x10FFFF || point >= 0xD800 && point <= 0xDFFF ? -1 : point;
    }

    private static boolean pairAt(String text, int i) {
        return Character.isHighSurrogate(text.charAt(i)) && i + 1 < text.length()
                && Character.isLowSurrogate(text.charAt(i + 1));
    }
}
