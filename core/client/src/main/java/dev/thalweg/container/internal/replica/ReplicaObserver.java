package dev.thalweg.container.internal.replica;

/** Sees each operation that is applied. An exception ends the call that applies it, and invalidates the replica. */
public interface ReplicaObserver {
    /** Called before an operation is applied. It may be malformed. */
    default void before(ReplicaOperation operation) {}

    /** Called afterwards, also if it was ignored. */
    default void after(ReplicaOperation operation) {}
}
