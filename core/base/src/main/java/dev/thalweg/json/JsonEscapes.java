package dev.thalweg.json;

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
