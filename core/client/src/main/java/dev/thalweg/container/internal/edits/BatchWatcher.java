package dev.thalweg.container.internal.edits;

import dev.thalweg.container.UnsentEdit;
import org.jspecify.annotations.Nullable;

/** What {@link Submissions} asks and tells the layer that keeps and returns unsaved work. */
public interface BatchWatcher {
    /** Called for an edit that is made while none is pending, with its reference sequence number. */
    void dirty(int reference);

    /** Returns the id of a new batch, or null if it gets one only when it is sent again. */
    @Nullable
    String batchId(@Nullable String proposed);

    /** Called for each new batch, before it is sent. */
    void added(PendingBatch batch);

    /** Called for an edit that could not be made again in a resubmission. */
    void refused(UnsentEdit edit);

    /** Called when an operation has been sequenced, before its channel learns that. */
    void acknowledging(PendingOp operation);

    /** Called after the channel has learned it, with the reference sequence number of the edit's batch. */
    void acknowledged(PendingOp.Edit edit, int reference);

    /** Called when all operations of a message have been acknowledged. */
    void acknowledged();

    /** Called when batches may have stopped being pending. */
    void decided();

    /** Runs a task when the application has received the work that has returned so far. */
    void whenListed(Runnable task);
}
