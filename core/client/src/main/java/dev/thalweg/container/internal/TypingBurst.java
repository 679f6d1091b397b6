package dev.thalweg.container.internal;

import dev.thalweg.platform.Subscription;
import dev.thalweg.text.internal.SuggestionKeys;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Collects the edits of one string for the typing interval, so that they are sent as one batch. */
/*
 * All operations of a batch have the same reference sequence number, so incoming messages are held meanwhile. A burst
 * exists only while the connection sends. At other times, each key is a batch, which a store gets at once, and the
 * resubmission joins these.
 */
public final class TypingBurst {
    /** The time without a key that ends a series, in milliseconds. */
    public static final int PAUSE = 1_000;

    /** In milliseconds; 0 if nothing is collected. */
    int interval;
    /** Newer than all pending batches, and older than the operations of the {@link Outbox}. */
    public List<PendingOp> operations = new ArrayList<>();
    private final ContainerRuntime container;
    private @Nullable Subscription timer;
    private Subscription hold = () -> {};
    private int bytes;
    /* The text of the latest edit, or null if that was no typing. */
    private PendingOp.@Nullable Owner text;
    private double typedAt;
    private int series;
    /* The series of the collected operations. */
    private int collected;

    TypingBurst(ContainerRuntime container) {
        this.container = container;
    }

    /** Returns whether a resubmitted batch continues the typing of the one before it. */
    boolean joins(PendingBatch previous, PendingBatch batch) {
        List<PendingOp> earlier = previous.operations;
        return interval > 0 && !earlier.isEmpty() && isTyping(earlier, earlier.get(0))
                && isTyping(batch.operations, earlier.get(0));
    }

    /* The service rejects a decision on a suggestion if another user was faster, which must not cost the keys around it. */
    private static boolean isTyping(List<PendingOp> batch, PendingOp first) {
        for (PendingOp operation : batch) {
            if (operation.owner() != first.owner() || !RejectedTyping.editsText(operation)
                    || operation.knownText().contains(SuggestionKeys.DECIDED)) {
                return false;
            }
        }
        return true;
    }

    /**
     * Notes the operations of a turn or a transaction. A series consists of the keys in one text, up to a pause or another
     * edit.
     *
     * @return the number of their series, or 0 if they are no typing or there is no interval
     */
    int note(List<PendingOp> batch) {
        PendingOp.Owner previous = text;
        text = interval > 0 && isTyping(batch, batch.get(0)) ? batch.get(0).owner() : null;
        if (text == null) {
            return 0;
        }
        if (text != previous || timer == null && untilPause(series) <= 0) {
            series++;
        }
        typedAt = container.services.timers().now();
        return series;
    }

    /** Returns for how many milliseconds a key would still continue a series. It is not positive if that has ended. */
    double untilPause(int number) {
        return text == null || number != series ? 0 : typedAt + PAUSE - container.services.timers().now();
    }

    /** Takes the operations that were noted last, unless they must be sent at once. */
    boolean add(List<PendingOp> batch) {
        if (interval == 0 || !container.connection.sends()
                || !isTyping(batch, (timer == null ? batch : operations).get(0))) {
            return false;
        }
        int total = bytes;
        for (PendingOp operation : batch) {
            total += Outbox.bytes(operation);
        }
        if (total > Submissions.MAX_BATCH_BYTES) {
            return false;
        }
        bytes = total;
        collected = series;
        operations.addAll(batch);
        if (timer == null) {
            hold = container.deltas.hold();
            timer = container.services.timers().schedule(interval, this::end);
        }
        return true;
    }

    /** Sends what was collected. */
    void end() {
        if (timer == null) {
            return;
        }
        timer.cancel();
        timer = null;
        List<PendingOp> typed = operations;
        operations = new ArrayList<>();
        bytes = 0;
        // The caller may have further operations for the present state.
        container.services.timers().afterTurn(hold::cancel);
        container.submissions.sendTogether(typed, null, collected);
    }
}
