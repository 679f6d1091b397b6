package dev.thalweg.container;

import dev.thalweg.platform.Failure;
import dev.thalweg.platform.RetryPolicy;
import dev.thalweg.protocol.DocumentMessage;
import dev.thalweg.protocol.Nack;
import dev.thalweg.protocol.internal.Rejections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reacts to nacks. The service sequences nothing after a nack, so each leads to a new connection. A batch that a rule
 * has rejected is withdrawn before; all others are sent again.
 */
final class Nacks {
    static final int TOO_LARGE = 413;

    private final Container container;
    private final Connection connection;
    /* The nacks since the last acknowledgement that a new connection may not cure. */
    private int failures;
    /* The rejection on the current connection, until its batch is withdrawn. */
    private @Nullable Nack rejection;

    Nacks(Container container, Connection connection) {
        this.container = container;
        this.connection = connection;
    }

    /** Called when an operation was acknowledged. */
    void progress() {
        failures = 0;
    }

    /** Called when the connection has ended. A batch that has not been withdrawn yet is rejected again. */
    void disconnected() {
        rejection = null;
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
        if (worst.type() == Nack.Type.THROTTLING) {
            connection.reconnect(failure(worst, wait));
            connection.deferrals.deferred(worst.message());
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
     * Withdraws a rejected batch if that is due. A nack can overtake the acknowledgements of earlier batches, and an
     * editor can hold back all changes while the user composes a character.
     */
    void proceed() {
        Nack nack = rejection;
        if (nack == null || container.deltas.held()) {
            return;
        }
        DocumentMessage message = nack.operation();
        int csn = message == null ? -1 : message.clientSequenceNumber();
        PendingState pending = container.submissions.pending;
        PendingBatch first = pending.batches.peekFirst();
        if (first == null || first.clientId() == null || csn < first.nextCsn()) {
            failed(failure(nack, 0));
        } else if (csn < first.endCsn()) {
            // Of joined batches, only one may be at fault. Cancelled edits are older, and must be sent first.
            boolean known = first.parts.size() <= 1 && pending.cancelled.isEmpty();
            container.submissions.separate(first.parts.size());
            connection.reconnect(failure(nack, 0), 0);
            if (known && !container.disposed()) {
                Withdrawing.run(container, Rejections.read(nack));
            }
        }
    }

    /* A message after one that was refused gets this nack, whatever its content is. */
    private static boolean isGap(Nack nack) {
        return nack.message().startsWith("Gap detected");
    }

    private static Failure failure(Nack nack, double wait) {
        return new Failure(nack.code(), "rejected by the service: " + nack.message(), true, wait);
    }
}
