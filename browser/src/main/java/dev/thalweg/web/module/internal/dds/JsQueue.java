package dev.thalweg.web.module.internal.dds;

import dev.thalweg.dds.queue.AcquireOutcome;
import dev.thalweg.dds.queue.AddOutcome;
import dev.thalweg.dds.queue.ConsensusQueue;
import dev.thalweg.dds.queue.Job;
import dev.thalweg.dds.queue.QueueEvent;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.web.module.internal.JsContainer;
import dev.thalweg.web.module.internal.js.Js;
import dev.thalweg.web.module.internal.js.Plain;
import java.util.ArrayList;
import java.util.List;
import org.teavm.jso.JSClass;
import org.teavm.jso.JSExport;
import org.teavm.jso.JSObject;
import org.teavm.jso.JSProperty;
import org.teavm.jso.core.JSPromise;

/** The JavaScript class {@code ConsensusQueue}. */
@JSClass(name = "ConsensusQueue")
public final class JsQueue extends JsChannel<QueueEvent> {
    private final ConsensusQueue queue;

    JsQueue(JsContainer container, ConsensusQueue queue) {
        super(container, queue);
        this.queue = queue;
    }

    /** Returns the URL that identifies the type in schemas and documents. */
    @JSExport
    public static String type() {
        return ConsensusQueue.TYPE.attributes().type();
    }

    @JSExport
    @JSProperty
    public int getSize() {
        return queue.size();
    }

    @JSExport
    public JSObject items() {
        return Js.array(queue.items());
    }

    @JSExport
    public JSObject jobs() {
        List<JsonValue> jobs = new ArrayList<>();
        for (Job job : queue.jobs()) {
            jobs.add(Plain.object().put("acquireId", job.acquireId()).put("value", job.value())
                    .put("clientId", job.clientId()).build());
        }
        return Js.array(jobs);
    }

    @JSExport
    public JSPromise<Object> add(JSObject value, JSObject options) {
        return writes().<AddOutcome>outcome(options, outcome -> queue.add(Js.value(value, "value"), outcome),
                outcome -> Js.out(switch (outcome) {
                    case AddOutcome.Added added -> Plain.outcome("added").build();
                    case AddOutcome.Aborted aborted -> Plain.outcome("aborted").build();
                    case AddOutcome.Unknown unknown -> Plain.unknown(unknown.reason()).build();
                }));
    }

    /** For Java programs: calls it without options. */
    public JSPromise<Object> add(JSObject value) {
        return add(value, Js.undefined());
    }

    @JSExport
    public JSPromise<Object> acquire(JSObject options) {
        return writes().<AcquireOutcome>outcome(options, queue::acquire, this::acquired, JsQueue::giveBack);
    }

    /** For Java programs: calls it without options. */
    public JSPromise<Object> acquire() {
        return acquire(Js.undefined());
    }

    @JSExport
    public JSPromise<Object> waitAndAcquire(JSObject options) {
        return writes().<AcquireOutcome>outcome(options, queue::waitAndAcquire, this::acquired,
                JsQueue::giveBack);
    }

    /** For Java programs: calls it without options. */
    public JSPromise<Object> waitAndAcquire() {
        return waitAndAcquire(Js.undefined());
    }

    /* The caller no longer waits for the item. */
    private static void giveBack(AcquireOutcome outcome) {
        if (outcome instanceof AcquireOutcome.Acquired acquired) {
            acquired.acquisition().release();
        }
    }

    private Object acquired(AcquireOutcome outcome) {
        return switch (outcome) {
            case AcquireOutcome.Acquired acquired -> {
                JSObject result = Js.out(Plain.outcome("acquired").build());
                Js.define(result, "acquisition", new JsAcquisition(acquired.acquisition(), writes()));
                yield result;
            }
            case AcquireOutcome.Empty empty -> Js.out(Plain.outcome("empty").build());
            case AcquireOutcome.Aborted aborted -> Js.out(Plain.outcome("aborted").build());
            case AcquireOutcome.Unknown unknown -> Js.out(Plain.unknown(unknown.reason()).build());
        };
    }

    @Override
    public JsonObject describe(QueueEvent event) {
        return switch (event) {
            case QueueEvent.Added added -> Plain.event("add", event).put("value", added.value())
                    .put("newlyAdded", added.newlyAdded()).put("returnedFrom", added.returnedFrom()).build();
            case QueueEvent.Acquired acquired -> Plain.event("acquire", event).put("acquireId", acquired.acquireId())
                    .put("value", acquired.value()).put("clientId", acquired.clientId()).build();
            case QueueEvent.Completed completed -> Plain.event("complete", event)
                    .put("acquireId", completed.acquireId()).put("value", completed.value()).build();
            case QueueEvent.LocalReleased released -> Plain.event("localRelease", event)
                    .put("acquireId", released.acquireId()).put("value", released.value())
                    .put("intentional", released.intentional()).build();
            case QueueEvent.Missed missed -> Plain.event("missed", event).build();
            case QueueEvent.Aborted aborted -> Plain.event("aborted", event).build();
        };
    }
}
