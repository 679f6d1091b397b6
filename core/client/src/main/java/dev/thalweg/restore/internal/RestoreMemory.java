package dev.thalweg.restore.internal;

import dev.thalweg.container.Container;
import dev.thalweg.container.internal.ContainerRuntime;
import dev.thalweg.container.internal.replica.ContainerReplica;
import dev.thalweg.container.internal.replica.MemoryEstimate;
import java.util.function.LongConsumer;

/**
 * Adds up the estimated memory of one restore or preview, each item before it is allocated. Whatever counts throws
 * {@link RestoreRefused} if the memory is not available. One thread at a time uses it.
 */
public final class RestoreMemory {
    /* An operation is also a part of a message, of the replica that applies it, and of a list of changes. */
    private static final int COPIES_OF_OPERATION = 4;

    /** Something that the restore holds until it closes this, or else until it ends. */
    public final class Item implements AutoCloseable {
        private long bytes;

        private Item() {}

        /** Replaces its estimate in bytes. */
        public void set(long estimate) {
            add(estimate - bytes);
        }

        /** Adds to that estimate. */
        public void add(long more) {
            if (total + more > limit) {
                throw new RestoreRefused(413, "The restore needs at least " + (total + more)
                        + " bytes of memory, the limit restore-memory is " + limit);
            }
            reserve(total + more);
            total += more;
            bytes += more;
        }

        @Override
        public void close() {
            set(0);
        }
    }

    private final long limit;
    private final LongConsumer budget;
    private final Item operations = new Item();
    private long total;
    private long reserved;
    private volatile boolean edited;

    /** @param budget receives each new maximum in bytes, and throws {@link RestoreRefused} if others use that memory */
    public RestoreMemory(long limit, LongConsumer budget) {
        this.limit = limit;
        this.budget = budget;
    }

    /** Returns one that refuses nothing. */
    public static RestoreMemory unlimited() {
        return new RestoreMemory(Long.MAX_VALUE, _ -> {});
    }

    /** Returns the one in which a replica counts. */
    public static RestoreMemory of(ContainerReplica replica) {
        return replica.companion(RestoreMemory.class, _ -> unlimited());
    }

    /** Returns false if estimates are needless. */
    public boolean isLimited() {
        return limit != Long.MAX_VALUE;
    }

    /** Returns an empty item. */
    public Item item() {
        return new Item();
    }

    /** Reserves the bytes that the restore will probably need, so that it waits before it has done any work. */
    public void expect(long bytes) {
        reserve(Math.min(bytes, limit));
    }

    /** Returns whether the restore may have sent an edit, so that it cannot begin again. */
    public boolean hasEdited() {
        return edited;
    }

    void edited() {
        edited = true;
    }

    /** Counts the operations of a container in place of those of the previous one. */
    void countOperations(Container container) {
        operations.set(0);
        ContainerRuntime.of(container).limits.meter = !isLimited() ? null
                : envelope -> operations.add(COPIES_OF_OPERATION * MemoryEstimate.of(envelope));
    }

    private void reserve(long bytes) {
        if (bytes > reserved) {
            budget.accept(bytes);
            reserved = bytes;
        }
    }
}
