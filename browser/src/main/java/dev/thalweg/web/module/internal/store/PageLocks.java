package dev.thalweg.web.module.internal.store;

import dev.thalweg.web.module.internal.js.Js;
import java.util.function.Consumer;
import org.teavm.jso.JSBody;
import org.teavm.jso.JSFunctor;
import org.teavm.jso.JSObject;

/**
 * The Web Locks by which a page shows others that it still uses a stream or a record. A duplicated tab has a copy of the records of a
 * live one. Insecure origins have no locks.
 */
public final class PageLocks {
    /* A page that has just ended may still have its lock. */
    private static final int PATIENCE_MILLIS = 2_000;

    @JSFunctor
    interface Locked extends JSObject {
        void accept(JSObject release);
    }

    private PageLocks() {}

    /** Finds out whether the page of a record has ended. If so, no other page learns that before the listener has returned. */
    public static void whenLeft(String key, Consumer<Boolean> listener) {
        if (!exist()) {
            listener.accept(true);
            return;
        }
        lock(key, PATIENCE_MILLIS, release -> {
            if (!Js.missing(release)) {
                // That takes effect after the listener.
                unlock(release);
            }
            listener.accept(!Js.missing(release));
        });
    }

    /** Keeps other pages from taking a record, until the returned function is called. */
    @JSBody(params = "key", script = """
            var release, released = new Promise(function(resolve) { release = resolve; });
            if (globalThis.navigator && navigator.locks) navigator.locks.request(key, function() { return released; }).catch(function() {});
            return function() { release(); };""")
    public static native JSObject hold(String key);

    @JSBody(script = "return !!(globalThis.navigator && navigator.locks);")
    static native boolean exist();

    /*
     * If the browser refuses to use locks, every claim succeeds. WebKit takes the locks of a page in the back/forward cache
     * away, and rejects their requests when the page is shown again. In a busy page, the timer would overtake a
     * lock that was granted long ago. The answer to a query comes after that.
     */
    @JSBody(params = {"name", "patience", "locked"}, script = """
            var answer = function(release) { queueMicrotask(function() { locked(release); }); };
            var held, waiting = new AbortController(), giveUp = function() { waiting.abort(); };
            var timer = patience && setTimeout(function() { navigator.locks.query().then(giveUp, giveUp); }, patience);
            var request = function(options) {
              var granted;
              navigator.locks.request(name, options, function(lock) {
                granted = lock;
                clearTimeout(timer);
                if (!lock) { answer(null); } else if (!held) { held = new Promise(answer); }
                return held;
              }).catch(function() {
                if (granted) { request({}); } else if (!held) { answer(waiting.signal.aborted ? null : function() {}); }
              });
            };
            request(patience ? { signal: waiting.signal } : { ifAvailable: true });""")
    static native void lock(String name, int patience, Locked locked);

    @JSBody(params = "release", script = "release();")
    static native void unlock(JSObject release);
}
