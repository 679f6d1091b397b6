package dev.thalweg.service.simulation;

import dev.thalweg.container.internal.replica.ContainerReplica;
import dev.thalweg.container.internal.replica.ReplicaProblem;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.protocol.MessageType;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.server.ResourceLimits;
import dev.thalweg.server.internal.session.Replicas;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.StoreWrite;
import dev.thalweg.server.storage.internal.ServerStore;

/** Shows the oracle each stored state. Its reader follows the whole log, and so depends on no later summary. */
final class Timeline {
    private final World world;
    private ContainerReplica reader;

    Timeline(World world) {
        this.world = world;
    }

    void written(StoreWrite write) {
        try {
            if (write instanceof StoreWrite.Create) {
                reader = new Replicas(ServerStore.of(world.database.contents), ResourceLimits.DEFAULT, Runnable::run)
                        .read(Node.KEY);
                world.oracle.created(new View(reader.container()));
            } else if (write instanceof StoreWrite.Append append) {
                for (LoggedMessage logged : append.messages()) {
                    apply(logged);
                }
            }
        } catch (ProtocolException | StoreException | RuntimeException e) {
            world.oracle.report(new Violation(e));
        }
    }

    private void apply(LoggedMessage logged) throws ProtocolException {
        SequencedMessage message = logged.read();
        ReplicaProblem problem = reader.apply(message);
        world.oracle.require(problem == null, Invariant.NO_ERRORS, () -> "a stored operation fails: " + problem);
        world.oracle.kept.stored(message.sequenceNumber(), message.timestamp());
        if (message.type() == MessageType.OP) {
            String change = world.oracle.sequenced(message.sequenceNumber(), message.clientId(),
                    new View(reader.container()));
            if (change != null) {
                world.note("#" + message.sequenceNumber() + " " + change);
            }
        }
        if (World.VERBOSE) {
            world.note(logged.json());
        }
    }
}
