package dev.thalweg.web.internal.natives.json;

import org.jspecify.annotations.Nullable;
import org.teavm.interop.PlatformMarker;
import org.teavm.jso.JSBody;

/** Escape sequences of JSON strings. */
final class JsonEscapes {
    /** The length from which a function of JavaScript is faster than a loop. */
    private static final int LONG = 24;

    private JsonEscapes() {}

    @PlatformMarker("webassembly-gc")
    private static boolean isWebAssembly() {
        return false;
    }

    /** Returns the index of the next quote, backslash or control character, or the length of the text. */
    static int plainEnd(String text, int from) {
        int length = text.length();
        for (int at = from; at < length; at++) {
            char c = text.charAt(at);
            if (c == '"' || c == '\\' || c < ' ') {
                return at;
            }
            // WebAssembly would have to copy the text to JavaScript.
            if (!isWebAssembly() && at - from == LONG) {
                return search(text, at);
            }
        }
        return length;
    }

    @JSBody(params = {"text", "from"}, script = """
            var special = /["\\\\\\x00-\\x1f]/g;
            special.lastIndex = from;
            return special.test(text) ? special.lastIndex - 1 : text.length;""")
    private static native int search(String text, int from);

    /** Returns the index of the quote that ends a string, given the index of an escape in it, or -1. */
    static int stringEnd(String text, int from) {
        return isWebAssembly() ? -1 : unescapedQuote(text, from);
    }

    @JSBody(params = {"text", "from"}, script = """
            for (var at = from; at < text.length; at++) {
              var unit = text.charCodeAt(at);
              if (unit === 34) return at;
              if (unit === 92) at++;
            }
            return -1;""")
    private static native int unescapedQuote(String text, int from);

    /** Returns the value of a string with its quotes, or null if it is invalid. */
    static @Nullable String decode(String quoted) {
        return isWebAssembly() ? null : parse(quoted);
    }

    @JSBody(params = "quoted", script = "try { return JSON.parse(quoted); } catch (e) { return null; }")
    private static native @Nullable String parse(String quoted);

    /** Returns a string with its quotes and escapes, or null if a loop is faster. */
    static @Nullable String encode(String text) {
        return isWebAssembly() || text.length() < LONG ? null : stringify(text);
    }

    @JSBody(params = "text", script = "return JSON.stringify(text);")
    private static native String stringify(String text);

    /** Returns the escape sequence of a quote, a backslash, a control character or an unpaired surrogate. */
    static String of(char unit) {
        // The contents of each operation are JSON in a string, with dozens of quotes.
        return unit == '"' ? "\\\"" : other(unit);
    }

    @JSBody(params = "unit", script = "return JSON.stringify(String.fromCharCode(unit)).slice(1, -1);")
    private static native String other(char unit);
}
