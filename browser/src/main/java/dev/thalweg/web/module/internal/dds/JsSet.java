package dev.thalweg.web.module.internal.dds;

import dev.thalweg.dds.SetEvent;
import dev.thalweg.dds.SharedSet;
import dev.thalweg.json.JsonObject;
import dev.thalweg.web.module.internal.JsContainer;
import dev.thalweg.web.module.internal.js.Js;
import dev.thalweg.web.module.internal.js.Plain;
import org.teavm.jso.JSClass;
import org.teavm.jso.JSExport;
import org.teavm.jso.JSObject;

/** The JavaScript class {@code SharedSet}: the base class of the sets of strings. */
@JSClass(name = "SharedSet")
public abstract class JsSet extends JsLattice<SetEvent> {
    private final SharedSet<?, ?> set;

    JsSet(JsContainer container, SharedSet<?, ?> set) {
        super(container, set);
        this.set = set;
    }

    @JSExport
    public boolean has(JSObject element) {
        return set.contains(Js.text(element, "element"));
    }

    @JSExport
    public boolean pending(JSObject element) {
        return set.pending(Js.text(element, "element"));
    }

    @JSExport
    public JSObject elements() {
        return Js.out(set.elements());
    }

    @JSExport
    public JSObject sequencedElements() {
        return Js.out(set.sequencedElements());
    }

    @Override
    public JsonObject describe(SetEvent event) {
        return switch (event) {
            case SetEvent.Added added -> Plain.event("added", event).put("element", added.element()).build();
            case SetEvent.Removed removed -> Plain.event("removed", event).put("element", removed.element()).build();
        };
    }
}
