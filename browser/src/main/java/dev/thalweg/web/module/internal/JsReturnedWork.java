package dev.thalweg.web.module.internal;

import dev.thalweg.container.Container;
import dev.thalweg.web.module.internal.js.Js;
import dev.thalweg.web.module.internal.js.JsListeners;
import dev.thalweg.web.module.internal.store.JsStore;
import java.util.function.Function;
import org.teavm.jso.JSBody;
import org.teavm.jso.JSObject;

/** Passes returned work to the listener of {@code onReturnedWork} and to those of {@code watchReturnedWork}. */
final class JsReturnedWork {
    private final JSObject state = create();
    private boolean listening;

    /**
     * Makes the work of a container and of its replacements arrive here.
     *
     * @param wrap returns the JavaScript object of a container
     */
    void follow(Container container, Function<Container, JsContainer> wrap) {
        if (!listening) {
            listening = true;
            container.onReturnedWork(work -> add(state, wrap.apply(work.document()), JsStore.edits(work.edits()),
                    work.reason(), JsListeners.function(work::dismiss)));
        }
    }

    boolean isFollowed() {
        return listening;
    }

    /** @param stored whether a store keeps the work, so that the listener also receives earlier work */
    void listen(JSObject listener, boolean stored) {
        listen(state, Js.function(listener, "listener"), stored);
    }

    /** Adds a listener for the list of work, and returns a function that removes it. */
    JSObject watch(JSObject listener) {
        return watch(state, Js.function(listener, "listener"));
    }

    /** Empties the list, because the store has discarded the work. */
    void clear() {
        clear(state);
    }

    /* A program without a store and a watcher need not dismiss its work, so that is not kept. */
    @JSBody(script = """
            var state = {list: [], watchers: new Set()};
            state.tell = function(watcher) {
              try { watcher(state.list); } catch (error) { console.error(error); }
            };
            state.set = function(list) {
              state.list = list;
              state.watchers.forEach(state.tell);
            };
            return state;""")
    private static native JSObject create();

    @JSBody(params = {"state", "seen", "edits", "reason", "dismiss"}, script = """
            var work = {document: seen, edits: edits, reason: reason, dismiss: function() {
              dismiss();
              state.set(state.list.filter(function(other) { return other !== work; }));
            }};
            if (state.keeps) state.set(state.list.concat(work)); else dismiss();
            if (state.listener) (0, state.listener)(work);""")
    private static native void add(JSObject state, Object seen, JSObject edits, String reason, JSObject dismiss);

    @JSBody(params = {"state", "listener", "stored"}, script = """
            state.listener = listener;
            if (stored) {
              state.keeps = true;
              state.list.forEach(function(work) { state.tell(function() { listener(work); }); });
            }""")
    private static native void listen(JSObject state, JSObject listener, boolean stored);

    @JSBody(params = {"state", "listener"}, script = """
            var own = function(list) { listener(list); };
            state.keeps = true;
            state.tell(own);
            state.watchers.add(own);
            return function() { state.watchers.delete(own); };""")
    private static native JSObject watch(JSObject state, JSObject listener);

    @JSBody(params = "state", script = "state.set([]);")
    private static native void clear(JSObject state);
}
