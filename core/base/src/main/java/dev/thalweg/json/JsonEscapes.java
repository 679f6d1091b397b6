package dev.thalweg.json;

import org.jspecify.annotations.Nullable;

/** Escape sequences for characters that JSON strings cannot contain literally. */
final class JsonEscapes {
    private static final String HEX = "0123456789abcdef";

    private JsonEscapes() {}

    /** Returns the index of the next quote, backslash or control character, or the length of the text. */
    static int plainEnd(String text, int from) {
        int length = text.length();
        for (int at = from; at < length; at++) {
            char c = text.charAt(at);
            if (c == '"' || c == '\\' || c < ' ') {
                return at;
            }
        }
        return length;
    }

    /**
     * Returns the index of the quote that ends a string, given an index of a backslash that begins an escape. Returns -1
     * if there is none, or if the platform has no faster way to {@link #decode} the string than {@link JsonReader}.
     */
    static int stringEnd(String text, int from) {
        return -1;
    }

    /** Returns the value of a string with its quotes, or null if it is invalid or is left to {@link JsonReader}. */
    static @Nullable String decode(String quoted) {
        return null;
    }

    /** Returns a string with its quotes and escapes, or null if that is left to {@link JsonWriter}. */
    static @Nullable String encode(String text) {
        return null;
    }

    /** Returns the escape sequence of a quote, a backslash, a control character or a lone surrogate. */
    static String of(char unit) {
        return switch (unit) {
            case '"' -> "\\\"";
            case '\\' -> "\\\\";
            case '\n' -> "\\n";
            case '\r' -> "\\r";
            case '\t' -> "\\t";
            case '\b' -> "\\b";
            case '\f' -> "\\f";
            default -> "\\u" + HEX.charAt(unit >> 12) + HEX.charAt(unit >> 8 & 15) + HEX.charAt(unit >> 4 & 15)
                    + HEX.charAt(unit & 15);
        };
    }
}
