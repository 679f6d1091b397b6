package dev.thalweg.platform;

/** A clock and a scheduler. Tasks run one after another on the client's thread. */
public interface Timers {
    /** Returns the current time in milliseconds since 1970-01-01 UTC, possibly with a fraction. */
    double now();

    /** Runs a task once after a delay in milliseconds. With a delay of 0 it runs after the current task. */
    Subscription schedule(double delayMillis, Runnable task);

    /**
     * Runs a task when the current one has ended, before other tasks that are waiting. By default, it is scheduled without a
     * delay, so it runs after them. Not API: it is public only for other packages of Thalweg.
     */
    default void afterTurn(Runnable task) {
        schedule(0, task);
    }

    /**
     * Called before each edit. Where a program has several threads, an implementation throws an {@link IllegalStateException} if
     * the caller is not on the client's thread.
     */
    default void requireThread() {}
}
