package dev.thalweg.teavm.internal.page;

import dev.thalweg.jvm.internal.platform.Loop;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Subscription;
import dev.thalweg.platform.Timers;
import dev.thalweg.platform.internal.WakeUps;
import dev.thalweg.web.platform.BrowserTimers;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.function.Consumer;

/** The event loop of the page. All code runs on it, so every caller is inside. */
public final class PageLoop implements Loop, WakeUps {
    private final BrowserTimers timers;
    /* The timers without a delay that have not run, of all loops that share this one. */
    private final Set<Object> due;
    private Subscription traps = () -> {};
    private boolean ended;

    public PageLoop() {
        this(new BrowserTimers(), new HashSet<>());
    }

    private PageLoop(BrowserTimers timers, Set<Object> due) {
        this.timers = timers;
        this.due = due;
    }

    @Override
    public double now() {
        return timers.now();
    }

    @Override
    public Subscription schedule(double delayMillis, Runnable task) {
        if (!(delayMillis >= 0)) {
            throw new IllegalArgumentException("the delay must be at least 0 ms, was " + delayMillis);
        }
        Object key = new Object();
        if (delayMillis == 0) {
            due.add(key);
        }
        Subscription timer = timers.schedule(delayMillis, () -> {
            due.remove(key);
            run(task);
        });
        return () -> {
            due.remove(key);
            timer.cancel();
        };
    }

    @Override
    public void afterTurn(Runnable task) {
        timers.afterTurn(() -> run(task));
    }

    @Override
    public void execute(Runnable task) {
        var _ = schedule(0, task);
    }

    private void run(Runnable task) {
        try {
            if (!ended) {
                task.run();
            }
        } catch (Throwable e) {
            ConsoleLog.print(System.Logger.Level.ERROR, "a task of the client failed", e);
        }
    }

    @Override
    public boolean inside() {
        return true;
    }

    @Override
    public boolean ended() {
        return ended;
    }

    @Override
    public void end() {
        ended = true;
        traps.cancel();
    }

    @Override
    public Loop share() {
        return new PageLoop(timers, due);
    }

    @Override
    public boolean hasDueTasks() {
        return !due.isEmpty();
    }

    /* A wrapper would hide WakeUps from the container. */
    @Override
    public Timers strict() {
        return this;
    }

    /* The future itself refuses to wait. */
    @Override
    public void beforeWaiting(Future<?> future) {}

    @Override
    public void onTrap(Consumer<Failure> listener) {
        traps = Traps.subscribe(failure -> execute(() -> listener.accept(failure)));
    }

    @Override
    public Subscription onWakeUp(Runnable listener) {
        return timers.onWakeUp(() -> run(listener));
    }

    @Override
    public boolean isUnattended() {
        return timers.isUnattended();
    }
}
