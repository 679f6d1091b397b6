package dev.thalweg.container.internal.replica;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The messages of one complete batch, which have been decoded. The replica has not changed until it is applied. */
public interface ReplicaBatch {
    /** Returns the replica to which it belongs. */
    ContainerReplica replica();

    /** Returns the id that it keeps when it is sent again. */
    String id();

    /** Returns the number of batches that its author has joined into it, the first of which has its {@link #id}. */
    int count();

    /** Returns the operations that could be decoded, in order. */
    List<ReplicaOperation> operations();

    /** Returns what it adds to the {@linkplain ContainerReplica#bytes estimate} of the replica. */
    long bytes();

    /** Returns whether its author had not seen all earlier batches of other clients when it made the batch. */
    boolean concurrent();

    /** Returns whether content that its author may have edited has been removed and brought back meanwhile. */
    boolean missesCopy();

    /**
     * Gives the batch the problem {@link ReplicaProblem.Kind#OUTDATED}, now or in {@link #apply}, if it destroys an edit that
     * its author has not seen. Only for authors that then return it.
     */
    void checkLateEdits();

    /** Returns the release of its author's application, or 0. */
    int release();

    /** Returns the problem that is known so far, or null. Most are found only by {@link #apply}. */
    @Nullable
    ReplicaProblem problem();

    /**
     * Applies the batch, unless that has happened or it is known to be refused.
     *
     * @return the same as {@link #problem} afterwards
     */
    @Nullable
    ReplicaProblem apply();

    /** Returns whether the replica has changed. If the batch is not stored then, the replica must be discarded. */
    boolean applied();
}
