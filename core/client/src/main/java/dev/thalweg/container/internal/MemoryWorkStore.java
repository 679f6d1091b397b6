package dev.thalweg.container.internal;

import dev.thalweg.container.Replacement;
import dev.thalweg.container.UnsentEdit;
import dev.thalweg.container.internal.edits.Channel;
import dev.thalweg.container.internal.edits.PendingBatch;
import dev.thalweg.container.internal.edits.PendingOp;
import dev.thalweg.container.internal.work.ReturnedState;
import dev.thalweg.container.internal.work.StoredCopy;
import dev.thalweg.container.internal.work.WorkStore;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.Listener;
import dev.thalweg.dds.internal.EarlierView;
import dev.thalweg.driver.DocumentService;
import dev.thalweg.platform.Outcome;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Keeps unsaved work only in memory, and collects returned work once there is a {@linkplain ContainerRuntime#returned list} for it. */
public class MemoryWorkStore extends WorkStore {
    protected final ContainerRuntime container;

    /** Makes it the store of a container. */
    @SuppressWarnings("this-escape")
    public MemoryWorkStore(ContainerRuntime container) {
        this.container = container;
        container.store = this;
    }

    @Override
    public String resubmissionId(PendingBatch batch) {
        return batch.resubmissionId(container.services.ids().uuid());
    }

    @Override
    public void resubmit() {
        var _ = container.restores.reconcile();
        container.resubmissions.transmitAll(container.resubmissions.rebase());
    }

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
        ReturnedStates list = container.returned;
        return list != null ? list : new ReturnedStates(container, new StoredCopy());
    }

    @Override
    public boolean collects() {
        return lists();
    }

    @Override
    public ReturnedState capture(Map<Channel, EarlierView> before) {
        return list().capture(container, before);
    }

    @Override
    public void began(ReturnedState state) {
        list().began(state);
    }

    @Override
    public void ended(ReturnedState state) {
        list().ended(container, state);
    }

    @Override
    public boolean lists() {
        return container.returned != null;
    }

    @Override
    public boolean hasReturned() {
        return lists() && !list().states().isEmpty();
    }

    @Override
    public void unsent(List<UnsentEdit> edits) {
        if (lists() && !isOnDevice()) {
            list().addUnsent(container, edits);
        }
    }

    @Override
    public void saving(PendingOp.Edit edit) {
        list().saving(edit);
    }

    @Override
    public void deliver() {
        if (lists()) {
            list().deliver();
        }
    }

    private ReturnedStates list() {
        return Objects.requireNonNull(container.returned);
    }
}
