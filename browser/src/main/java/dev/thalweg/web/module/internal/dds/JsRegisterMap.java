package dev.thalweg.web.module.internal.dds;

import dev.thalweg.dds.ormap.SharedOrMap;
import dev.thalweg.web.module.internal.JsContainer;
import dev.thalweg.web.module.internal.js.Js;
import org.teavm.jso.JSClass;
import org.teavm.jso.JSExport;
import org.teavm.jso.JSObject;

/** The JavaScript class {@code SharedRegisterMap}. */
@JSClass(name = "SharedRegisterMap")
public final class JsRegisterMap extends JsOrMap {
    JsRegisterMap(JsContainer container, SharedOrMap map) {
        super(container, map);
    }

    /** Returns the URL that identifies the type in schemas and documents. */
    @JSExport
    public static String type() {
        return SharedOrMap.REGISTER.attributes().type();
    }

    @JSExport
    public JSObject get(JSObject key) {
        return Js.out(map.register(Js.text(key, "key")));
    }

    @JSExport
    public void set(JSObject key, JSObject value) {
        map.set(Js.text(key, "key"), Js.value(value, "value"));
    }
}
