package dev.thalweg.container.internal.connection;

import dev.thalweg.platform.Timers;
import java.util.ArrayList;
import java.util.List;

/** Tracks a run: the messages that are processed in one go. Work can be postponed until it ends. */
/*
 * A client that reconnects with pending edits works in slices, so that its page keeps responding. Each slice ends by
 * notifying the listeners of a tree, although that applies all pending commits again: otherwise a click between two
 * slices would act on rows that have moved. The total is not linear if both sides have moved or removed many elements
 * of one array, because Fluid's format makes an insertion next to an emptied place name all places that were emptied
 * since.
 */
public final class MessageRuns {
    /** The time after which a run that may be interrupted lets other tasks of the event loop run, in milliseconds. */
    private static final double SLICE_MILLIS = 25;

    private final Timers timers;
    private final List<Runnable> postponed = new ArrayList<>();
    private int depth;
    /* When the present run should be interrupted, and when the previous one was; -1 if there is no such time. */
    private double deadline = -1;
    private double interruptedAt = -1;

    MessageRuns(Timers timers) {
        this.timers = timers;
    }

    /** Runs a task that processes messages, and then the postponed ones. Nested calls belong to the same run. */
    public void run(Runnable messages) {
        depth++;
        try {
            messages.run();
        } finally {
            if (--depth == 0) {
                deadline = -1;
                runPostponed();
            }
        }
    }

    /** Runs a task that does not throw at the end of the run, or immediately if there is none. */
    public void postpone(Runnable task) {
        postponed.add(task);
        if (depth == 0) {
            runPostponed();
        }
    }

    /** Runs the postponed tasks now. No message may be applied partially. */
    public void runPostponed() {
        while (!postponed.isEmpty()) {
            postponed.remove(0).run();
        }
    }

    /**
     * Called between two messages. If the run has taken long enough, schedules a task that continues, and returns true.
     */
    public boolean interrupt(Runnable resume) {
        double now = timers.now();
        if (deadline < 0) {
            // A run takes at least as long as the interruption before it, so interruptions at most double the time.
            // They are long if the postponed work is, and in hidden pages, whose timers are throttled.
            deadline = now + Math.max(SLICE_MILLIS, interruptedAt < 0 ? 0 : now - interruptedAt);
            interruptedAt = -1;
        }
        if (now < deadline) {
            return false;
        }
        timers.schedule(0, () -> {
            interruptedAt = now;
            resume.run();
            interruptedAt = interruptedAt == now ? -1 : interruptedAt;
        });
        return true;
    }
}
