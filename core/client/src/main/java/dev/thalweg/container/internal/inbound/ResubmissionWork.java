package dev.thalweg.container.internal.inbound;

import dev.thalweg.container.internal.connection.Connection;
import dev.thalweg.container.internal.connection.DeltaManager;
import dev.thalweg.container.internal.edits.Channel;
import dev.thalweg.container.internal.edits.DataStores;
import dev.thalweg.container.internal.edits.Submissions;
import dev.thalweg.platform.Subscription;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Encodes the pending operations before a new connection resubmits them, in several tasks of the event loop if that is slow.
 * Messages wait meanwhile, because each would change the state for which the operations are encoded.
 */
final class ResubmissionWork {
    private final DeltaManager deltas;
    private final Connection connection;
    private final Submissions submissions;
    private final DataStores stores;
    private final BooleanSupplier connected;
    private List<Channel> channels = List.of();
    private Subscription hold = () -> {};
    private boolean started;
    private boolean interrupted;

    /** @param connected returns whether the connection still exists */
    ResubmissionWork(DeltaManager deltas, Connection connection, Submissions submissions, DataStores stores,
            BooleanSupplier connected) {
        this.deltas = deltas;
        this.connection = connection;
        this.submissions = submissions;
        this.stores = stores;
        this.connected = connected;
    }

    /** Starts the work if necessary, and returns whether it is done. If not, {@link Connection#advanced} follows. */
    boolean isDone() {
        if (!started && submissions.count() > 0) {
            started = true;
            channels = stores.channels();
            deltas.runs.run(this::work);
            if (interrupted) {
                hold = deltas.hold();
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
            interrupted = !channels.get(i).prepareResubmission(() -> !deltas.runs.interrupt(this::resume));
        }
    }

    private void resume() {
        deltas.runs.run(this::work);
        if (!interrupted) {
            try {
                connection.advanced();
            } finally {
                end();
                hold.cancel();
            }
        }
    }
}
