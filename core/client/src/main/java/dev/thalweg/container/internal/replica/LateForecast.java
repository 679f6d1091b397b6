package dev.thalweg.container.internal.replica;

import dev.thalweg.container.internal.ContainerRuntime;
import dev.thalweg.container.internal.edits.Channel;
import dev.thalweg.container.internal.format.EditMarks;
import dev.thalweg.container.internal.format.EncodedHandles;
import dev.thalweg.container.internal.work.LateCheck;
import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.internal.Coordinating;
import dev.thalweg.dds.internal.Kernel;
import dev.thalweg.dds.internal.RemovingKernel;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.ProtocolException;
import java.util.List;

/**
 * Recognizes late edits of maps, directories and cells before their batch is applied, so that the deferral costs the
 * service no replica. A batch that it passes is still checked while it is applied.
 */
/*
 * It does not search the document for a second handle to a structure, so it can take a harmless batch for late. The
 * author then finds that out, and sends the batch again.
 *
 * All other late batches cost a load of the replica.
 */
final class LateForecast {
    private final ContainerRuntime container;
    private final List<ReplicaOperation> batch;
    private final LateCheck.Missed missed;
    private boolean writesHandles;
    private boolean searched;

    LateForecast(ContainerRuntime container, List<ReplicaOperation> batch, LateCheck.Missed missed) {
        this.container = container;
        this.batch = batch;
        this.missed = missed;
    }

    boolean isLate() {
        return missed.any() && batch.stream().anyMatch(this::isLate);
    }

    private boolean isLate(ReplicaOperation operation) {
        String path = operation.path();
        Channel channel = path == null ? null : container.stores.resolve(path);
        RemovingKernel kernel = channel == null ? null : channel.removing();
        // Positions get their meaning when they are applied, and a needless deferral would take an item from its worker.
        if (channel == null || kernel == null || ChannelDriver.positional(channel.object()) != null
                || channel.object() instanceof Coordinating) {
            return false;
        }
        LateCheck check = new LateCheck(channel, EditMarks.in(operation.envelope()), missed, channel) {
            @Override
            public boolean isDetached(Channel endangered) {
                return !container.initial.all().containsValue(endangered) && !mayMoveHandles();
            }
        };
        JsonObject edit = operation.edit();
        try {
            if (edit != null) {
                kernel.describe(((Kernel<?, ?>) kernel).read(edit), check);
            }
        } catch (ProtocolException e) {
            // Applying it tells whether it is malformed or unknown.
            return false;
        }
        return check.code() != null;
    }

    private boolean mayMoveHandles() {
        if (!searched) {
            writesHandles = batch.stream().anyMatch(each -> !EncodedHandles.in(each.envelope()).isEmpty());
            searched = true;
        }
        return writesHandles;
    }
}
