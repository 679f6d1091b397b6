package dev.thalweg.container.internal;

import dev.thalweg.container.ContainerEvent;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Subscription;
import dev.thalweg.platform.internal.Reason;
import dev.thalweg.platform.internal.RetryPolicy;
import dev.thalweg.protocol.DocumentMessage;
import dev.thalweg.protocol.Nack;
import dev.thalweg.protocol.internal.Rejections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reacts to nacks. The service ignores everything after a refused message, so the pending batches are sent again, except
 * for a rejected one, which is withdrawn. That happens on a new connection, unless the service lets this one resume.
 */
public final class Nacks {
    public static final int TOO_LARGE = 413;

    /** Whether the service of the current connection has confirmed {@link Rebasing#SECOND_RULES}. */
    boolean confirmed;

    private final ContainerRuntime container;
    private final Connection connection;
    /* The nacks since the last acknowledgement that a new connection may not cure. */
    private int failures;
    /* The rejection on the current connection, until its batch is withdrawn. */
    private @Nullable Nack rejection;
    /* The client sequence number with which the current connection resumes, or 0 if it does not wait for that. */
    private int resumeAt;
    /* The delay that the service has asked for before that, or the wait for the next key after a rejection. */
    private @Nullable Subscription delay;

    Nacks(ContainerRuntime container, Connection connection) {
        this.container = container;
        this.connection = connection;
    }

    /** Called when an operation was acknowledged. */
    void progress() {
        failures = 0;
        container.submissions.typing.reset();
    }

    /** Called when the connection has ended. A batch that has not been withdrawn yet is rejected again. */
    void disconnected() {
        rejection = null;
        resumeAt = 0;
        cancelDelay();
        container.submissions.pending.needResubmission();
    }

    void received(List<Nack> nacks) {
        Nack worst = null;
        double wait = 0;
        String clientId = connection.clientId();
        // The nacks after a rejection only say that there is a gap.
        for (int i = 0; i < nacks.size() && rejection == null; i++) {
            Nack nack = nacks.get(i);
            container.events.tell(new ContainerEvent.Nacked(nack));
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
            container.parts.blobs.missingAt = container.services.timers().now();
        }
        if (Reason.CONCURRENT.equals(worst.key())) {
            container.submissions.late.firstRules |= !confirmed;
            connection.reconnect(failure(worst, wait), 0);
        } else if (worst.type() == Nack.Type.THROTTLING) {
            connection.reconnect(failure(worst, wait));
            connection.deferrals.deferred(Reason.of(worst.message(), worst.key()));
        } else {
            failed(failure(worst, wait));
        }
    }

    /** Sends the pending operations again on a new connection, unless that has failed too often. */
    void failed(Failure failure) {
        if (failure.code() == TOO_LARGE) {
            container.submissions.enforceLimit();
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
        if (container.deltas.held()) {
            return;
        }
        if (nack == null) {
            resumeIfDue();
            return;
        }
        DocumentMessage message = nack.operation();
        int csn = message == null ? -1 : message.clientSequenceNumber();
        PendingState pending = container.submissions.pending;
        PendingBatch first = pending.batches.peekFirst();
        if (first == null || first.clientId() == null || csn < first.nextCsn()) {
            failed(failure(nack, 0));
        } else if (csn < first.endCsn()) {
            double typing = pending.second() == null ? container.submissions.burst.untilPause(first.series) : 0;
            if (typing > 0) {
                proceedAfter(typing);
            } else {
                rejected(first, nack);
            }
        }
    }

    private void proceedAfter(double millis) {
        cancelDelay();
        delay = container.services.timers().schedule(millis, () -> {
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
        Submissions submissions = container.submissions;
        boolean again = submissions.typing.rejected(first, nack.message());
        // Of joined batches, only one may be at fault. Cancelled edits are older, and must be sent first.
        boolean known = (first.parts.size() <= 1 || first.retried || first.typing && again)
                && submissions.pending.cancelled.isEmpty();
        PendingBatch next = submissions.pending.second();
        boolean continued = next != null && first.series != 0 && next.series == first.series;
        if (!known) {
            submissions.separate(first.parts.size());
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
            submissions.pending.needResubmission();
        } else if (!container.disposed()) {
            Withdrawing.run(container, Rejections.read(nack), Math.max(1, first.parts.size()));
        }
    }

    private void resumeIfDue() {
        if (resumeAt == 0 || delay != null || !container.store.prepare()) {
            return;
        }
        // Batches that are sent as they are keep their reference sequence numbers, so the service checks them.
        if (!container.submissions.pending.intact && container.submissions.late.withdraw()) {
            proceed();
            return;
        }
        int clientSequenceNumber = resumeAt;
        resumeAt = 0;
        container.flush();
        if (!container.submissions.awaitsResult() && connection.rewind(clientSequenceNumber)) {
            container.submissions.resume();
            // The service may have ignored a noop, too.
            container.noops.received();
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
                Reason.of(nack.message(), nack.key()));
    }
}
