package dev.thalweg.web.module.internal.js;

import org.teavm.jso.JSBody;
import org.teavm.jso.JSObject;
import org.teavm.jso.typedarrays.Int8Array;

/** Copies bytes between JavaScript and Java. */
public final class Bytes {
    private Bytes() {}

    /**
     * Copies a {@code Uint8Array}.
     *
     * @throws IllegalArgumentException if the value is something else
     */
    public static byte[] in(JSObject value, String what) {
        if (!isBytes(value)) {
            throw new IllegalArgumentException(what + " must be a Uint8Array");
        }
        return signed(value).copyToJavaArray();
    }

    /** Returns a new {@code Uint8Array}. */
    public static JSObject out(byte[] bytes) {
        return unsigned(Int8Array.copyFromJavaArray(bytes));
    }

    /* An array from an iframe is no instance of this realm's class. */
    @JSBody(params = "value", script = "return ArrayBuffer.isView(value) && value[Symbol.toStringTag] === 'Uint8Array';")
    private static native boolean isBytes(JSObject value);

    @JSBody(params = "bytes", script = "return new Int8Array(bytes.buffer, bytes.byteOffset, bytes.byteLength);")
    private static native Int8Array signed(JSObject bytes);

    /* Copies, because engines allocate the buffer of a small array lazily: a view of it would be slower. */
    @JSBody(params = "bytes", script = "return new Uint8Array(bytes);")
    private static native JSObject unsigned(Int8Array bytes);
}
