package dev.thalweg.web.natives.json;

import org.teavm.jso.JSBody;

/** Escape sequences of JSON strings. */
final class JsonEscapes {
    private JsonEscapes() {}

    /** Returns the escape sequence of a quote, a backslash, a control character or an unpaired surrogate. */
    static String of(char unit) {
        // The contents of each operation are JSON in a string, with dozens of quotes.
        return unit == '"' ? "\\\"" : other(unit);
    }

    @JSBody(params = "unit", script = "return JSON.stringify(String.fromCharCode(unit)).slice(1, -1);")
    private static native String other(char unit);
}
