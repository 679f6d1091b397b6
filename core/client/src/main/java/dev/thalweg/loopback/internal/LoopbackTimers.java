package dev.thalweg.loopback.internal;

import dev.thalweg.json.JsonValue;
import dev.thalweg.platform.Subscription;
import dev.thalweg.platform.Timers;
import java.util.PriorityQueue;

/**
 * A manual clock. Tasks run in the order of their times; those with the same time run in the order in which they were
 * scheduled.
 */
public final class LoopbackTimers implements Timers {
    private final PriorityQueue<Task> tasks = new PriorityQueue<>((a, b) -> a.due == b.due
            ? Integer.compare(a.order, b.order)
            : Double.compare(a.due, b.due));
    private double now;
    private int order;

    /**
     * Creates a clock.
     *
     * @param now the time in milliseconds since 1970
     */
    public LoopbackTimers(double now) {
        this.now = now;
    }

    /** Creates a clock with the time 0. */
    public LoopbackTimers() {
        this(0);
    }

    @Override
    public double now() {
        return now;
    }

    @Override
    public Subscription schedule(double delayMillis, Runnable task) {
        if (!(delayMillis >= 0)) {
            throw new IllegalArgumentException("delay must not be negative, was " + JsonValue.of(delayMillis).toJson());
        }
        Task entry = new Task(now + delayMillis, order++, task);
        tasks.add(entry);
        return () -> entry.cancelled = true;
    }

    /** Returns the number of scheduled tasks. */
    public int size() {
        dropCancelled();
        return tasks.size();
    }

    /** Returns whether a task is scheduled for a time or earlier. */
    public boolean dueBy(double moment) {
        dropCancelled();
        Task first = tasks.peek();
        return first != null && first.due <= moment;
    }

    /** Advances the clock and runs each task at its time. */
    public void advance(double millis) {
        double until = now + millis;
        while (runNext(until)) {
            // Tasks can schedule further tasks, which also run if their time has come.
        }
        now = Math.max(now, until);
    }

    /**
     * Advances the clock to the next task and runs it, unless it is scheduled after a time.
     *
     * @return whether a task was run
     */
    boolean runNext(double until) {
        if (!dueBy(until)) {
            return false;
        }
        Task next = tasks.remove();
        now = Math.max(now, next.due);
        next.task.run();
        return true;
    }

    /** Advances the clock without running tasks. No task must be scheduled for an earlier time. */
    void forwardTo(double moment) {
        now = Math.max(now, moment);
    }

    private void dropCancelled() {
        Task first = tasks.peek();
        while (first != null && first.cancelled) {
            tasks.remove();
            first = tasks.peek();
        }
    }

    private static final class Task {
        final double due;
        final int order;
        final Runnable task;
        boolean cancelled;

        Task(double due, int order, Runnable task) {
            this.due = due;
            this.order = order;
            this.task = task;
        }
    }
}
