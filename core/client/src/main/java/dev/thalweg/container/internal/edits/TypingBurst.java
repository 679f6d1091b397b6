package dev.thalweg.container.internal.edits;

import dev.thalweg.container.internal.connection.Connection;
import dev.thalweg.container.internal.connection.DeltaManager;
import dev.thalweg.container.internal.format.OutboundMessage;
import dev.thalweg.platform.Subscription;
import dev.thalweg.platform.Timers;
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
    private final Timers timers;
    private final DeltaManager deltas;
    private final Connection connection;
    private final Submissions submissions;
    private @Nullable Subscription timer;
    private Subscription hold = () -> {};
    private int bytes;
    /* The text of the latest edit, or null if that was no typing. */
    private PendingOp.@Nullable Owner text;
    private double typedAt;
    private int series;
    /* The series of the collected operations. */
    private int collected;

    TypingBurst(Timers timers, DeltaManager deltas, Connection connection, Submissions submissions) {
        this.timers = timers;
        this.deltas = deltas;
        this.connection = connection;
        this.submissions = submissions;
    }

    /** Returns whether a resubmitted batch continues the typing of the one before it. */
    public boolean joins(PendingBatch previous, PendingBatch batch) {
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
        typedAt = timers.now();
        return series;
    }

    /** Returns for how many milliseconds a key would still continue a series. It is not positive if that has ended. */
    public double untilPause(int number) {
        return text == null || number != series ? 0 : typedAt + PAUSE - timers.now();
    }

    /** Takes the operations that were noted last, unless they must be sent at once. */
    boolean add(List<PendingOp> batch) {
        if (interval == 0 || !connection.sends()
                || !isTyping(batch, (timer == null ? batch : operations).get(0))) {
            return false;
        }
        int total = bytes;
        for (PendingOp operation : batch) {
            total += Outbox.bytes(operation);
        }
        if (total > OutboundMessage.MAX_BATCH_BYTES) {
            return false;
        }
        bytes = total;
        collected = series;
        operations.addAll(batch);
        if (timer == null) {
            hold = deltas.hold();
            timer = timers.schedule(interval, this::end);
        }
        return true;
    }

    /** Sends what was collected. */
    public void end() {
        if (timer == null) {
            return;
        }
        timer.cancel();
        timer = null;
        List<PendingOp> typed = operations;
        operations = new ArrayList<>();
        bytes = 0;
        // The caller may have further operations for the present state.
        timers.afterTurn(hold::cancel);
        submissions.sendTogether(typed, null, collected);
    }
}
