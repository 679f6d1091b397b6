package dev.thalweg.web.module.internal.js;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.teavm.jso.JSBody;
import org.teavm.jso.JSFunctor;
import org.teavm.jso.JSObject;

/** The option {@code signal} of methods that wait: an {@code AbortSignal}. */
public final class AbortOption {
    private final JSObject signal;
    private final @Nullable JSObject listener;

    @JSFunctor
    private interface Aborted extends JSObject {
        void accept(JSObject reason);
    }

    /**
     * Reads the option.
     *
     * @param options of the method, or {@code undefined}
     * @param aborted receives the reason when the signal is aborted, immediately if it already is
     */
    public AbortOption(JSObject options, Consumer<JSObject> aborted) {
        signal = Js.member(options, "signal");
        if (Js.missing(signal)) {
            listener = null;
            return;
        }
        Js.function(Js.member(signal, "addEventListener"), "signal.addEventListener");
        listener = listen(signal, aborted::accept);
    }

    /** Whether the signal was aborted. */
    public boolean isAborted() {
        return listener != null && isAborted(signal);
    }

    /** Whether the options of a method have a signal that was aborted. */
    public static boolean aborted(JSObject options) {
        JSObject signal = Js.member(options, "signal");
        return !Js.missing(signal) && isAborted(signal);
    }

    /** Stops listening, because the method has a result. */
    public void end() {
        if (listener != null) {
            remove(signal, listener);
        }
    }

    @JSBody(params = {"signal", "aborted"}, script = """
            var listener = function() { aborted(signal.reason); };
            if (signal.aborted) listener(); else signal.addEventListener('abort', listener);
            return listener;""")
    private static native JSObject listen(JSObject signal, Aborted aborted);

    @JSBody(params = "signal", script = "return signal.aborted;")
    private static native boolean isAborted(JSObject signal);

    @JSBody(params = {"signal", "listener"}, script = "signal.removeEventListener('abort', listener);")
    private static native void remove(JSObject signal, JSObject listener);
}
