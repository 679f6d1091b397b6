package dev.thalweg.container.internal.work;

import dev.thalweg.container.UnsentEdit;
import dev.thalweg.container.internal.connection.Connection;
import dev.thalweg.container.internal.edits.Channel;
import dev.thalweg.container.internal.edits.PendingBatch;
import dev.thalweg.container.internal.edits.PendingOp;
import dev.thalweg.container.internal.format.MessageDecoder;
import dev.thalweg.dds.internal.EarlierView;
import dev.thalweg.dds.internal.OperationContext;
import dev.thalweg.protocol.SequencedMessage;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Where the unsaved work of a container waits: its pending batches, and the work that has returned. */
/*
 *   MemoryWorkStore      memory
 *     Collector          a container that is about to replace another one, see Replacing
 *     BatchStore         keeps the batches for a later container
 *       TabWork          in the storage of a tab
 *       ReplayStore      in a StoredCopy, from which a container is being built
 *         Device         in a store on the device, see StoredContainer
 *
 * TeaVM omits a subclass from programs that never create it.
 */
public abstract class WorkStore {
    /** Returns whether the pending batches outlast the container, so that other clients can have the same ones. */
    public boolean keepsBatches() {
        return false;
    }

    /** Returns whether the document is kept as well, and with it the attachments and the edits that cannot be sent. */
    public boolean isOnDevice() {
        return false;
    }

    /** Returns the id of a new batch. Without one, {@link #resubmissionId} names it when that is needed. */
    public @Nullable String batchId(@Nullable String proposed) {
        return proposed;
    }

    /** Returns the id with which a batch is sent again that had none. */
    public abstract String resubmissionId(PendingBatch batch);

    /** Called for each new batch, before it is sent. */
    public void added(PendingBatch batch) {}

    /** Called for each message, before it is applied. */
    public void processing(SequencedMessage message) {}

    /** Processes a message of another connection if it has a batch that is pending here. Returns whether it has one. */
    public boolean acknowledge(MessageDecoder.Content.Envelopes content, OperationContext context) {
        return false;
    }

    /** Returns the id of an earlier client that may still be sending pending batches, or null. */
    public @Nullable String predecessor() {
        return null;
    }

    /** Returns whether the pending batches can be sent. If not, {@link Connection#advanced} is called when they can. */
    public boolean prepare() {
        return true;
    }

    /** Sends all pending batches on a new connection. */
    public abstract void resubmit();

    /**
     * Called when pending batches have been withdrawn.
     *
     * @param ids   their ids, or none if these do not tell how the others have changed
     * @param alone whether it was only one, and the others have not changed
     */
    public void withdrawn(List<String> ids, boolean alone) {}

    /** Returns whether returned work is collected. Only then are the following methods called. */
    public abstract boolean collects();

    /** Returns whether the edits that the current message makes ineffective are to be returned. */
    public boolean watches() {
        return collects();
    }

    /**
     * Returns a copy of the present state with the pending edits.
     *
     * @param before what the channels that the current message has changed have shown before it, which the copy must show. If there
     *               are none, no pending batch is on its way
     */
    public abstract ReturnedState capture(Map<Channel, EarlierView> before);

    /** Called when a state has its first edits. */
    public abstract void began(ReturnedState state);

    /** Called when its edits are complete. There are none if their places have been brought back. */
    public abstract void ended(ReturnedState state);

    /** Returns whether there is a list of returned work that the application can read. */
    public abstract boolean lists();

    /** Returns whether that list has any work. */
    public abstract boolean hasReturned();

    /** Lists edits that cannot be sent. A store on the device takes them over by itself. */
    public abstract void unsent(List<UnsentEdit> edits);

    /** Tells the list that an edit is about to be acknowledged, which can settle earlier work for the same place. */
    public abstract void saving(PendingOp.Edit edit);

    /** Passes the listed work to the application, if there is a list. */
    public abstract void deliver();
}
