package dev.thalweg.container.internal;

import dev.thalweg.container.ContainerOptions;
import dev.thalweg.platform.Timers;
import java.util.List;

/**
 * Sends noops when this client has nothing else to send, so that it does not hold back the minimum sequence number. A
 * noop is sent after a number of received operations, or some time after the first of them.
 */
final class NoopScheduler {
    private final Timers timers;
    private final ContainerOptions options;
    private final ContainerRuntime container;
    private int unanswered;
    private double since;
    private boolean armed;

    NoopScheduler(ContainerRuntime container) {
        this.container = container;
        timers = container.services.timers();
        options = container.services.options();
    }

    /** Called when an operation has been processed. */
    void received() {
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
    void sent() {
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
        if (container.connection.sends() && container.submissions.pending.waiting.isEmpty()) {
            sent();
            container.connection.send(List.of(OutboundMessage.NOOP), container.deltas.sequenceNumber());
        }
    }
}
