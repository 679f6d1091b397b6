package dev.thalweg.dds.internal;

import dev.thalweg.dds.ChannelEvent;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.storage.SummaryNode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of a DDS, without I/O: the sequenced state and this client's pending operations, in the order in
 * which they were submitted.
 *
 * <p>Pending operations are identified by identity. The object passed to {@link #local} is passed again to
 * {@link #sequenced} with {@code own}, to {@link #rollback} or to {@link #resubmit}. The service sequences a client's
 * operations in the order of submission. A rollback removes the newest first. After a reconnect, every pending
 * operation is resubmitted, oldest first.
 *
 * @param <O> the operations
 * @param <E> the events
 */
public interface Kernel<O extends ChannelOperation, E extends ChannelEvent> {
    /**
     * Decodes an operation without changing the state.
     *
     * @throws ProtocolException if the operation is invalid
     */
    O read(JsonValue contents) throws ProtocolException;

    /** Applies an operation of a detached channel. It takes effect immediately, at sequence number 0. */
    List<E> detached(O operation);

    /** Adds a pending operation. Whether readers see its effect before it is sequenced depends on the DDS. */
    List<E> local(O operation);

    /**
     * Applies a sequenced operation.
     *
     * @param own whether it acknowledges the oldest pending operation of this client
     */
    List<E> sequenced(O operation, OperationContext context, boolean own);

    /** Removes the newest pending operation. */
    List<E> rollback(O operation);

    /**
     * Returns what to send for a pending operation after a reconnect. Called for all of them, oldest first.
     *
     * @return the same operation, the operation that replaces it, or null if it is dropped
     */
    @Nullable
    O resubmit(O operation);

    /**
     * Decodes an operation that was pending in an earlier client, which stored it. The state is the one in which the
     * operation was made or last resubmitted, but the replica has another id. The result is passed to {@link #local}.
     * It is resubmitted before this client sends it, and acknowledged if the earlier client has sent the same JSON.
     *
     * <p>By default, operations are restored if they are {@linkplain ChannelOperation#repeatable repeatable}.
     *
     * @param reference the reference sequence number that the operation had
     * @return null if the operation cannot be restored, for example because its author waited for a result
     * @throws ProtocolException if the operation is invalid
     */
    default @Nullable O restore(JsonValue contents, int reference) throws ProtocolException {
        O operation = read(contents);
        return operation.repeatable(false) ? operation : null;
    }

    /** Returns whether the place of an operation without positions exists, so that it can be made again. */
    default boolean fits(O operation) {
        return true;
    }

    /** Returns the means to remove pending operations that the service has rejected. */
    default Withdrawal<O, E> withdrawal() {
        return new Withdrawal<>(this);
    }

    /** Returns the summary of the sequenced state. Pending operations are not included. */
    SummaryNode.Tree summarize();

    /**
     * Called before a summary for other clients is written. Returns why the state cannot be summarized before the
     * minimum sequence number has advanced, or null if it can, which is the default.
     */
    default @Nullable String prepareSummary(int minimumSequenceNumber) {
        return null;
    }

    /**
     * Sets all sequence numbers in the state to 0, see {@link ChannelDriver#restart}. Nothing is pending. By default,
     * does nothing, because most states have none.
     */
    default void restart() {}

    /** Returns the visible state in a canonical form. It is equal on all replicas when nothing is pending. */
    JsonValue snapshot();

    /** Throws an {@link IllegalStateException} if an invariant is violated. For tests. */
    void check();
}
