package dev.thalweg.web.internal.natives.bytes.internal;

import org.jspecify.annotations.Nullable;
import org.teavm.jso.JSBody;

/** Percent-encoding with {@code encodeURIComponent}, whose rules {@code core} implements on the JVM. */
public final class Percent {
    private Percent() {}

    /** Encodes all characters except letters, digits and {@code -_.!~*'()} as UTF-8. */
    @JSBody(params = "text", script = "return encodeURIComponent(text.replace(new RegExp('[\\ud800-\\udfff]', 'gu'), '\\ufffd'));")
    public static native String encode(String text);

    /** Decodes a text, or returns null if it is malformed. */
    @JSBody(params = "text", script = "try { return decodeURIComponent(text); } catch (e) { return null; }")
    public static native @Nullable String decode(String text);
}
