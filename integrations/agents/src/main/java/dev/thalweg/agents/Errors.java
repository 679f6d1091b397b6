package dev.thalweg.agents;

import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.Author;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.platform.Failure;
import java.util.regex.Pattern;

/** Makes short messages. */
final class Errors {
    private static final int MAX_QUOTE = 100;
    private static final int MAX_ERROR = 2000;
    private static final Pattern SIMPLE_NAME = Pattern.compile("[\\p{L}\\p{M}\\p{N} .'@_-]+");
    private static final Pattern LINE_END = Pattern.compile("[\\x{85}\\x{2028}\\x{2029}]");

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
        return json(cut(text, MAX_QUOTE));
    }

    static String json(String text) {
        return oneLine(JsonValue.of(text).toJson());
    }

    /** Escapes the line ends that JSON permits in a string. */
    static String oneLine(String json) {
        return LINE_END.matcher(json).replaceAll(end -> "\\\\u%04x".formatted((int) end.group().charAt(0)));
    }

    /** Returns the name of an author, as a JSON string if it could be taken for more than a name. */
    static String name(Author author) {
        return SIMPLE_NAME.matcher(author.name()).matches() ? cut(author.name(), MAX_QUOTE) : quote(author.name());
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
