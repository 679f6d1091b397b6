package dev.thalweg.service.simulation;

import dev.thalweg.platform.Subscription;
import dev.thalweg.platform.Timers;
import dev.thalweg.server.internal.session.Loop;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.PriorityQueue;
import java.util.function.BooleanSupplier;

/** The simulated clock. It runs the tasks of all programs on the caller's thread, in the order of their times. */
final class Scheduler {
    /** The time at which a run begins, in milliseconds since 1970. It is years before any real time. */
    static final double START = 1e12;

    /* Far more than a run needs. */
    private static final int MAX_TASKS = 1_000_000;

    private static final class Task implements Comparable<Task> {
        final double due;
        final int order;
        final Program program;
        final Runnable work;
        boolean cancelled;

        Task(double due, int order, Program program, Runnable work) {
            this.due = due;
            this.order = order;
            this.program = program;
            this.work = work;
        }

        @Override
        public int compareTo(Task other) {
            return due == other.due ? Integer.compare(order, other.order) : Double.compare(due, other.due);
        }
    }

    private final Thread thread = Thread.currentThread();
    private final PriorityQueue<Task> tasks = new PriorityQueue<>();
    private final Deque<Runnable> following = new ArrayDeque<>();
    private double now = START;
    private int scheduled;
    private int started;
    private Program current;

    /** An event loop. No task of it runs after it has ended. */
    final class Program implements Timers, Loop {
        private boolean ended;

        @Override
        public double now() {
            return now;
        }

        @Override
        public Subscription schedule(double delayMillis, Runnable work) {
            if (Thread.currentThread() != thread) {
                throw new IllegalStateException("a thread of the product has entered the simulation");
            }
            Task task = new Task(now + delayMillis, scheduled++, this, work);
            tasks.add(task);
            return () -> task.cancelled = true;
        }

        @Override
        public void afterTurn(Runnable work) {
            if (inside()) {
                following.add(work);
            } else {
                schedule(0, work);
            }
        }

        @Override
        public boolean inside() {
            return current == this;
        }

        @Override
        public void execute(Runnable work) {
            schedule(0, work);
        }

        @Override
        public Subscription after(long millis, Runnable work) {
            return schedule(millis, work);
        }

        /** Runs one turn of this loop now. */
        void turn(Runnable work) {
            Program outer = current;
            current = this;
            try {
                for (Runnable next = work; next != null && !ended; next = following.poll()) {
                    next.run();
                }
            } finally {
                following.clear();
                current = outer;
            }
        }

        void end() {
            ended = true;
        }

        boolean ended() {
            return ended;
        }
    }

    Program start() {
        return new Program();
    }

    long now() {
        return (long) now;
    }

    /** Returns the number of tasks that have run. */
    int started() {
        return started;
    }

    void advance(double millis) {
        until(() -> false, millis);
    }

    /** Runs tasks until a condition holds, but at most for a time. A task that blocks calls this, too. */
    boolean until(BooleanSupplier condition, double millis) {
        double end = now + millis;
        while (!condition.getAsBoolean()) {
            if (tasks.isEmpty() || tasks.peek().due > end) {
                now = Math.max(now, end);
                return false;
            }
            if (scheduled > MAX_TASKS) {
                throw new Violation(Invariant.ENDS, "the programs are still busy after " + MAX_TASKS + " tasks");
            }
            Task next = tasks.remove();
            if (!next.cancelled && !next.program.ended) {
                now = Math.max(now, next.due);
                started++;
                next.program.turn(next.work);
            }
        }
        return true;
    }

    /** Drops all tasks. */
    void clear() {
        tasks.clear();
        scheduled = 0;
    }

    /** Lets time pass while all machines sleep. The timers that are due by then run late. */
    void skip(double millis) {
        now += millis;
    }
}
