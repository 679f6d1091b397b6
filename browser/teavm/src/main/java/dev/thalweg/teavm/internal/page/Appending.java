package dev.thalweg.teavm.internal.page;

import org.jspecify.annotations.Nullable;
import org.teavm.jso.JSBody;

/** Appends with JavaScript's {@code +}, which copies nothing. Each method {@code text} stands for one overload of {@code append}. */
public final class Appending {
    private Appending() {}

    public static String text(@Nullable String text) {
        return text == null ? "null" : text;
    }

    public static String text(@Nullable Object value) {
        return text(value == null ? null : value.toString());
    }

    public static String text(@Nullable CharSequence text, int from, int to) {
        return (text == null ? "null" : text).subSequence(from, to).toString();
    }

    public static String text(char unit) {
        return unit(unit);
    }

    public static String text(int number) {
        return digits(number);
    }

    public static String append(@Nullable String start, String end) {
        return start == null ? end : join(start, end);
    }

    @JSBody(params = {"start", "end"}, script = "return start + end;")
    private static native String join(String start, String end);

    @JSBody(params = "number", script = "return '' + number;")
    private static native String digits(int number);

    @JSBody(params = "unit", script = "return String.fromCharCode(unit);")
    private static native String unit(int unit);
}
