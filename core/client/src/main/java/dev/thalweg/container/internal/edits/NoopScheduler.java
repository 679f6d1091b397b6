package dev.thalweg.container.internal.edits;

import dev.thalweg.container.ContainerOptions;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.container.internal.connection.Connection;
import dev.thalweg.container.internal.connection.DeltaManager;
import dev.thalweg.container.internal.format.OutboundMessage;
import dev.thalweg.platform.Timers;
import java.util.List;

/**
 * Sends noops when this client has nothing else to send, so that it does not hold back the minimum sequence number. A
 * noop is sent after a number of received operations, or some time after the first of them.
 */
public final class NoopScheduler {
    private final Timers timers;
    private final ContainerOptions options;
    private final Connection connection;
    private final DeltaManager deltas;
    private final PendingState pending;
    private int unanswered;
    private double since;
    private boolean armed;

    public NoopScheduler(ContainerServices services, Connection connection, DeltaManager deltas, PendingState pending) {
        this.connection = connection;
        this.deltas = deltas;
        this.pending = pending;
        timers = services.timers();
        options = services.options();
    }

    /** Called when an operation has been processed. */
    public void received() {
        if (++unanswered == 1) {
            since = timers.now();
        }
        if (unanswered >= options.noopCount()) {
            send();
        } else {
            arm(options.noopDelayMillis());
        }
    }

    /** Called when a message is sent, which contains the reference sequence number. */
    public void sent() {
        unanswered = 0;
    }

    /* A timer that finds nothing to do is cheaper than cancelling and restarting it for every operation. */
    private void arm(double delay) {
        if (armed) {
            return;
        }
        armed = true;
        timers.schedule(delay, () -> {
            armed = false;
            if (unanswered == 0) {
                return;
            }
            double left = since + options.noopDelayMillis() - timers.now();
            if (left > 0) {
                arm(left);
            } else {
                send();
            }
        });
    }

    private void send() {
        // Batches that wait have older reference sequence numbers, which the minimum must not pass.
        if (connection.sends() && pending.waiting.isEmpty()) {
            sent();
            connection.send(List.of(OutboundMessage.NOOP), deltas.sequenceNumber());
        }
    }
}
