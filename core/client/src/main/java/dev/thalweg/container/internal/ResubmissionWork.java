package dev.thalweg.container.internal;

import dev.thalweg.platform.Subscription;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Encodes the pending operations before a new connection resubmits them, in several tasks of the event loop if that is slow.
 * Messages wait meanwhile, because each would change the state for which the operations are encoded.
 */
final class ResubmissionWork {
    private final ContainerRuntime container;
    private final BooleanSupplier connected;
    private List<Channel> channels = List.of();
    private Subscription hold = () -> {};
    private boolean started;
    private boolean interrupted;

    /** @param connected returns whether the connection still exists */
    ResubmissionWork(ContainerRuntime container, BooleanSupplier connected) {
        this.container = container;
        this.connected = connected;
    }

    /** Starts the work if necessary, and returns whether it is done. If not, {@link Connection#advanced} follows. */
    boolean isDone() {
        if (!started && container.submissions.count() > 0) {
            started = true;
            channels = container.stores.channels();
            container.deltas.runs.run(this::work);
            if (interrupted) {
                hold = container.deltas.hold();
            }
        }
        return !interrupted && connected.getAsBoolean();
    }

    /** Frees the results after the resubmission. */
    void end() {
        channels.forEach(Channel::forgetPrepared);
        channels = List.of();
    }

    private void work() {
        interrupted = false;
        for (int i = 0; !interrupted && i < channels.size() && connected.getAsBoolean(); i++) {
            interrupted = !channels.get(i).prepareResubmission(() -> !container.deltas.runs.interrupt(this::resume));
        }
    }

    private void resume() {
        container.deltas.runs.run(this::work);
        if (!interrupted) {
            try {
                container.connection.advanced();
            } finally {
                end();
                hold.cancel();
            }
        }
    }
}
