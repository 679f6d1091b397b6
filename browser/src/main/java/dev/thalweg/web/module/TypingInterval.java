package dev.thalweg.web.module;

import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerEvent;
import dev.thalweg.platform.Subscription;
import org.teavm.jso.JSBody;
import org.teavm.jso.JSFunctor;
import org.teavm.jso.JSObject;

/** The option {@code typingInterval}. It pauses while the page is hidden, which may be its last chance to send. */
final class TypingInterval {
    private static final String NAME = "typingInterval";
    private static final int MAX_MILLIS = 10_000;

    @JSFunctor
    private interface Visibility extends JSObject {
        void changed(boolean hidden);
    }

    private TypingInterval() {}

    /** Returns its milliseconds, or 0 without it. */
    static int of(JSObject options) {
        JSObject value = Js.member(options, NAME);
        int millis = Js.missing(value) ? 0 : Js.integer(value, NAME);
        if (millis < 0 || millis > MAX_MILLIS) {
            throw new IllegalArgumentException(NAME + " must be 0 to " + MAX_MILLIS + " milliseconds, was " + millis);
        }
        return millis;
    }

    static void apply(Container container, int millis) {
        if (millis == 0) {
            return;
        }
        container.batchOrder().setTypingInterval(millis);
        JSObject listeners = listen(hidden -> container.batchOrder().setTypingInterval(hidden ? 0 : millis));
        Subscription unused = container.subscribe(event -> {
            if (event instanceof ContainerEvent.Closed) {
                stop(listeners);
            }
        });
    }

    @JSBody(params = "listener", script = """
            var control = new AbortController();
            ['pagehide', 'pageshow', 'visibilitychange'].forEach(function(type) {
              if (globalThis.document && globalThis.addEventListener) {
                addEventListener(type, function() {
                  listener(type === 'pagehide' || document.visibilityState === 'hidden');
                }, { signal: control.signal, capture: true });
              }
            });
            return control;""")
    private static native JSObject listen(Visibility listener);

    @JSBody(params = "control", script = "control.abort();")
    private static native void stop(JSObject control);
}
