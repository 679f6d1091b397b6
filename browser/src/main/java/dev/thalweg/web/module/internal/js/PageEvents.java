package dev.thalweg.web.module.internal.js;

import dev.thalweg.platform.Subscription;
import java.util.function.BooleanSupplier;
import org.teavm.jso.JSBody;
import org.teavm.jso.JSFunctor;
import org.teavm.jso.JSObject;

/** Follows the life cycle of the page. In workers and in Node.js, nothing happens. */
public final class PageEvents {
    @JSFunctor
    private interface Listener extends JSObject {
        void on(JSObject event, boolean hidden, boolean ending);
    }

    /** Receives the state of the page after each change. */
    public interface Visibility {
        /** @param ending whether the page may run no further task. The Back button can still show it again */
        void changed(boolean hidden, boolean ending);
    }

    private PageEvents() {}

    public static Subscription onVisibility(Visibility listener) {
        JSObject control = listen("pagehide pageshow visibilitychange",
                (event, hidden, ending) -> listener.changed(hidden, ending));
        return () -> stop(control);
    }

    /**
     * Lets the browser ask the user before the page ends while a document has work that would end with it.
     *
     * @param document a container or a session. While {@code stores/work.ts} follows it, that decides instead
     */
    public static Subscription askBeforeLeaving(Object document, BooleanSupplier atRisk) {
        JSObject control = listen("beforeunload", (event, hidden, ending) -> {
            if (!isTracked(document) && atRisk.getAsBoolean()) {
                ask(event);
            }
        });
        return () -> stop(control);
    }

    @JSBody(script = "return !!(globalThis.document && globalThis.addEventListener);")
    public static native boolean isPage();

    @JSBody(params = {"types", "listener"}, script = """
            var control = new AbortController(), ending = false;
            if (globalThis.document && globalThis.addEventListener) types.split(' ').forEach(function(type) {
              addEventListener(type, function(event) {
                var hidden = document.visibilityState === 'hidden';
                ending = type === 'pagehide' || ending && hidden && type !== 'pageshow';
                listener(event, ending || hidden, ending);
              }, { signal: control.signal, capture: true });
            });
            return control;""")
    private static native JSObject listen(String types, Listener listener);

    @JSBody(params = "control", script = "control.abort();")
    private static native void stop(JSObject control);

    @JSBody(params = "owner", script = "return owner[Symbol.for('thalweg.tracked')] === true;")
    private static native boolean isTracked(Object owner);

    @JSBody(params = "event", script = "event.preventDefault();")
    private static native void ask(JSObject event);
}
