package dev.thalweg.web.module.internal.dds;

import dev.thalweg.dds.gcounter.GCounterEvent;
import dev.thalweg.dds.gcounter.SharedGCounter;
import dev.thalweg.json.JsonObject;
import dev.thalweg.web.module.internal.JsContainer;
import dev.thalweg.web.module.internal.js.Js;
import dev.thalweg.web.module.internal.js.Plain;
import org.teavm.jso.JSClass;
import org.teavm.jso.JSExport;
import org.teavm.jso.JSObject;
import org.teavm.jso.JSProperty;

/** The JavaScript class {@code SharedGCounter}. */
@JSClass(name = "SharedGCounter")
public final class JsGCounter extends JsLattice<GCounterEvent> {
    private final SharedGCounter counter;

    JsGCounter(JsContainer container, SharedGCounter counter) {
        super(container, counter);
        this.counter = counter;
    }

    /** Returns the URL that identifies the type in schemas and documents. */
    @JSExport
    public static String type() {
        return SharedGCounter.TYPE.attributes().type();
    }

    @JSExport
    @JSProperty
    public double getValue() {
        return counter.value();
    }

    @JSExport
    @JSProperty
    public double getSequencedValue() {
        return counter.sequencedValue();
    }

    @JSExport
    public void increment(JSObject amount) {
        counter.increment(Js.whole(amount, "amount"));
    }

    @Override
    public JsonObject describe(GCounterEvent event) {
        return switch (event) {
            case GCounterEvent.Incremented incremented -> Plain.event("incremented", event)
                    .put("amount", incremented.amount()).put("newValue", incremented.newValue()).build();
        };
    }
}
