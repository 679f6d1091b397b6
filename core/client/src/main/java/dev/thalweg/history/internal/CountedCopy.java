package dev.thalweg.history.internal;

import dev.thalweg.container.internal.ContainerRuntime;
import dev.thalweg.container.internal.replica.ContainerReplica;
import dev.thalweg.container.internal.replica.MemoryEstimate;
import dev.thalweg.driver.DocumentService.StoredSummary;
import dev.thalweg.restore.internal.RestoreMemory;

/** Counts one copy of a document in the memory of a restore, while it is loaded and while it follows the log. */
final class CountedCopy {
    /* Operations are measured when they may have added this fraction, because most of them replace something. */
    private static final int TOLERANCE = 8;
    private static final long MIN_UNMEASURED_BYTES = 1024 * 1024;
    /* The fraction that matching its nodes with those of the other copies adds. */
    private static final int MATCHING = 8;

    private final RestoreMemory memory;
    private final RestoreMemory.Item item;
    private final long stored;
    private long measured;
    private long unmeasured;

    /** Counts a copy that is about to be loaded from a summary. */
    CountedCopy(RestoreMemory memory, StoredSummary summary) {
        this.memory = memory;
        item = memory.item();
        stored = memory.isLimited() ? MemoryEstimate.of(summary.tree()) : 0;
        measured = stored;
        applies(0);
    }

    /** Returns that of a replica which a {@link HistoryReplicas} has loaded. */
    static CountedCopy of(ContainerReplica replica) {
        return replica.companion(CountedCopy.class, _ -> {
            throw new IllegalArgumentException("no replay has loaded this replica");
        });
    }

    /** Lets {@link #of} and {@link RestoreMemory#of} find it. */
    void attachTo(ContainerReplica replica) {
        var _ = replica.companion(CountedCopy.class, _ -> this);
        var _ = replica.companion(RestoreMemory.class, _ -> memory);
    }

    /** Returns the estimate in bytes. */
    long bytes() {
        return measured + measured / MATCHING + unmeasured;
    }

    /** Counts a message of an estimated size that is being decoded. */
    void applies(long message) {
        item.set(bytes() + message);
    }

    /** Notes that it has been applied. */
    void applied(long message, ContainerRuntime state) {
        unmeasured += message;
        if (unmeasured > Math.max(MIN_UNMEASURED_BYTES, measured / TOLERANCE)) {
            measure(state);
        }
    }

    /** Corrects the estimate. The estimate of a summary is too low for trees, whose format is compact. */
    void measure(ContainerRuntime state) {
        if (memory.isLimited()) {
            measured = Math.max(stored, MemoryEstimate.ofContent(state));
            unmeasured = 0;
            applies(0);
        }
    }

    /** Notes that nothing refers to the copy any more. */
    void drop() {
        item.close();
    }
}
