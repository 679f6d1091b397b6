package dev.thalweg.web.module.internal.dds;

import dev.thalweg.dds.twophaseset.SharedTwoPhaseSet;
import dev.thalweg.web.module.internal.JsContainer;
import dev.thalweg.web.module.internal.js.Js;
import org.teavm.jso.JSClass;
import org.teavm.jso.JSExport;
import org.teavm.jso.JSObject;

/** The JavaScript class {@code SharedTwoPhaseSet}. */
@JSClass(name = "SharedTwoPhaseSet")
public final class JsTwoPhaseSet extends JsSet {
    private final SharedTwoPhaseSet set;

    JsTwoPhaseSet(JsContainer container, SharedTwoPhaseSet set) {
        super(container, set);
        this.set = set;
    }

    /** Returns the URL that identifies the type in schemas and documents. */
    @JSExport
    public static String type() {
        return SharedTwoPhaseSet.TYPE.attributes().type();
    }

    @JSExport
    public boolean add(JSObject element) {
        return set.add(Js.text(element, "element"));
    }

    @JSExport
    public boolean remove(JSObject element) {
        return set.remove(Js.text(element, "element"));
    }

    @JSExport
    public boolean removed(JSObject element) {
        return set.removed(Js.text(element, "element"));
    }
}
