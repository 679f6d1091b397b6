package dev.thalweg.web.module.internal.js;

import dev.thalweg.dds.Listener;
import dev.thalweg.platform.Subscription;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.teavm.jso.JSBody;
import org.teavm.jso.JSFunctor;
import org.teavm.jso.JSObject;

/** The listeners that were added with an object's method {@code on}, so that {@code off} can remove them. */
public final class JsListeners {
    private final List<Entry> entries = new ArrayList<>(0);

    private record Entry(JsListener listener, Subscription subscription) {}

    @JSFunctor
    public interface Unsubscribe extends JSObject {
        void run();
    }

    /**
     * Adds a listener.
     *
     * @param subscribe starts to call it
     * @return a JavaScript function that removes it
     */
    public JSObject add(JSObject event, JSObject listener, Function<JsListener, Subscription> subscribe) {
        JsListener target = JsListener.of(event, listener);
        Entry entry = new Entry(target, subscribe.apply(target));
        entries.add(entry);
        return function(() -> remove(entry));
    }

    /** Removes a listener that was added with the same arguments. Does nothing if there is none. */
    public void remove(JSObject event, JSObject listener) {
        JsListener target = JsListener.of(event, listener);
        for (Entry entry : entries) {
            if (entry.listener.isSame(target)) {
                remove(entry);
                return;
            }
        }
    }

    /** Removes all listeners. */
    public void clear() {
        List.copyOf(entries).forEach(this::remove);
    }

    private void remove(Entry entry) {
        if (entries.remove(entry)) {
            entry.subscription.cancel();
        }
    }

    /** Returns a JavaScript function that cancels a subscription. */
    public static JSObject unsubscribe(Subscription subscription) {
        return function(subscription::cancel);
    }

    /** Converts a function that receives a boolean. */
    public static Listener<Boolean> ofFlag(JSObject listener) {
        JSObject function = Js.function(listener, "listener");
        return flag -> call(function, flag);
    }

    @JSBody(params = {"listener", "flag"}, script = "listener(!!flag);")
    private static native void call(JSObject listener, boolean flag);

    @JSBody(params = "end", script = "return end;")
    public static native JSObject function(Unsubscribe end);
}
