package dev.thalweg.web.module;

import dev.thalweg.container.internal.Mergeable;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Platform;
import dev.thalweg.platform.Subscription;
import dev.thalweg.platform.Timers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.teavm.jso.JSBody;
import org.teavm.jso.JSClass;
import org.teavm.jso.JSExport;
import org.teavm.jso.JSObject;
import org.teavm.jso.core.JSPromise;

/** The JavaScript class {@code Draft}: a private copy of a document. */
@JSClass(name = "Draft")
public final class JsDraft extends JsContainer {
    private final Mergeable copy;
    private final Timers timers;
    /* The calls of close() that wait for the end of a merge. */
    private final List<Runnable> closing = new ArrayList<>();

    JsDraft(Mergeable copy, Platform platform, Map<String, JsTypedStructure> typed) {
        super(copy.container(), platform, typed);
        this.copy = copy;
        timers = platform.timers();
    }

    @JSExport
    public JSPromise<Object> merge() {
        return send(false);
    }

    @JSExport
    public JSPromise<Object> mergeIfUnchanged() {
        return send(true);
    }

    private JSPromise<Object> send(boolean ifUnchanged) {
        return JsPromises.<Integer>start(Js.undefined(), outcome -> copy.merge(ifUnchanged, new Outcome<>() {
            @Override
            public void succeeded(Integer sequenceNumber) {
                outcome.succeeded(sequenceNumber);
                end();
                finishClosing();
            }

            @Override
            public void failed(Failure failure) {
                outcome.failed(failure);
                finishClosing();
            }
        }), sequenceNumber -> number(sequenceNumber));
    }

    @JSBody(params = "value", script = "return value;")
    private static native JSObject number(int value);

    @Override
    void awaitEdits(Runnable finish) {
        if (!copy.merging() || copy.container().disposed()) {
            finish.run();
            return;
        }
        Subscription timeout = timers.schedule(CLOSE_MILLIS, this::finishClosing);
        closing.add(() -> {
            timeout.cancel();
            finish.run();
        });
    }

    private void finishClosing() {
        while (!closing.isEmpty()) {
            closing.remove(0).run();
        }
    }

    @Override
    public boolean isReadOnly() {
        return copy.merging() || super.isReadOnly();
    }
}
