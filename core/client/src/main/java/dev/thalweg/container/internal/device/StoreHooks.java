package dev.thalweg.container.internal.device;

import dev.thalweg.container.Replacement;
import dev.thalweg.container.internal.Connection;
import dev.thalweg.container.internal.MessageDecoder;
import dev.thalweg.container.internal.PendingBatch;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.Listener;
import dev.thalweg.dds.internal.OperationContext;
import dev.thalweg.platform.Outcome;
import dev.thalweg.protocol.SequencedMessage;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a container delegates if it is kept in a store on the device, or its pending edits in a tab. */
/* This is an interface so that TeaVM can omit the implementation from programs without a store. */
public interface StoreHooks {
    /** Returns whether there is a store. A tab keeps only batches, see {@link TabWork}. */
    boolean hasStore();

    /** Returns the id of a new batch. */
    String nextBatchId();

    /** Called for each new batch, before it is sent. */
    void added(PendingBatch batch);

    /** Called for each message, before it is applied. */
    void processing(SequencedMessage message);

    /**
     * Processes a message of another connection if it has a batch that is pending here.
     *
     * @return false if it has none
     */
    boolean acknowledge(MessageDecoder.Content.Envelopes content, OperationContext context);

    /** Returns the id of an earlier client that may still be sending pending batches, or null. */
    @Nullable
    String predecessor();

    /** Returns whether the pending batches can be sent. If not, {@link Connection#advanced} is called when they can. */
    boolean prepare();

    /** Sends all pending batches on a new connection. */
    void resubmit();

    /**
     * Called when pending batches have been withdrawn.
     *
     * @param ids   their ids, or none if these do not tell how the others have changed
     * @param alone whether it was only one, and the others have not changed
     */
    void withdrawn(List<String> ids, boolean alone);

    /** Adds a blob to the document, also without a connection. */
    void uploadBlob(byte[] bytes, Outcome<Handle> outcome);

    /** Sets the application's listener for the container that replaces this one. */
    void onReplacement(Listener<? super Replacement> listener);
}
