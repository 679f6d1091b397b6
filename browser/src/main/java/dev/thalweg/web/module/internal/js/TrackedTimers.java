package dev.thalweg.web.module.internal.js;

import dev.thalweg.platform.Subscription;
import dev.thalweg.platform.Timers;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.Set;

/** Timers that know their pending tasks. */
public final class TrackedTimers implements Timers {
    private final Timers timers;
    private final Set<Subscription> immediate = new LinkedHashSet<>();
    private final Set<Subscription> delayed = new LinkedHashSet<>();
    private boolean ended;

    public TrackedTimers(Timers timers) {
        this.timers = timers;
    }

    @Override
    public double now() {
        return timers.now();
    }

    @Override
    public Subscription schedule(double delayMillis, Runnable task) {
        if (ended && delayMillis > 0) {
            return () -> {};
        }
        Set<Subscription> pending = delayMillis > 0 ? delayed : immediate;
        Subscription[] timer = new Subscription[1];
        timer[0] = timers.schedule(delayMillis, () -> {
            pending.remove(timer[0]);
            task.run();
        });
        pending.add(timer[0]);
        return () -> {
            pending.remove(timer[0]);
            timer[0].cancel();
        };
    }

    @Override
    public void afterTurn(Runnable task) {
        timers.afterTurn(task);
    }

    /** Runs a task in a later turn of the event loop in which no task without a delay is pending. */
    public void whenIdle(Runnable task) {
        timers.schedule(0, () -> {
            if (immediate.isEmpty()) {
                task.run();
            } else {
                whenIdle(task);
            }
        });
    }

    /** Cancels all tasks with a delay, and ignores further ones. */
    public void end() {
        ended = true;
        new ArrayList<>(delayed).forEach(Subscription::cancel);
        delayed.clear();
    }
}
