package dev.thalweg.web.internal.natives.json;

import dev.thalweg.json.ProtocolException;
import org.teavm.jso.JSBody;

/**
 * Converts numbers to decimal text and back with JavaScript's own conversions, whose rules {@code core} implements on
 * the JVM. Small integers, by far the most frequent numbers, are converted here: a call from WebAssembly would take
 * longer.
 */
final class JsonNumbers {
    private static final int DIGITS = 9;

    private JsonNumbers() {}

    /** Formats a finite number. */
    static String toString(double number) {
        return number == (int) number ? Integer.toString((int) number) : text(number);
    }

    /** Parses the number between two offsets. The caller has checked its grammar. */
    static double parse(String text, int start, int end) throws ProtocolException {
        int whole = 0;
        int at = start;
        for (; at < end && at < start + DIGITS; at++) {
            int digit = text.charAt(at) - '0';
            if (digit < 0 || digit > 9) {
                break;
            }
            whole = whole * 10 + digit;
        }
        if (at == end) {
            return whole;
        }
        double number = number(text.substring(start, end));
        if (Double.isInfinite(number)) {
            throw new ProtocolException("JSON: number out of range at offset " + start + ", the limit is 1.8e308");
        }
        return number;
    }

    @JSBody(params = "number", script = "return '' + number;")
    private static native String text(double number);

    @JSBody(params = "text", script = "return +text;")
    private static native double number(String text);
}
