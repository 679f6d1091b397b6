package dev.thalweg.container.internal.edits;

import dev.thalweg.container.internal.format.OutboundMessage;
import dev.thalweg.dds.Listener;
import dev.thalweg.dds.internal.JoiningHost;
import dev.thalweg.platform.Timers;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Collects the operations of one turn of the event loop and sends them as a batch: at the end of the turn, at the end
 * of a transaction, or before the next message is processed, because all operations of a batch have the same reference
 * sequence number. A transaction that a listener makes inside the edits of a turn joins their batch.
 */
public final class Outbox {
    /** How often all collected operations have been taken. */
    int taken;
    /** Whether a listener runs between the edits of a turn, see {@link Submissions#afterEdit}. */
    boolean notifying;
    private final Timers timers;
    private final BatchLimits limits;
    private final Submissions submissions;
    private List<PendingOp> turn = new ArrayList<>();
    private boolean scheduled;
    /* The size and number of the first operations of the turn. A resubmission needs no size, so it is counted on demand. */
    private int bytes;
    private int counted;
    private int depth;
    private int transactions;
    private boolean inTransaction;
    /* The number of operations that were collected when the outermost transaction began. */
    private int beforeTransaction;
    /* Whether the turn contains the transaction of a listener. */
    private boolean joined;
    /** Whether the edits of a transaction are running, and not its rollback. */
    boolean editing;
    /** Submits the edits that a data structure holds back, see {@link JoiningHost}. */
    @Nullable
    BooleanSupplier held;
    /* Why that has failed. The caller that made it necessary could catch this, and go on without those edits. */
    private @Nullable RuntimeException failure;

    Outbox(Timers timers, BatchLimits limits, Submissions submissions) {
        this.timers = timers;
        this.limits = limits;
        this.submissions = submissions;
    }

    /** Returns the number of collected operations. */
    int size() {
        return turn.size() + (held == null ? 0 : 1);
    }

    void forEach(Listener<PendingOp> visitor) {
        turn.forEach(visitor::on);
    }

    /** Returns their size during a transaction, see {@link BatchLimits#bytesInBatch}. */
    int bytes() {
        while (counted < turn.size()) {
            bytes += limits.bytesInBatch(turn.get(counted++).knownText());
        }
        return bytes;
    }

    /** Returns the maximum number of bytes necessary to send an operation. */
    static int bytes(PendingOp operation) {
        return bytes(operation.knownText());
    }

    /** Returns the maximum number of bytes necessary to send an envelope. */
    static int bytes(String envelope) {
        return 3 * envelope.length() + OutboundMessage.ENVELOPE;
    }

    /** Returns whether a transaction is running or a batch is being resubmitted. */
    boolean inBatch() {
        return depth > 0;
    }

    /** Returns the number of the current outermost transaction, starting at 1, or 0 without one. */
    int transaction() {
        return inTransaction ? transactions : 0;
    }

    void add(PendingOp operation) {
        turn.add(operation);
        schedule();
    }

    private void schedule() {
        if (!scheduled && depth == 0) {
            scheduled = true;
            timers.afterTurn(() -> {
                scheduled = false;
                flush();
            });
        }
    }

    /** See {@link JoiningHost#submitHeld}. */
    void submitHeld() {
        BooleanSupplier submit = held;
        held = null;
        try {
            if (submit != null && !submit.getAsBoolean()) {
                held = submit;
            }
        } catch (RuntimeException e) {
            failure = e;
        }
    }

    /** Sends the collected operations, except during a transaction. */
    void flush() {
        submitHeld();
        if (depth == 0 && !turn.isEmpty()) {
            boolean together = joined && bytes() <= limits.maxBatchBytes();
            submissions.send(take(0), null, together);
        }
    }

    /** Runs a transaction. If it throws, its operations are rolled back. */
    void batch(Runnable edits) {
        submitHeld();
        if (!notifying) {
            flush();
        }
        int start = turn.size();
        boolean outermost = !inTransaction;
        if (outermost) {
            transactions++;
            inTransaction = true;
            beforeTransaction = start;
        }
        depth++;
        boolean done = false;
        boolean wasEditing = editing;
        RuntimeException earlier = failure;
        editing = true;
        failure = null;
        try {
            edits.run();
            submitHeld();
            if (failure != null) {
                throw failure;
            }
            done = true;
        } finally {
            editing = false;
            if (!done) {
                submitHeld();
                rollback(take(start));
            }
            editing = wasEditing;
            failure = earlier;
            depth--;
            inTransaction = !outermost;
            if (notifying) {
                joined = !turn.isEmpty();
                schedule();
            } else if (depth == 0 && !turn.isEmpty()) {
                submissions.send(take(0), null, true);
            }
        }
    }

    /** Drops the operations of a transaction that will not end. They stay applied, so the container must be closed. */
    void abandonTransaction() {
        if (depth > 0) {
            held = null;
            depth = 0;
            var _ = take(Math.min(beforeTransaction, turn.size()));
        }
    }

    /** Returns the operations that a task submits, without sending them. */
    List<PendingOp> collect(Runnable edits) {
        flush();
        depth++;
        try {
            edits.run();
        } finally {
            depth--;
        }
        return take(0);
    }

    /** Runs edits inside a transaction, and returns their operations, which stay collected. */
    List<PendingOp> submittedBy(Runnable edits) {
        int start = turn.size();
        edits.run();
        submitHeld();
        if (failure != null) {
            throw failure;
        }
        return part(turn, start, turn.size());
    }

    /** Removes and returns the collected operations from an index on. */
    List<PendingOp> take(int from) {
        if (from == 0) {
            List<PendingOp> all = turn;
            turn = new ArrayList<>();
            taken++;
            joined = false;
            bytes = 0;
            counted = 0;
            return all;
        }
        List<PendingOp> tail = part(turn, from, turn.size());
        while (counted > from) {
            bytes -= limits.bytesInBatch(turn.get(--counted).knownText());
        }
        turn = part(turn, 0, from);
        return tail;
    }

    /** Returns a copy of a part of a list. List views would add more code to browser programs than this class has. */
    public static <T> List<T> part(List<T> list, int from, int end) {
        List<T> part = new ArrayList<>();
        for (int i = from; i < end; i++) {
            part.add(list.get(i));
        }
        return part;
    }

    private static void rollback(List<PendingOp> operations) {
        for (int i = operations.size() - 1; i >= 0; i--) {
            operations.get(i).owner().rollback(operations.get(i));
        }
    }
}
