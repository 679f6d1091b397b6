package dev.thalweg.container.internal.device;

import dev.thalweg.container.RejectedEdit;
import dev.thalweg.container.internal.Replay;
import dev.thalweg.container.internal.StoredBatches;
import dev.thalweg.container.internal.work.StoredCopy;
import dev.thalweg.platform.Outcome;
import dev.thalweg.replication.internal.DeviceStore;
import java.util.ArrayList;
import java.util.List;

/**
 * Sends the edits of clients that have ended since a {@link StoredContainer} was opened, or whose state could not be
 * merged into it. Each slot gets a container of its own, which the application does not see.
 */
final class OtherSlots {
    private final StoredContainer main;
    private final List<StoredContainer> senders = new ArrayList<>();

    OtherSlots(StoredContainer main) {
        this.main = main;
    }

    /** Claims the free slots, and sends their edits. */
    void send() {
        main.opening.read(false, slots -> slots.forEach(this::send));
    }

    private void send(StoreSlot other) {
        StoredOpening opening = main.opening;
        Outcome<Boolean> failed = DeviceStore.always(other::release);
        opening.checkService(other, Outcome.then(failed, checked -> {
            if (main.container().disposed()) {
                other.release();
                return;
            }
            other.copy.listening |= main.copy.listening;
            Replay replay = other.copy.batches.isEmpty() ? null : opening.replay(other.copy);
            if (replay == null) {
                takeOver(other, other.copy);
                return;
            }
            StoredBatches restored = replay.result();
            StoredContainer sender = new StoredContainer(opening, other, new ArrayList<>(), other.copy,
                    restored.container, restored);
            senders.add(sender);
            sender.whenClosed(() -> senders.remove(sender));
            sender.help(this);
        }));
    }

    /** Called when a container has nothing to send any more, and has stopped using its slot. */
    void sent(StoredContainer sender) {
        senders.remove(sender);
        takeOver(sender.writer.slot(), sender.copy);
        StoreSlot returned = sender.writer.returned.slot;
        if (returned != null) {
            main.writer.replace(returned);
        }
    }

    /** Tells the application that the service has rejected an edit of another slot. */
    void rejected(RejectedEdit edit) {
        // Nobody waits for it.
        main.container().submissions.reject(edit, Integer.MAX_VALUE);
    }

    private void takeOver(StoreSlot other, StoredCopy contents) {
        main.copy.addUnsentOf(contents);
        main.writer.replace(other);
    }

    /** Closes the containers. What they have not sent stays in their slots. */
    void close() {
        List.copyOf(senders).forEach(sender -> sender.container().dispose());
    }

    /** Runs a task when the next container has released its slot. Returns false, without running it, if there is none. */
    boolean await(Runnable task) {
        if (senders.isEmpty()) {
            return false;
        }
        senders.get(0).whenClosed(task);
        return true;
    }
}
