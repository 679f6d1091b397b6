package dev.thalweg.container.internal.device;

import dev.thalweg.container.internal.Channel;
import dev.thalweg.container.internal.ContainerRuntime;
import dev.thalweg.container.internal.Replay;
import dev.thalweg.container.internal.Returns;
import dev.thalweg.dds.internal.EarlierView;
import java.util.Map;

/** Keeps the returned work of a container in its {@link StoredCopy}, from which {@link Handover} passes it on. */
public final class StoredReturns implements Returns.Keeper {
    /** How many states are kept for an application that has never had a listener for them. */
    private static final int MAX_UNCLAIMED = 3;

    private final StoredBatches batches;
    private final StoredCopy copy;

    /** @param copy describes the container. During a {@link Replay}, it also has later messages and batches */
    public StoredReturns(StoredBatches batches, StoredCopy copy) {
        this.batches = batches;
        this.copy = copy;
    }

    /* The client that has stored a message has also stored the work that this has made ineffective. */
    @Override
    public boolean watches() {
        return batches.owner != null || batches.container.sequenceNumber() >= copy.firstUnprocessed;
    }

    @Override
    public StoredCopy capture(Map<Channel, EarlierView> before) {
        if (before.isEmpty() && batches.owner == null) {
            // With the later messages, its replay would rearrange the edits as this one is about to.
            return copy.atLastEdit();
        }
        int at = batches.container.sequenceNumber() - (before.isEmpty() ? 0 : 1);
        StoredCopy state = copy.upTo(at);
        state.batches.removeIf(batch -> batch.at > at);
        return state;
    }

    @Override
    public void began(StoredCopy state) {
        copy.addReturned(state);
        while (!copy.listening && copy.returned.size() > MAX_UNCLAIMED) {
            copy.removeReturned(copy.returned.get(0));
        }
        batches.changed(false);
    }

    @Override
    public void ended(StoredCopy state) {
        if (state.unsent.isEmpty()) {
            copy.removeReturned(state);
        }
        copy.unsentReplacements++;
        batches.changed(true);
    }

    /* The store follows the next container by itself. */
    @Override
    public void continueIn(ContainerRuntime next) {}
}
