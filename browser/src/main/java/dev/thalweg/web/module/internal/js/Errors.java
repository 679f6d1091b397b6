package dev.thalweg.web.module.internal.js;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.internal.Reason;
import org.teavm.jso.JSBody;
import org.teavm.jso.JSExceptions;
import org.teavm.jso.JSFunctor;
import org.teavm.jso.JSObject;

/**
 * Converts exceptions and failures to JavaScript {@code Error} objects with a {@code code}, which {@code ThalwegError}
 * in {@code thalweg.d.ts} documents.
 */
/*
 * An exception that leaves an exported method reaches JavaScript as an instance of an error class that TeaVM generates.
 * The code is a getter of that class, so that exported methods need not translate their exceptions.
 */
public final class Errors {
    private static boolean installed;

    private Errors() {}

    @JSFunctor
    private interface Thrower extends JSObject {
        void run();
    }

    @JSFunctor
    private interface CodeOf extends JSObject {
        String of(JSObject error);
    }

    /**
     * Defines the {@code code} of this module's errors. Every entry point calls this before anything that can throw.
     */
    public static void install() {
        if (!installed) {
            installed = true;
            define(() -> {
                throw new IllegalStateException();
            }, Errors::codeOf);
        }
    }

    /** Returns the error with which a promise is rejected. */
    public static JSObject of(Failure failure) {
        return service(failure.message(), failure.code(), failure.retryable(), failure.retryAfterMillis(),
                Js.out(labelled(Plain.object(), failure)));
    }

    /** Returns an event or an error with the members by which pages know the cause of its failure. */
    public static JsonObject labelled(Plain members, Failure failure) {
        Reason reason = Reason.in(failure);
        members.put("key", failure.key());
        return reason == null ? members.build() : reason.addTo(members.put("sentence", reason.sentence()).build());
    }

    /** Returns the value that JavaScript code threw, or the error of a Java exception. */
    public static JSObject of(RuntimeException thrown) {
        return JSExceptions.getJSException(thrown);
    }

    private static String codeOf(JSObject error) {
        return code(JSExceptions.getJavaException(error));
    }

    /** Returns the {@code code} of the error for an exception. */
    public static String code(Throwable thrown) {
        if (thrown instanceof IllegalArgumentException) {
            return "argument";
        }
        if (thrown instanceof IllegalStateException) {
            return "state";
        }
        return thrown instanceof ProtocolException ? "unreadable" : "internal";
    }

    @JSBody(params = {"thrower", "code"}, script = """
            try {
              thrower();
            } catch (e) {
              var errors = Object.getPrototypeOf(e);
              if (errors !== Error.prototype) {
                Object.defineProperty(errors, 'name', { value: 'ThalwegError', configurable: true });
                Object.defineProperty(errors, 'code', { get: function() { return code(this); }, configurable: true });
              }
            }""")
    private static native void define(Thrower thrower, CodeOf code);

    @JSBody(params = {"message", "status", "retryable", "after", "labels"}, script = """
            return Object.assign(new Error(message), { name: 'ThalwegError', code: 'service', status: status,
              retryable: retryable, retryAfterMillis: after }, labels);""")
    private static native JSObject service(String message, int status, boolean retryable, double after,
            JSObject labels);
}
