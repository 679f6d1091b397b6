package dev.thalweg.server.internal.session;

import dev.thalweg.platform.Subscription;

/** An event loop: runs short tasks one after another in the order of their submission. */
public interface Loop {
    /** Returns whether the caller is a task of this loop. */
    boolean inside();

    /** Runs a task after those submitted before. */
    void execute(Runnable task);

    /** Runs a task after a delay. */
    Subscription after(long millis, Runnable task);

    /** Runs a task immediately if the caller is in the loop, otherwise after the tasks submitted before. */
    default void run(Runnable task) {
        if (inside()) {
            task.run();
        } else {
            execute(task);
        }
    }
}
