package dev.thalweg.web.module.internal.dds;

import dev.thalweg.dds.gset.SharedGSet;
import dev.thalweg.web.module.internal.JsContainer;
import dev.thalweg.web.module.internal.js.Js;
import org.teavm.jso.JSClass;
import org.teavm.jso.JSExport;
import org.teavm.jso.JSObject;

/** The JavaScript class {@code SharedGSet}. */
@JSClass(name = "SharedGSet")
public final class JsGSet extends JsSet {
    private final SharedGSet set;

    JsGSet(JsContainer container, SharedGSet set) {
        super(container, set);
        this.set = set;
    }

    /** Returns the URL that identifies the type in schemas and documents. */
    @JSExport
    public static String type() {
        return SharedGSet.TYPE.attributes().type();
    }

    @JSExport
    public boolean add(JSObject element) {
        return set.add(Js.text(element, "element"));
    }
}
