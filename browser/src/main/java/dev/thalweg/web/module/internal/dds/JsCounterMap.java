package dev.thalweg.web.module.internal.dds;

import dev.thalweg.dds.ormap.SharedOrMap;
import dev.thalweg.web.module.internal.JsContainer;
import dev.thalweg.web.module.internal.js.Js;
import org.teavm.jso.JSClass;
import org.teavm.jso.JSExport;
import org.teavm.jso.JSObject;

/** The JavaScript class {@code SharedCounterMap}. */
@JSClass(name = "SharedCounterMap")
public final class JsCounterMap extends JsOrMap {
    JsCounterMap(JsContainer container, SharedOrMap map) {
        super(container, map);
    }

    /** Returns the URL that identifies the type in schemas and documents. */
    @JSExport
    public static String type() {
        return SharedOrMap.TALLY.attributes().type();
    }

    @JSExport
    public double get(JSObject key) {
        return map.count(Js.text(key, "key"));
    }

    @JSExport
    public double sequenced(JSObject key) {
        return map.sequencedCount(Js.text(key, "key"));
    }

    @JSExport
    public void increment(JSObject key, JSObject amount) {
        map.increment(Js.text(key, "key"), Js.whole(amount, "amount"));
    }

    @JSExport
    public void reset(JSObject key) {
        map.reset(Js.text(key, "key"));
    }
}
