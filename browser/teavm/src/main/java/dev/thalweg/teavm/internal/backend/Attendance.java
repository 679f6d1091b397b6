package dev.thalweg.teavm.internal.backend;

import org.teavm.jso.JSBody;
import org.teavm.jso.JSObject;

/**
 * Pauses a page that nobody has used for the timeout of its session. Each request for a token would keep that session alive.
 * The state is that of {@code backend/attendance.ts}, so that a page with both gets each event once.
 */
final class Attendance {
    private static final JSObject PAGE = state();
    private static final JSObject EXCEEDS = exceeds(PAGE);
    private static boolean watching;

    private Attendance() {}

    /** Notes what a backend has said about its session: 0 if it has none. Workers have no user to wait for. */
    static void noteTimeout(String backend, double seconds) {
        if (note(PAGE, backend, seconds) && !watching) {
            watching = true;
            watch(PAGE, EXCEEDS);
        }
    }

    /** Returns whether the page must send no request to a backend. The first such result after a use announces the pause. */
    static boolean pauses(String backend) {
        return announce(PAGE, EXCEEDS, backend);
    }

    @JSBody(script = """
            var name = Symbol.for('thalweg.attendance');
            return globalThis[name] = globalThis[name] || { timeouts: new Map() };""")
    private static native JSObject state();

    @JSBody(params = "page", script = """
            return function(timeout) {
              return Date.now() - page.used >= timeout
                  && !document.head.querySelector('meta[name=thalweg-session][content=keep-alive]');
            };""")
    private static native JSObject exceeds(JSObject page);

    @JSBody(params = {"page", "backend", "seconds"}, script = """
            if (!globalThis.document || !(seconds > 0)) {
              page.timeouts.delete(backend);
              return false;
            }
            page.timeouts.set(backend, seconds * 1000);
            if (page.used === undefined) page.used = Date.now();
            return true;""")
    private static native boolean note(JSObject page, String backend, double seconds);

    /* A listener may edit, and the caller may be a client in the middle of a message. */
    @JSBody(params = {"page", "exceeds", "backend"}, script = """
            var paused = exceeds(page.timeouts.get(backend));
            if (paused && !page.isAnnounced) {
              page.isAnnounced = true;
              setTimeout(function() { dispatchEvent(new Event('thalweg-pause')); });
            }
            return paused;""")
    private static native boolean announce(JSObject page, JSObject exceeds, String backend);

    /*
     * Screen readers and dictation can work without keys or a pointer. Becoming visible is no use, because kiosks rotate their
     * tabs. The events of a frame do not reach the page, and Firefox names the frame only after the blur. BrowserTimers reads
     * the global function.
     */
    @JSBody(params = {"page", "exceeds"}, script = """
            var unattended = function() { return Array.from(page.timeouts.values()).some(exceeds); };
            var use = function(event) {
              if (event.isTrusted) {
                var returned = unattended();
                page.used = Date.now();
                page.isAnnounced = false;
                if (returned) dispatchEvent(new Event('thalweg-resume'));
              }
            };
            var watch = function(view) {
              ['keydown', 'pointerdown', 'pointermove', 'wheel', 'click', 'input', 'pageshow'].forEach(function(type) {
                view.addEventListener(type, use, { capture: true, passive: true });
              });
              view.addEventListener('blur', watchFrame);
            };
            var watchFrame = function(event) {
              var view = event.currentTarget;
              setTimeout(function() {
                var active = view.document.activeElement, inner = active && active.contentDocument;
                if (inner && inner.defaultView) watch(inner.defaultView);
              });
            };
            globalThis[Symbol.for('thalweg.unattended')] = unattended;
            watch(window);""")
    private static native void watch(JSObject page, JSObject exceeds);
}
