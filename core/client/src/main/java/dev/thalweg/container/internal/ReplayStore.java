package dev.thalweg.container.internal;

import dev.thalweg.container.Replacement;
import dev.thalweg.container.internal.edits.Channel;
import dev.thalweg.container.internal.work.ReturnedState;
import dev.thalweg.container.internal.work.StoredCopy;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.Listener;
import dev.thalweg.dds.internal.EarlierView;
import dev.thalweg.driver.DocumentService;
import dev.thalweg.platform.Outcome;
import java.util.Map;

/** The store of a container that a {@link StoredCopy} describes, and which the application does not edit: not yet, or no longer. */
public class ReplayStore extends BatchStore {
    /** How many states are kept for an application that has never had a listener for them. */
    private static final int MAX_UNCLAIMED = 3;

    /** It receives the returned work. During a {@link Replay}, it also has later messages and batches than the container. */
    final StoredCopy copy;

    public ReplayStore(StoredBatches batches, StoredCopy copy) {
        super(batches);
        this.copy = copy;
    }

    @Override
    public boolean isOnDevice() {
        return true;
    }

    @Override
    public void uploadBlob(DocumentService document, byte[] bytes, Outcome<Handle> outcome) {
        batches.blobs.upload(bytes, outcome);
    }

    @Override
    public void onReplacement(Listener<? super Replacement> listener) {}

    @Override
    public boolean collects() {
        return true;
    }

    /* The client that has stored a message has also stored the work that this has made ineffective. */
    @Override
    public boolean watches() {
        return container.sequenceNumber() >= copy.firstUnprocessed;
    }

    /* With the later messages, the replay of the state would rearrange the edits as this one is about to. */
    @Override
    public ReturnedState capture(Map<Channel, EarlierView> before) {
        return before.isEmpty() ? new ReturnedState(copy.atLastEdit()) : stateAt(container.sequenceNumber() - 1);
    }

    public ReturnedState stateAt(int sequenceNumber) {
        StoredCopy document = copy.upTo(sequenceNumber);
        document.batches.removeIf(batch -> batch.at > sequenceNumber);
        return new ReturnedState(document);
    }

    @Override
    public void began(ReturnedState state) {
        copy.addReturned(state);
        while (!copy.listening && copy.returned.size() > MAX_UNCLAIMED) {
            copy.removeReturned(copy.returned.get(0));
        }
        changed(false);
    }

    @Override
    public void ended(ReturnedState state) {
        if (state.edits.isEmpty()) {
            copy.removeReturned(state);
        }
        copy.unsentReplacements++;
        changed(true);
    }
}
