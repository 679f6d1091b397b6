package dev.thalweg.replication.data;

import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Subscription;
import dev.thalweg.platform.Timers;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A call that waits until enough nodes have responded or a timeout expires. Each node counts once, and only if it was
 * asked.
 */
final class PendingCall {
    /** For a read: the latest epoch in the answers that have a value, or -1. */
    int latestEpoch = -1;
    /** For a write: whether a node had deleted the key before it got the write. */
    boolean deleted;

    private final TreeSet<String> missing;
    private final TreeSet<String> answered = new TreeSet<>();
    private final String self;
    private final int needed;
    private final Outcome<PendingCall> outcome;
    private @Nullable Subscription timeout;
    private boolean over;

    /**
     * Creates a waiting call.
     *
     * @param needed  the required number of responses, at least 1; this node is always one of them
     * @param outcome receives this call when enough nodes have responded or the timeout has expired
     */
    PendingCall(Collection<String> members, String self, int needed, Outcome<PendingCall> outcome) {
        missing = new TreeSet<>(members);
        missing.add(self);
        this.self = self;
        this.needed = needed;
        this.outcome = outcome;
    }

    /** Sets the timeout, unless the call has already ended. */
    void giveUp(Timers timers, double millis) {
        if (!over) {
            timeout = timers.schedule(millis, this::finish);
        }
    }

    void answered(String node) {
        if (!over && missing.remove(node)) {
            answered.add(node);
            if (isEnough()) {
                finish();
            }
        }
    }

    boolean isOver() {
        return over;
    }

    /** Returns whether the required number of nodes has responded. */
    boolean isEnough() {
        return answered.size() >= needed && answered.contains(self);
    }

    /** Returns the nodes that have responded, in order. */
    List<String> answered() {
        return new ArrayList<>(answered);
    }

    /** Returns the nodes that have not responded, in order. */
    List<String> missing() {
        return new ArrayList<>(missing);
    }

    /** Ends the call with a failure, unless it has already ended. */
    void fail(Failure failure) {
        if (!over) {
            end();
            outcome.failed(failure);
        }
    }

    private void finish() {
        end();
        outcome.succeeded(this);
    }

    private void end() {
        over = true;
        if (timeout != null) {
            timeout.cancel();
        }
    }
}
