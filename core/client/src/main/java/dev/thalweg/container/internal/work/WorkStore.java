package dev.thalweg.container.internal.work;

import dev.thalweg.container.Replacement;
import dev.thalweg.container.internal.Channel;
import dev.thalweg.container.internal.Connection;
import dev.thalweg.container.internal.ContainerRuntime;
import dev.thalweg.container.internal.MessageDecoder;
import dev.thalweg.container.internal.PendingBatch;
import dev.thalweg.container.internal.device.StoredCopy;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.Listener;
import dev.thalweg.dds.internal.EarlierView;
import dev.thalweg.dds.internal.OperationContext;
import dev.thalweg.driver.DocumentService;
import dev.thalweg.platform.Outcome;
import dev.thalweg.protocol.SequencedMessage;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Where the unsaved work of a container waits: its pending batches, and the work that has returned. This class has them only in
 * memory, and collects returned work once there is a {@linkplain Returns#list list} for it.
 */
/*
 *   WorkStore            memory
 *     Collector          a container that is about to replace another one, see Replacing
 *     BatchStore         keeps the batches for a later container
 *       TabWork          in the storage of a tab
 *       ReplayStore      in a StoredCopy, from which a container is being built
 *         Device         in a store on the device, see StoredContainer
 *
 * TeaVM omits a subclass from programs that never create it.
 */
public class WorkStore {
    protected final ContainerRuntime container;

    /** Makes it the store of a container. */
    @SuppressWarnings("this-escape")
    public WorkStore(ContainerRuntime container) {
        this.container = container;
        container.store = this;
    }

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
    public String resubmissionId(PendingBatch batch) {
        return batch.resubmissionId(container.services.ids().uuid());
    }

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
    public void resubmit() {
        var _ = container.restores.reconcile();
        container.submissions.transmitAll(container.submissions.rebase());
    }

    /**
     * Called when pending batches have been withdrawn.
     *
     * @param ids   their ids, or none if these do not tell how the others have changed
     * @param alone whether it was only one, and the others have not changed
     */
    public void withdrawn(List<String> ids, boolean alone) {}

    /** Adds a blob to the document. */
    public void uploadBlob(DocumentService document, byte[] bytes, Outcome<Handle> outcome) {
        Runnable upload = () -> container.parts.blobs.upload(document, bytes, outcome);
        if (container.deltas.checking()) {
            container.history.ifSameDocument(document, outcome, upload);
        } else {
            upload.run();
        }
    }

    /** Sets the application's listener for the container that replaces this one. */
    public void onReplacement(Listener<? super Replacement> listener) {
        container.replaceWith(listener);
    }

    /** Returns the list of returned work, which is collected from the first call on. */
    public ReturnedStates returned() {
        ReturnedStates list = container.submissions.returns.list;
        return list != null ? list : new ReturnedStates(container, new StoredCopy());
    }

    /** Returns whether returned work is collected. Only then are the following methods called. */
    public boolean collects() {
        return container.submissions.returns.list != null;
    }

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
    public ReturnedState capture(Map<Channel, EarlierView> before) {
        return list().capture(container, before);
    }

    /** Called when a state has its first edits. */
    public void began(ReturnedState state) {
        list().began(state);
    }

    /** Called when its edits are complete. There are none if their places have been brought back. */
    public void ended(ReturnedState state) {
        list().ended(container, state);
    }

    private ReturnedStates list() {
        return Objects.requireNonNull(container.submissions.returns.list);
    }
}
