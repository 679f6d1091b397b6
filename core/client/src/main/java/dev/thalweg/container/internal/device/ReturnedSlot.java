package dev.thalweg.container.internal.device;

import dev.thalweg.container.internal.work.StoredCopy;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.replication.Journal;
import dev.thalweg.replication.internal.DeviceStore;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the returned work of a {@link StoredCopy} in a slot of its own, which exists only while there is such work. Earlier
 * releases do not read that slot. They would drop the work from the slot of the document when they write a summary.
 */
final class ReturnedSlot {
    /** Null if there is none. */
    @Nullable
    StoreSlot slot;
    private final StoredContainer owner;
    /* What was last given to the slot, and for which value of StoredCopy.unsentReplacements or -1. */
    private StoredCopy work = new StoredCopy();
    private int replacements = -1;

    /** @param claimed slots whose contents the copy has taken over. One for returned work is removed, and used again */
    ReturnedSlot(StoredContainer owner, List<StoreSlot> claimed) {
        this.owner = owner;
        for (int i = 0; i < claimed.size() && slot == null; i++) {
            slot = claimed.get(i).forReturnedWork ? claimed.remove(i) : null;
        }
    }

    /** Writes or deletes the slot until it has the present work. */
    void write(Outcome<Boolean> outcome) {
        StoredCopy copy = owner.copy;
        StoreSlot present = slot;
        if (owner.writer.isStopped()) {
            outcome.failed(DeviceStore.CLEARED);
        } else if (copy.returned.isEmpty() && present == null) {
            outcome.succeeded(true);
        } else if (copy.returned.isEmpty()) {
            delete(() -> write(outcome));
        } else if (present == null) {
            slot = owner.opening.newSlot(true);
            slot.claim(false, () -> write(outcome));
        } else if (lacksWork(present)) {
            write(present, outcome);
        } else {
            outcome.succeeded(true);
        }
    }

    /** See {@link StoreSlot#writeAhead}. */
    void writeAhead() {
        if (slot == null && !owner.copy.returned.isEmpty()) {
            slot = owner.opening.newSlot(true);
            slot.claim(false, () -> {});
        }
        if (slot != null && lacksWork(slot)) {
            slot.writeAhead(work);
            // Only an ordinary write finds out whether that has taken effect.
            replacements = -1;
        }
    }

    /* Brings `work` up to date. While it stays the same object, the slot only appends the edits that its states get. */
    private boolean lacksWork(StoreSlot into) {
        if (replacements != owner.copy.unsentReplacements || work.listening != owner.copy.listening) {
            replacements = owner.copy.unsentReplacements;
            work = new StoredCopy();
            work.addReturnedOf(owner.copy);
        }
        into.state.address = owner.opening.address;
        into.state.assign(owner.opening.user);
        return !into.hasReturnedWorkOf(work);
    }

    private void write(StoreSlot into, Outcome<Boolean> outcome) {
        into.write(work, new Outcome<>() {
            @Override
            public void succeeded(Boolean stored) {
                write(outcome);
            }

            @Override
            public void failed(Failure failure) {
                if (failure.code() != Journal.STALE) {
                    outcome.failed(failure);
                } else {
                    // Another client has taken the slot, or the store was deleted.
                    release();
                    write(outcome);
                }
            }
        });
    }

    /** Deletes the slot, and then runs a task. */
    void delete(Runnable then) {
        StoreSlot present = slot;
        slot = null;
        if (present == null) {
            then.run();
        } else {
            present.delete(then);
        }
    }

    /** Lets other clients claim the slot. */
    void release() {
        if (slot != null) {
            slot.release();
            slot = null;
        }
    }
}
