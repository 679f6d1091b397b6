package dev.thalweg.web.internal.natives.bytes.internal;

import org.jspecify.annotations.Nullable;
import org.teavm.interop.PlatformMarker;
import org.teavm.jso.JSBody;
import org.teavm.jso.typedarrays.Int8Array;

/**
 * Converts ASCII text to bytes and back. In JavaScript, the browser converts long texts. In WebAssembly this class
 * does, because strings and arrays would have to be copied to JavaScript first.
 */
public final class Ascii {
    /** The length from which the browser's encoder is faster. */
    private static final int LONG = 64;

    private Ascii() {}

    @PlatformMarker("webassembly-gc")
    private static boolean isWebAssembly() {
        return false;
    }

    /**
     * Writes a text to an array.
     *
     * @return whether it consists of ASCII characters only; otherwise the array's contents are undefined
     */
    public static boolean encode(String text, byte[] out, int at) {
        int count = text.length();
        if (count >= LONG && !isWebAssembly()) {
            return encoded(text, Int8Array.fromJavaArray(out), at);
        }
        for (int i = 0; i < count; i++) {
            char c = text.charAt(i);
            if (c >= 0x80) {
                return false;
            }
            out[at + i] = (byte) c;
        }
        return true;
    }

    /** Returns the index of the first character that is not ASCII, or the length of the text. */
    public static int end(String text) {
        if (text.length() >= LONG && !isWebAssembly()) {
            return search(text);
        }
        int at = 0;
        while (at < text.length() && text.charAt(at) < 0x80) {
            at++;
        }
        return at;
    }

    @JSBody(params = "text", script = "var at = text.search(/[^\\x00-\\x7f]/); return at < 0 ? text.length : at;")
    private static native int search(String text);

    /** Decodes bytes, or returns null if they are not all ASCII. */
    public static @Nullable String decode(byte[] bytes, int from, int count) {
        if (!isWebAssembly()) {
            return count >= LONG ? decoded(Int8Array.fromJavaArray(bytes), from, count)
                    : decodedShort(Int8Array.fromJavaArray(bytes), from, count);
        }
        char[] text = new char[count];
        int all = 0;
        for (int i = 0; i < count; i++) {
            byte b = bytes[from + i];
            all |= b;
            text[i] = (char) b;
        }
        return all < 0 ? null : new String(text);
    }

    /* The destination has one byte for each code unit, which is too little for text that is not ASCII. */
    @JSBody(params = {"text", "out", "at"}, script = "return new TextEncoder().encodeInto(text, "
            + "new Uint8Array(out.buffer, out.byteOffset + at, text.length)).read === text.length;")
    private static native boolean encoded(String text, Int8Array out, int at);

    @JSBody(params = {"bytes", "from", "count"}, script = "try {"
            + "var text = new TextDecoder('utf-8', {fatal: true, ignoreBOM: true}).decode(bytes.subarray(from, from + count));"
            + "return text.length === count ? text : null; } catch (e) { return null; }")
    private static native @Nullable String decoded(Int8Array bytes, int from, int count);

    @JSBody(params = {"bytes", "from", "count"}, script = "var text = '';"
            + "for (var i = from; i < from + count; i++) {"
            + "if (bytes[i] < 0) return null; text += String.fromCharCode(bytes[i]); }"
            + "return text;")
    private static native @Nullable String decodedShort(Int8Array bytes, int from, int count);
}
