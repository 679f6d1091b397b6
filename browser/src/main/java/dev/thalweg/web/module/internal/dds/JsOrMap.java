package dev.thalweg.web.module.internal.dds;

import dev.thalweg.dds.ormap.OrMapEvent;
import dev.thalweg.dds.ormap.SharedOrMap;
import dev.thalweg.json.JsonObject;
import dev.thalweg.web.module.internal.JsContainer;
import dev.thalweg.web.module.internal.js.Js;
import dev.thalweg.web.module.internal.js.Plain;
import org.teavm.jso.JSClass;
import org.teavm.jso.JSExport;
import org.teavm.jso.JSObject;
import org.teavm.jso.JSProperty;

/** The JavaScript class {@code SharedOrMap}: the base class of the observed-remove maps. */
@JSClass(name = "SharedOrMap")
public abstract class JsOrMap extends JsLattice<OrMapEvent> {
    final SharedOrMap map;

    JsOrMap(JsContainer container, SharedOrMap map) {
        super(container, map);
        this.map = map;
    }

    @JSExport
    public JSObject keys() {
        return Js.out(map.keys());
    }

    @JSExport
    @JSProperty
    public int getSize() {
        return map.size();
    }

    @JSExport
    public boolean has(JSObject key) {
        return map.has(Js.text(key, "key"));
    }

    @JSExport
    public boolean pending(JSObject key) {
        return map.pending(Js.text(key, "key"));
    }

    @JSExport
    public boolean removing(JSObject key) {
        return map.removing(Js.text(key, "key"));
    }

    @JSExport
    public void add(JSObject key) {
        map.add(Js.text(key, "key"));
    }

    @JSExport
    public boolean remove(JSObject key) {
        return map.remove(Js.text(key, "key"));
    }

    @Override
    public JsonObject describe(OrMapEvent event) {
        return switch (event) {
            case OrMapEvent.Opened opened -> Plain.event("opened", event).put("key", opened.key())
                    .put("value", opened.value()).build();
            case OrMapEvent.Tallied tallied -> Plain.event("tallied", event).put("key", tallied.key())
                    .put("amount", tallied.amount()).put("newValue", tallied.newValue()).build();
            case OrMapEvent.Written written -> Plain.event("written", event).put("key", written.key())
                    .put("value", written.value()).put("previousValue", written.previous()).build();
            case OrMapEvent.Striking striking -> Plain.event("striking", event).put("key", striking.key())
                    .put("striking", striking.striking()).build();
            case OrMapEvent.Removed removed -> Plain.event("removed", event).put("key", removed.key()).build();
        };
    }
}
