package dev.thalweg.web.platform.internal;

import org.jspecify.annotations.Nullable;
import org.teavm.jso.JSBody;
import org.teavm.jso.JSFunctor;
import org.teavm.jso.JSObject;

/**
 * Locks by name that one page of an origin holds at a time, until it is closed (Web Locks). They are available in
 * secure contexts only: over HTTPS or from the same machine.
 */
public final class BrowserLocks {
    private BrowserLocks() {}

    /** Receives the result of a lock request. */
    @JSFunctor
    public interface Claimed extends JSObject {
        void accept(boolean held);
    }

    /** Called when a lock is free. */
    @JSFunctor
    public interface Freed extends JSObject {
        void accept();
    }

    /** Whether locks are available. */
    @JSBody(script = "return !!navigator.locks;")
    public static native boolean exist();

    /**
     * Acquires a lock until the page is closed.
     *
     * @param patience how long to wait for another holder, in milliseconds; 0 to fail immediately
     */
    @JSBody(params = {"name", "patience", "claimed"}, script = """
            var options = patience > 0 ? { signal: AbortSignal.timeout(patience) } : { ifAvailable: true };
            navigator.locks.request(name, options, function(lock) {
              setTimeout(function() { claimed(!!lock); }, 0);
              return lock ? new Promise(function() {}) : undefined;
            }).catch(function() { setTimeout(function() { claimed(false); }, 0); });
            """)
    public static native void claim(String name, double patience, Claimed claimed);

    /** Receives the function that releases a lock, or null if the lock was not acquired. */
    @JSFunctor
    public interface Held extends JSObject {
        void accept(@Nullable JSObject release);
    }

    /** Acquires a lock until the page is closed or the lock is released. Fails immediately if another page holds it. */
    @JSBody(params = {"name", "held"}, script = """
            navigator.locks.request(name, { ifAvailable: true }, function(lock) {
              if (!lock) {
                setTimeout(function() { held(null); }, 0);
                return;
              }
              return new Promise(function(release) { setTimeout(function() { held(release); }, 0); });
            });
            """)
    public static native void hold(String name, Held held);

    /** Checks whether a lock is free, without acquiring it. */
    @JSBody(params = {"name", "free"}, script = """
            navigator.locks.request(name, { mode: 'shared', ifAvailable: true }, function(lock) {
              setTimeout(function() { free(!!lock); }, 0);
            });
            """)
    public static native void ask(String name, Claimed free);

    /** Waits until a lock is free, without acquiring it. */
    @JSBody(params = {"name", "freed"}, script = """
            navigator.locks.request(name, { mode: 'shared' }, function() { setTimeout(freed, 0); });
            """)
    public static native void await(String name, Freed freed);
}
