package dev.thalweg.web.platform;

import dev.thalweg.platform.Subscription;
import dev.thalweg.platform.Timers;
import dev.thalweg.platform.internal.WakeUps;
import org.teavm.jso.JSBody;
import org.teavm.jso.JSFunctor;
import org.teavm.jso.JSObject;
import org.teavm.jso.browser.TimerHandler;

/** The browser's clock and timers. */
public final class BrowserTimers implements Timers, WakeUps {
    private static final double TOLERANCE = 1_000;
    /* A longer timeout would expire at once. */
    private static final double MAX_DELAY = Integer.MAX_VALUE;
    private double slept;

    /*
     * The time is that of performance.now(), because Date.now() can be set back, which would delay timers. But
     * performance.now() may stop while the computer sleeps: then the difference to Date.now() is added.
     */
    @Override
    public double now() {
        double awake = awake() + slept;
        double wall = wall();
        if (wall <= awake + TOLERANCE) {
            return awake;
        }
        slept += wall - awake;
        return wall;
    }

    @Override
    public Subscription schedule(double delayMillis, Runnable task) {
        if (delayMillis > MAX_DELAY) {
            Subscription[] part = new Subscription[1];
            part[0] = schedule(MAX_DELAY, () -> part[0] = schedule(delayMillis - MAX_DELAY, task));
            return () -> part[0].cancel();
        }
        JSObject timer = outsideZone(bound -> setTimeout(bound, delayMillis), task::run);
        return () -> clearTimeout(timer);
    }

    @JSBody(params = {"task", "millis"}, script = "return setTimeout(task, millis);")
    private static native JSObject setTimeout(JSObject task, double millis);

    @JSBody(params = "timer", script = "clearTimeout(timer);")
    private static native void clearTimeout(JSObject timer);

    @JSFunctor
    private interface Start extends JSObject {
        JSObject timerFor(JSObject task);
    }

    /*
     * With Zone.js, an Angular application is not stable while a timer of its zone runs, and each edit starts one. The
     * task itself returns to that zone, so that Angular still notices what the application's listeners change.
     */
    @JSBody(params = {"start", "task"}, script = """
            var zones = globalThis.Zone, root = zones && zones.root;
            return root ? root.run(start, null, [zones.current.wrap(task, 'thalweg')]) : start(task);""")
    private static native JSObject outsideZone(Start start, TimerHandler task);

    @Override
    public void afterTurn(Runnable task) {
        afterMicrotasks(task::run);
    }

    /*
     * A timer would run after the events that are waiting. No hook marks the end of the microtasks, so a chain of them
     * lets code continue first that awaits settled promises.
     */
    @JSBody(params = "task", script = """
            var left = 50;
            function next() { if (left-- > 0) Promise.resolve().then(next); else task(); }
            next();""")
    private static native void afterMicrotasks(TimerHandler task);

    @Override
    public Subscription onWakeUp(Runnable listener) {
        JSObject watch = outsideZone(BrowserTimers::watch, listener::run);
        return () -> abort(watch);
    }

    @Override
    public boolean isUnattended() {
        return unattended();
    }

    /* backend/attendance.ts sets this function, and sends the event thalweg-resume. */
    @JSBody(script = "var test = globalThis[Symbol.for('thalweg.unattended')]; return !!test && test();")
    private static native boolean unattended();

    /*
     * No event reports a sleep during which the page stays visible, but it leaves a gap between two runs of a timer. A
     * hidden page has such gaps anyway, and is checked when it becomes visible. Simulated pages in Node.js must not keep
     * their process alive.
     */
    @JSBody(params = "listener", script = """
            var control = new AbortController(), page = globalThis.document, last = Date.now();
            if (page && globalThis.addEventListener) {
              var always = function() { listener(); }, wake = function() { if (!page.hidden) listener(); };
              var timer = setInterval(function() {
                var before = last;
                last = Date.now();
                if (last - before > 10000) wake();
              }, 1000);
              if (timer.unref) timer.unref();
              addEventListener('online', always);
              addEventListener('thalweg-resume', always);
              page.addEventListener('visibilitychange', wake);
              control.signal.onabort = function() {
                clearInterval(timer);
                removeEventListener('online', always);
                removeEventListener('thalweg-resume', always);
                page.removeEventListener('visibilitychange', wake);
              };
            }
            return control;""")
    private static native JSObject watch(JSObject listener);

    @JSBody(params = "control", script = "control.abort();")
    private static native void abort(JSObject control);

    @JSBody(script = "return performance.timeOrigin + performance.now();")
    private static native double awake();

    @JSBody(script = "return Date.now();")
    private static native double wall();
}
