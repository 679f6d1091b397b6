package dev.thalweg.container.internal.connection;

import java.util.ArrayList;
import java.util.List;

/** Delays tasks, such as the calls of listeners, while the state of the container is only partly changed. */
public final class DelayedTasks {
    private final Connection connection;
    private final Events events;
    private final List<Runnable> delayed = new ArrayList<>();
    private boolean processing;

    public DelayedTasks(Connection connection, Events events) {
        this.connection = connection;
        this.events = events;
    }

    /**
     * Runs a task after the current message has been processed, or after all pending operations have been resubmitted.
     * If neither is in progress, it runs immediately.
     */
    public void afterMessage(Runnable work) {
        if (processing) {
            delayed.add(work);
        } else {
            work.run();
        }
    }

    /** Runs work during which {@link #afterMessage} delays tasks. */
    public void withDelayedTasks(Runnable work) {
        processing = true;
        try {
            work.run();
        } finally {
            processing = false;
        }
        runDelayed();
    }

    private void runDelayed() {
        if (delayed.isEmpty()) {
            return;
        }
        List<Runnable> due = new ArrayList<>(delayed);
        delayed.clear();
        for (Runnable work : due) {
            if (!connection.closed()) {
                try {
                    work.run();
                } catch (Throwable e) {
                    events.failed(e);
                }
            }
        }
    }
}
