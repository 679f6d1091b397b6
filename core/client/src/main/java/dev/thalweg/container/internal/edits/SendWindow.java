package dev.thalweg.container.internal.edits;

import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * Limits the batches in flight after a rejection, because the service ignores all that follow a rejected one. The limit
 * begins at 1 and grows by 1 with each acknowledgement. So a rejection wastes no more batches than were accepted since the
 * previous one.
 */
public final class SendWindow {
    /** Whether all batches wait for a later task of the event loop, because sending earlier ones has taken long. */
    boolean interrupted;
    private final PendingState pending;
    /* The newest pending batches, which wait for room. They keep their reference sequence numbers. */
    private final ArrayDeque<PendingBatch> waiting;
    /* 0 for no limit. */
    private int limit;

    SendWindow(PendingState pending) {
        this.pending = pending;
        waiting = pending.waiting;
    }

    public void rejected() {
        limit = 1;
    }

    void acknowledged() {
        limit += limit > 0 ? 1 : 0;
    }

    /** Removes the limit, because nothing is pending. */
    void open() {
        limit = 0;
    }

    /** Returns whether the newest pending batch can be sent now. Otherwise it waits for {@link #next}. */
    boolean admits(PendingBatch batch) {
        if (!interrupted && waiting.isEmpty() && (limit == 0 || pending.batches.size() <= limit)) {
            return true;
        }
        waiting.add(batch);
        return false;
    }

    /** Removes and returns a waiting batch for which there is room now, or null. */
    @Nullable
    PendingBatch next() {
        return !interrupted && (limit == 0 || pending.batches.size() - waiting.size() < limit) ? waiting.pollFirst()
                : null;
    }
}
