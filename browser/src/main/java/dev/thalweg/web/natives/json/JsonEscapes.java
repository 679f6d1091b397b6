package dev.thalweg.web.natives.json;

import org.teavm.interop.PlatformMarker;
import org.teavm.jso.JSBody;

/** Escape sequences of JSON strings. */
final class JsonEscapes {
    /** The length from which a regular expression is faster than a loop. */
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

    /** Returns the escape sequence of a quote, a backslash, a control character or an unpaired surrogate. */
    static String of(char unit) {
        // The contents of each operation are JSON in a string, with dozens of quotes.
        return unit == '"' ? "\\\"" : other(unit);
    }

    @JSBody(params = "unit", script = "return JSON.stringify(String.fromCharCode(unit)).slice(1, -1);")
    private static native String other(char unit);
}
