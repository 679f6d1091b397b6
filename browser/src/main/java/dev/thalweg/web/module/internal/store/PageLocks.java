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
        if (exist()) {
            whenLeft(key, PATIENCE_MILLIS, listener);
        } else {
            listener.accept(true);
        }
    }

    private static void whenLeft(String key, int patience, Consumer<Boolean> listener) {
        lock(key, patience, release -> {
            if (!Js.missing(release)) {
                // That takes effect after this task.
                unlock(release);
                listener.accept(true);
            } else if (patience > 0) {
                // In a busy page, the timeout can overtake the lock.
                whenLeft(key, 0, listener);
            } else {
                listener.accept(false);
            }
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
     * away, and rejects their requests when the page is shown again.
     */
    @JSBody(params = {"name", "patience", "locked"}, script = """
            var answer = function(release) { queueMicrotask(function() { locked(release); }); };
            var unlocked = function(error) { answer(error && error.name === 'TimeoutError' ? null : function() {}); };
            var held;
            var request = function(options) {
              var granted;
              navigator.locks.request(name, options, function(lock) {
                granted = lock;
                if (!lock) { answer(null); } else if (!held) { held = new Promise(answer); }
                return held;
              }).catch(function(error) {
                if (granted) { request({}); } else if (!held) { unlocked(error); }
              });
            };
            request(patience ? { signal: AbortSignal.timeout(patience) } : { ifAvailable: true });""")
    static native void lock(String name, int patience, Locked locked);

    @JSBody(params = "release", script = "release();")
    static native void unlock(JSObject release);
}
