package dev.thalweg.web.module.internal.dds;

import dev.thalweg.dds.orset.SharedOrSet;
import dev.thalweg.web.module.internal.JsContainer;
import dev.thalweg.web.module.internal.js.Js;
import org.teavm.jso.JSClass;
import org.teavm.jso.JSExport;
import org.teavm.jso.JSObject;

/** The JavaScript class {@code SharedOrSet}. */
@JSClass(name = "SharedOrSet")
public final class JsOrSet extends JsSet {
    private final SharedOrSet set;

    JsOrSet(JsContainer container, SharedOrSet set) {
        super(container, set);
        this.set = set;
    }

    /** Returns the URL that identifies the type in schemas and documents. */
    @JSExport
    public static String type() {
        return SharedOrSet.TYPE.attributes().type();
    }

    @JSExport
    public void add(JSObject element) {
        set.add(Js.text(element, "element"));
    }

    @JSExport
    public boolean remove(JSObject element) {
        return set.remove(Js.text(element, "element"));
    }
}
