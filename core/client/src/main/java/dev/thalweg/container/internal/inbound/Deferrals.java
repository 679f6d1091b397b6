package dev.thalweg.container.internal.inbound;

import dev.thalweg.container.DeferredEdit;
import dev.thalweg.container.UnsentEdit;
import dev.thalweg.container.internal.connection.Connection;
import dev.thalweg.container.internal.connection.DeltaManager;
import dev.thalweg.container.internal.connection.Events;
import dev.thalweg.container.internal.connection.QuorumState;
import dev.thalweg.container.internal.edits.PendingBatch;
import dev.thalweg.container.internal.edits.PendingOp;
import dev.thalweg.container.internal.edits.PendingState;
import dev.thalweg.container.internal.edits.Submissions;
import dev.thalweg.container.internal.edits.UnsentEdits;
import dev.thalweg.container.internal.work.Resubmissions;
import dev.thalweg.container.internal.work.Withdrawals;
import dev.thalweg.platform.Timers;
import dev.thalweg.platform.internal.Reason;
import dev.thalweg.protocol.internal.Rejection;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reports the batch that the service defers, and takes it back if the application asks for that. */
/*
 * The nack names no batch, and can overtake acknowledgements. After a failed write, the service itself does not know what it
 * has stored. So the oldest pending batch is reported, but it is withdrawn only when the connection that sent it has left
 * without an acknowledgement.
 */
public final class Deferrals {
    public final DeferredEdits listeners = new DeferredEdits();
    private final Timers timers;
    private final Events events;
    private final QuorumState quorum;
    private final DeltaManager deltas;
    private final Connection connection;
    private final PendingState pending;
    private final Submissions submissions;
    private final Resubmissions resubmissions;
    private final Withdrawals withdrawals;
    /* The id of the reported batch, or null. */
    private @Nullable String batchId;
    private String reason = "";
    private int attempts;
    private boolean discarding;

    public Deferrals(Timers timers, Events events, QuorumState quorum, DeltaManager deltas, Connection connection,
            PendingState pending, Submissions submissions, Resubmissions resubmissions, Withdrawals withdrawals) {
        this.timers = timers;
        this.events = events;
        this.quorum = quorum;
        this.deltas = deltas;
        this.connection = connection;
        this.pending = pending;
        this.submissions = submissions;
        this.resubmissions = resubmissions;
        this.withdrawals = withdrawals;
    }

    /** Called when a nack that says "try again" has ended the connection. */
    void deferred(Reason cause) {
        PendingBatch first = oldest();
        if (first == null || first.clientId() == null || connection.closed()) {
            return;
        }
        String id = first.resubmissionId("");
        if (!id.equals(batchId)) {
            batchId = id;
            attempts = 0;
            discarding = false;
        }
        attempts++;
        reason = cause.sentence();
        if (first.parts.size() > 1) {
            // Only one of them may be the cause. They stay joined at first, because the cause may be the rate of messages.
            if (attempts >= DeferredEdits.PERSISTENT) {
                resubmissions.separate(first.parts.size());
                submissions.typing.reset();
            }
            return;
        }
        List<UnsentEdit> edits = new ArrayList<>();
        for (PendingOp operation : first.operations) {
            if (!operation.automatic()) {
                edits.add(UnsentEdits.of(operation, new Rejection(cause, null, null)));
            }
        }
        tell(new DeferredEdit(reason, cause.key(), attempts, edits,
                () -> timers.schedule(0, () -> discard(id))));
        hurry();
    }

    /** Ends the report if the batch is no longer pending, or waits for another reason. */
    void update() {
        PendingBatch first = batchId == null ? null : oldest();
        if (batchId != null && (first == null || !first.resubmissionId("").equals(batchId) || connection.closed()
                || connection.onlyReads())) {
            batchId = null;
            discarding = false;
            tell(null);
        }
    }

    /**
     * Called on a new connection, before the pending batches are sent again.
     *
     * @return whether a batch was withdrawn, so that listeners have run
     */
    boolean withdrawIfDue() {
        PendingBatch first = oldest();
        if (!discarding || first == null || !first.resubmissionId("").equals(batchId) || first.parts.size() > 1
                || deltas.held() || quorum.member(String.valueOf(first.clientId())) != null) {
            return false;
        }
        discarding = false;
        withdrawals.withdrawRejected(new Rejection(Reason.of(reason, "reasonDiscarded"), null, "discarded"), 1);
        return true;
    }

    private void discard(String id) {
        discarding |= id.equals(batchId);
        hurry();
    }

    /* The delay before the next connection can be half a minute. */
    private void hurry() {
        if (discarding && connection.wanted) {
            connection.connect();
        }
    }

    /* Cancelled operations are sent before the batches, but were not deferred. */
    private @Nullable PendingBatch oldest() {
        return pending.cancelled.isEmpty() ? pending.batches.peekFirst() : null;
    }

    private void tell(@Nullable DeferredEdit edit) {
        try {
            listeners.tell(edit);
        } catch (Throwable e) {
            events.failed(e);
        }
    }
}
