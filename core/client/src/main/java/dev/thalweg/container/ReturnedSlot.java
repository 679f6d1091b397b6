package dev.thalweg.container;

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
    /* What the slot has: the value of StoredCopy.unsentReplacements or -1, and that of StoredCopy.listening. */
    private int replacements = -1;
    private boolean listening;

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
            replacements = -1;
            slot = owner.opening.newSlot(true);
            slot.claim(false, () -> write(outcome));
        } else if (replacements == copy.unsentReplacements && listening == copy.listening) {
            outcome.succeeded(true);
        } else {
            write(present, copy, outcome);
        }
    }

    /** See {@link StoreSlot#writeAhead}. */
    void writeAhead() {
        if (slot == null && !owner.copy.returned.isEmpty()) {
            replacements = -1;
            slot = owner.opening.newSlot(true);
            slot.claim(false, () -> {});
        }
        if (slot != null && replacements != owner.copy.unsentReplacements) {
            slot.writeAhead(work(slot));
        }
    }

    private StoredCopy work(StoreSlot into) {
        StoredCopy work = new StoredCopy();
        work.addReturnedOf(owner.copy);
        into.state.address = owner.opening.address;
        return work;
    }

    private void write(StoreSlot into, StoredCopy copy, Outcome<Boolean> outcome) {
        StoredCopy work = work(into);
        int written = copy.unsentReplacements;
        into.write(work, new Outcome<>() {
            @Override
            public void succeeded(Boolean stored) {
                replacements = written;
                listening = work.listening;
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
