package dev.thalweg.web.module.internal;

import dev.thalweg.container.DeferredEdit;
import dev.thalweg.container.RejectedEdit;
import dev.thalweg.container.UnsentEdit;
import dev.thalweg.container.internal.inbound.DeferredEdits;
import dev.thalweg.container.internal.work.RejectedEdits;
import dev.thalweg.web.module.internal.js.Js;
import dev.thalweg.web.module.internal.js.JsListeners;
import dev.thalweg.web.module.internal.store.JsStore;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.teavm.jso.JSBody;
import org.teavm.jso.JSObject;

/**
 * Passes rejected and deferred edits, and those that a document without a store cannot send, to their listeners as soon as
 * there are any. The containers that replace each other share it.
 */
final class JsUnsentEdits {
    final RejectedEdits rejections = new RejectedEdits();
    final JsReturnedWork returned = new JsReturnedWork();
    private final DeferredEdits deferrals = new DeferredEdits();
    private List<UnsentEdit> waiting = new ArrayList<>();
    private @Nullable JSObject listener;
    private boolean untold;
    void listen(JSObject function) {
        listener = Js.function(function, "listener");
        add(List.of(), 0, true);
    }

    /** Adds a listener for rejected edits, and returns a function that removes it. */
    JSObject onRejected(JSObject function) {
        JSObject checked = Js.function(function, "listener");
        return JsListeners.unsubscribe(
                rejections.add(edit -> tell(checked, edit.reason(), Js.out(RejectedEdits.rejection(edit).labels()),
                        JsStore.edits(edit.edits()))));
    }

    void rejected(RejectedEdit edit) {
        if (!rejections.tell(edit)) {
            JsStore.warn(RejectedEdits.failure(edit).message());
        }
    }

    @JSBody(params = {"listener", "reason", "labels", "edits"}, script = """
            listener(Object.assign({reason: reason, edits: edits}, labels));""")
    private static native void tell(JSObject listener, String reason, JSObject labels, JSObject edits);

    /** Adds a listener for deferred edits, and returns a function that removes it. */
    JSObject onDeferred(JSObject function) {
        JSObject checked = Js.function(function, "listener");
        return JsListeners.unsubscribe(deferrals.add(edit -> {
            if (edit == null) {
                tellNone(checked);
            } else {
                tellDeferred(checked, edit.reason(), edit.key(), edit.attempts(), JsStore.edits(edit.edits()),
                        JsListeners.function(edit::discard));
            }
        }));
    }

    void deferred(@Nullable DeferredEdit edit) {
        String warning = DeferredEdits.warning(edit);
        if (warning != null) {
            JsStore.warn(warning);
        }
        deferrals.tell(edit);
    }

    @JSBody(params = "listener", script = "listener(undefined);")
    private static native void tellNone(JSObject listener);

    @JSBody(params = {"listener", "reason", "key", "attempts", "edits", "discard"}, script = """
            listener({reason: reason, key: key || undefined, attempts: attempts, edits: edits, discard: discard});""")
    private static native void tellDeferred(JSObject listener, String reason, @Nullable String key, int attempts,
            JSObject edits, JSObject discard);

    /** Returns whether edits wait for the listener, and the application has not received them in another way. */
    boolean isUntold() {
        return untold && listener == null;
    }

    /**
     * Adds the edits from an index on.
     *
     * @param told whether the application receives them in another way, too
     */
    void add(List<UnsentEdit> edits, int from, boolean told) {
        untold |= !told && from < edits.size();
        for (int i = from; i < edits.size(); i++) {
            waiting.add(edits.get(i));
        }
        if (listener != null) {
            deliver(listener, JsStore.edits(waiting));
            waiting = new ArrayList<>();
        }
    }

    /* As with a store, the calls are asynchronous, and errors of the listener are logged. */
    @JSBody(params = {"listener", "edits"}, script = """
            edits.forEach(function(edit) {
              Promise.resolve(edit).then(listener).then(null, function(error) { console.error(error); });
            });""")
    private static native void deliver(JSObject listener, JSObject edits);
}
