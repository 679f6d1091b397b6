package dev.thalweg.dds.internal;

import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;

/**
 * The kernel of a DDS in which another client can delete the place into which a pending operation writes. The sequence
 * numbers are those of the latest message.
 */
public interface DeletingKernel {
    /** A kernel that leaves this job to another object. */
    interface Source {
        /** Returns that object. */
        DeletingKernel deletions();
    }

    /** Returns whether an operation of another client in that message may have deleted a place. This is cheap. */
    boolean hasDeleted(int sequenceNumber);

    /**
     * Finds the pending operations whose content is gone because of that message.
     *
     * @param pending all pending operations, oldest first
     * @param found   receives each one, and a test that tells later whether its content is still missing
     */
    void findDeleted(int sequenceNumber, List<ChannelOperation> pending,
            BiConsumer<ChannelOperation, BooleanSupplier> found);

    /**
     * Returns whether an operation adds content to a place that does not exist. One without positions may be that of
     * another container.
     */
    default boolean lacksPlace(ChannelOperation operation) {
        return false;
    }

    /** Returns whether the oldest pending operation has no effect if it is sequenced now, because it requires a deleted place. */
    default boolean isPrevented(ChannelOperation operation) {
        return false;
    }

    /** Makes it keep what {@link #hasOverwritten} needs to know about the later operations. */
    default void watchOverwrites() {}

    /** Returns whether the last write has replaced a value that another client had edited concurrently. */
    default boolean hasOverwritten() {
        return false;
    }
}
