package dev.thalweg.server.internal.http.quota;

import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;

/**
 * Estimates the heap that the values of a JSON text take when it is parsed, without parsing it. Many small values take
 * up to thirty times the length of their text.
 */
public final class JsonMemory {
    /* The bytes of the Java objects, without the characters of strings. Objects in a list share their names. */
    private static final int CONTAINER = 56;
    private static final int STRING = 56;
    private static final int NAME = 32;
    private static final int NUMBER = 24;
    private static final int ELEMENT = 12;
    private static final int SHORT_STRING = 10_000;

    private JsonMemory() {}

    /** Returns the estimate in bytes. The text need not be valid. */
    public static long of(String text) {
        long bytes = 0;
        boolean inNumber = false;
        for (int at = 0; at < text.length(); at++) {
            char c = text.charAt(at);
            boolean digit = c >= '0' && c <= '9' || c == '-';
            if (c == '"') {
                at = endOfString(text, at);
                bytes += text.startsWith(":", at + 1) ? NAME : STRING;
            } else if (c == '{' || c == '[') {
                bytes += CONTAINER;
            } else if (c == ',') {
                bytes += ELEMENT;
            } else if (digit && !inNumber) {
                bytes += NUMBER;
            }
            inNumber = digit || inNumber && c == '.';
        }
        return bytes;
    }

    /** Returns the estimate for a text whose strings may be JSON too, and are parsed one at a time. */
    public static long withStrings(String text) {
        long largest = 0;
        for (int start = text.indexOf('"'), end; start >= 0; start = text.indexOf('"', end + 1)) {
            end = endOfString(text, start);
            if (end - start > SHORT_STRING && end < text.length()) {
                largest = Math.max(largest, inString(text.substring(start, end + 1)));
            }
        }
        return of(text) + largest;
    }

    private static long inString(String literal) {
        try {
            String content = JsonCasts.string(JsonValue.parse(literal), "a string").stripLeading();
            return content.startsWith("{") || content.startsWith("[") ? of(content) : 0;
        } catch (ProtocolException e) {
            // The parser of the whole text stops here, too.
            return 0;
        }
    }

    private static int endOfString(String text, int start) {
        for (int end = text.indexOf('"', start + 1); end >= 0; end = text.indexOf('"', end + 1)) {
            int backslashes = 0;
            while (text.charAt(end - 1 - backslashes) == '\\') {
                backslashes++;
            }
            if (backslashes % 2 == 0) {
                return end;
            }
        }
        return text.length();
    }
}
