package dev.thalweg.web.module.internal.js;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import org.teavm.jso.JSBody;
import org.teavm.jso.JSObject;

/** A JavaScript function that receives events of one name, or all events if the name is {@code *}. */
public final class JsListener {
    private final String name;
    private final JSObject listener;

    private JsListener(String name, JSObject listener) {
        this.name = name;
        this.listener = listener;
    }

    /** Converts the arguments of {@code on}. */
    static JsListener of(JSObject name, JSObject listener) {
        return new JsListener(Js.text(name, "event"), Js.function(listener, "listener"));
    }

    /** Whether this is the same function for the same name. */
    boolean isSame(JsListener other) {
        return name.equals(other.name) && same(listener, other.listener);
    }

    /** Whether the function receives events of a name. */
    public boolean accepts(String event) {
        return acceptsAll() || name.equals(event);
    }

    /** Whether the function was added for all events. */
    public boolean acceptsAll() {
        return name.equals("*");
    }

    /** Calls the function if the name of the event matches. */
    public void dispatch(JsonObject event) {
        if (event.get("type") instanceof JsonString type && accepts(type.value())) {
            call(listener, Js.out(event));
        }
    }

    /** Like {@link #dispatch(JsonObject)}, for an event with one member that is not JSON. */
    public void dispatch(String event, String member, JSObject value) {
        if (accepts(event)) {
            JSObject details = Js.out(Plain.event(event).build());
            Js.define(details, member, value);
            call(listener, details);
        }
    }

    @JSBody(params = {"one", "other"}, script = "return one === other;")
    private static native boolean same(JSObject one, JSObject other);

    @JSBody(params = {"listener", "event"}, script = "listener(event);")
    private static native void call(JSObject listener, JSObject event);
}
