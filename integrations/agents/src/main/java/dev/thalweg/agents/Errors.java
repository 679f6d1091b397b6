package dev.thalweg.agents;

import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.platform.Failure;

/** Makes short messages. */
final class Errors {
    private static final int MAX_QUOTE = 100;
    private static final int MAX_ERROR = 2000;

    private Errors() {}

    static void require(boolean condition, String format, Object... values) {
        if (!condition) {
            throw invalid(format, values);
        }
    }

    @SuppressWarnings("AnnotateFormatMethod")
    static IllegalArgumentException invalid(String format, Object... values) {
        return new IllegalArgumentException(format.formatted(values));
    }

    static ServiceException failure(int code, String message) {
        return new ServiceException(Failure.permanent(code, cut(message, MAX_ERROR)));
    }

    /** Returns the beginning of a text as a JSON string. */
    static String quote(String text) {
        return JsonValue.of(cut(text, MAX_QUOTE)).toJson();
    }

    /** Returns a text with at most this length, and with an ellipsis if it was longer. */
    static String cut(String text, int length) {
        return text.length() <= length ? text : text.substring(0, boundary(text, length - 1)) + "…";
    }

    /** Returns an index, or the previous one if it is inside a surrogate pair. */
    static int boundary(CharSequence text, int index) {
        return index > 0 && index < text.length() && Character.isLowSurrogate(text.charAt(index)) ? index - 1 : index;
    }
}
