package dev.thalweg.web.platform;

import dev.thalweg.platform.Subscription;
import dev.thalweg.platform.Timers;
import org.teavm.jso.JSBody;
import org.teavm.jso.browser.TimerHandler;
import org.teavm.jso.browser.Window;

/** The browser's clock and timers. */
public final class BrowserTimers implements Timers {
    private static final double TOLERANCE = 1_000;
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
        int timer = Window.setTimeout(task::run, delayMillis);
        return () -> Window.clearTimeout(timer);
    }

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

    @JSBody(script = "return performance.timeOrigin + performance.now();")
    private static native double awake();

    @JSBody(script = "return Date.now();")
    private static native double wall();
}
