package dev.thalweg.web.module.internal.dds;

import dev.thalweg.dds.queue.Acquisition;
import dev.thalweg.dds.queue.CompleteOutcome;
import dev.thalweg.web.module.internal.PendingWrites;
import dev.thalweg.web.module.internal.js.Js;
import dev.thalweg.web.module.internal.js.Plain;
import org.teavm.jso.JSClass;
import org.teavm.jso.JSExport;
import org.teavm.jso.JSObject;
import org.teavm.jso.JSProperty;
import org.teavm.jso.core.JSPromise;

/** The JavaScript class {@code Acquisition}: a queue item that this client has acquired. */
@JSClass(name = "Acquisition")
public final class JsAcquisition {
    private final Acquisition acquisition;
    private final PendingWrites writes;

    JsAcquisition(Acquisition acquisition, PendingWrites writes) {
        this.writes = writes;
        this.acquisition = acquisition;
    }

    @JSExport
    @JSProperty
    public String getId() {
        return acquisition.id();
    }

    @JSExport
    @JSProperty
    public JSObject getValue() {
        return Js.out(acquisition.value());
    }

    @JSExport
    @JSProperty
    public boolean isOver() {
        return acquisition.over();
    }

    @JSExport
    public JSPromise<Object> complete(JSObject options) {
        return writes.<CompleteOutcome>outcome(options, acquisition::complete, outcome -> Js.out(switch (outcome) {
            case CompleteOutcome.Completed completed -> Plain.outcome("completed").build();
            case CompleteOutcome.Returned returned -> Plain.outcome("returned").build();
            case CompleteOutcome.Aborted aborted -> Plain.outcome("aborted").build();
            case CompleteOutcome.Unknown unknown -> Plain.unknown(unknown.reason()).build();
        }));
    }

    /** For Java programs: calls it without options. */
    public JSPromise<Object> complete() {
        return complete(Js.undefined());
    }

    @JSExport
    public void release() {
        acquisition.release();
    }
}
