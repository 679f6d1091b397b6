package dev.thalweg.container.internal.inbound;

import dev.thalweg.container.ContainerEvent;
import dev.thalweg.container.internal.connection.Connection;
import dev.thalweg.container.internal.connection.DeltaManager;
import dev.thalweg.container.internal.connection.Events;
import dev.thalweg.container.internal.edits.AttachmentBlobs;
import dev.thalweg.container.internal.edits.BatchLimits;
import dev.thalweg.container.internal.edits.NoopScheduler;
import dev.thalweg.container.internal.edits.PendingBatch;
import dev.thalweg.container.internal.edits.PendingState;
import dev.thalweg.container.internal.edits.RejectedTyping;
import dev.thalweg.container.internal.edits.Submissions;
import dev.thalweg.container.internal.work.Resubmissions;
import dev.thalweg.container.internal.work.Withdrawals;
import dev.thalweg.container.internal.work.WorkStore;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Subscription;
import dev.thalweg.platform.Timers;
import dev.thalweg.platform.internal.Reason;
import dev.thalweg.platform.internal.RetryPolicy;
import dev.thalweg.protocol.DocumentMessage;
import dev.thalweg.protocol.Nack;
import dev.thalweg.protocol.internal.Rejections;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reacts to nacks. The service ignores everything after a refused message, so the pending batches are sent again, except
 * for a rejected one, which is withdrawn. That happens on a new connection, unless the service lets this one resume.
 */
public final class Nacks {
    private final Timers timers;
    private final Events events;
    private final DeltaManager deltas;
    private final Connection connection;
    private final PendingState pending;
    private final BatchLimits limits;
    private final NoopScheduler noops;
    private final Submissions submissions;
    private final AttachmentBlobs blobs;
    private final Resubmissions resubmissions;
    private final Withdrawals withdrawals;
    private final Deferrals deferrals;
    private final Supplier<WorkStore> store;
    /* The nacks since the last acknowledgement that a new connection may not cure. */
    private int failures;
    /* The rejection on the current connection, until its batch is withdrawn. */
    private @Nullable Nack rejection;
    /* The client sequence number with which the current connection resumes, or 0 if it does not wait for that. */
    private int resumeAt;
    /* The delay that the service has asked for before that, or the wait for the next key after a rejection. */
    private @Nullable Subscription delay;

    public Nacks(Timers timers, Events events, DeltaManager deltas, Connection connection, PendingState pending,
            BatchLimits limits, NoopScheduler noops, Submissions submissions, AttachmentBlobs blobs,
            Resubmissions resubmissions, Withdrawals withdrawals, Deferrals deferrals, Supplier<WorkStore> store) {
        this.timers = timers;
        this.events = events;
        this.deltas = deltas;
        this.connection = connection;
        this.pending = pending;
        this.limits = limits;
        this.noops = noops;
        this.submissions = submissions;
        this.blobs = blobs;
        this.resubmissions = resubmissions;
        this.withdrawals = withdrawals;
        this.deferrals = deferrals;
        this.store = store;
    }

    /** Called when an operation was acknowledged. */
    void progress() {
        failures = 0;
        submissions.typing.reset();
    }

    /** Called when the connection has ended. A batch that has not been withdrawn yet is rejected again. */
    void disconnected() {
        rejection = null;
        resumeAt = 0;
        cancelDelay();
        pending.needResubmission();
    }

    void received(List<Nack> nacks) {
        Nack worst = null;
        double wait = 0;
        String clientId = connection.clientId();
        // The nacks after a rejection only say that there is a gap.
        for (int i = 0; i < nacks.size() && rejection == null; i++) {
            Nack nack = nacks.get(i);
            events.tell(new ContainerEvent.Nacked(nack));
            wait = Math.max(wait, nack.retryAfterSeconds() * 1000);
            if (worst == null && Rejections.reason(nack) != null && clientId != null
                    && clientId.equals(connection.clientId())) {
                rejection = nack;
            } else if (worst == null || worst.type() == Nack.Type.THROTTLING && !isGap(nack)) {
                worst = nack;
            }
        }
        if (worst == null) {
            proceed();
            return;
        }
        connection.refreshToken |= worst.code() == 403;
        if (Reason.MISSING_BYTES.equals(worst.key())) {
            blobs.missingAt = timers.now();
        }
        if (Reason.CONCURRENT.equals(worst.key())) {
            connection.reconnect(failure(worst, wait), 0);
        } else if (worst.type() == Nack.Type.THROTTLING) {
            connection.reconnect(failure(worst, wait));
            deferrals.deferred(Reason.of(worst.message(), worst.key()));
        } else {
            failed(failure(worst, wait));
        }
    }

    /** Sends the pending operations again on a new connection, unless that has failed too often. */
    void failed(Failure failure) {
        if (failure.code() == Connection.TOO_LARGE) {
            limits.enforceLimit();
        }
        if (++failures >= RetryPolicy.MAX_REJECTIONS) {
            connection
                    .close(Failure.permanent(failure.code(), failure.message() + " (" + failures + " times in a row)"));
        } else {
            connection.reconnect(failure);
        }
    }

    /**
     * Withdraws a rejected batch, or resumes afterwards, if that is due. A nack can overtake the acknowledgements of
     * earlier batches, and an editor can hold back all changes while the user composes a character. Rejected typing also
     * waits for the next key or a pause, see {@link RejectedTyping}.
     */
    void proceed() {
        Nack nack = rejection;
        if (deltas.held()) {
            return;
        }
        if (nack == null) {
            resumeIfDue();
            return;
        }
        DocumentMessage message = nack.operation();
        int csn = message == null ? -1 : message.clientSequenceNumber();
        PendingBatch first = pending.batches.peekFirst();
        if (first == null || first.clientId() == null || csn < first.nextCsn()) {
            failed(failure(nack, 0));
        } else if (csn < first.endCsn()) {
            double typing = pending.second() == null ? submissions.burst.untilPause(first.series) : 0;
            if (typing > 0) {
                proceedAfter(typing);
            } else {
                rejected(first, nack);
            }
        }
    }

    private void proceedAfter(double millis) {
        cancelDelay();
        delay = timers.schedule(millis, () -> {
            delay = null;
            proceed();
        });
    }

    private void cancelDelay() {
        if (delay != null) {
            delay.cancel();
            delay = null;
        }
    }

    private void rejected(PendingBatch first, Nack nack) {
        boolean again = submissions.typing.rejected(first, nack.message());
        // Of joined batches, only one may be at fault. Cancelled edits are older, and must be sent first.
        boolean known = (first.parts.size() <= 1 || first.retried || first.typing && again)
                && pending.cancelled.isEmpty();
        PendingBatch next = pending.second();
        boolean continued = next != null && first.series != 0 && next.series == first.series;
        if (!known) {
            resubmissions.separate(first.parts.size());
        } else if (continued) {
            submissions.typing.retry = first.series;
        }
        submissions.window.rejected();
        // Queues, task managers and their like expect that they are resubmitted only after their client has left.
        if (Rejections.isResumable(nack) && first.isUnacknowledged() && !submissions.awaitsResult()) {
            rejection = null;
            resumeAt = first.nextCsn();
            submissions.pause();
            proceedAfter(nack.retryAfterSeconds() * 1000);
        } else {
            connection.reconnect(failure(nack, 0), 0);
        }
        if (!known || continued) {
            pending.needResubmission();
        } else if (!connection.closed()) {
            withdrawals.withdrawRejected(Objects.requireNonNull(Rejections.read(nack)),
                    Math.max(1, first.parts.size()));
        }
    }

    private void resumeIfDue() {
        if (resumeAt == 0 || delay != null || !store.get().prepare()) {
            return;
        }
        // Batches that are sent as they are keep their reference sequence numbers, so the service checks them.
        if (!pending.intact && withdrawals.withdrawLate()) {
            proceed();
            return;
        }
        int clientSequenceNumber = resumeAt;
        resumeAt = 0;
        submissions.requestFlush();
        if (!submissions.awaitsResult() && connection.rewind(clientSequenceNumber)) {
            if (pending.intact) {
                submissions.resume();
            } else {
                resubmissions.resubmit();
            }
            // The service may have ignored a noop, too.
            noops.received();
        } else {
            connection.reconnect(Failure.temporary(0, "the service has ignored messages after a rejected edit"), 0);
        }
    }

    /* Any message after one that was refused gets this nack. Fluid's protocol has no code for it. */
    private static boolean isGap(Nack nack) {
        return nack.message().startsWith("Gap detected");
    }

    private static Failure failure(Nack nack, double wait) {
        return new Failure(nack.code(), "rejected by the service: " + nack.message(), true, wait,
                Reason.details(Reason.of(nack.message(), nack.key())));
    }
}
