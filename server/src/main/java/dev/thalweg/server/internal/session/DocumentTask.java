package dev.thalweg.server.internal.session;

import dev.thalweg.container.internal.replica.ContainerReplica;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.StoreException;
import org.jspecify.annotations.Nullable;

/**
 * Work on a document that this node owns, on a thread that may block. It runs between two writes: all that was sequenced
 * is durable, and nothing is sequenced until it returns. If it throws after it has asked for the replica, that is
 * discarded.
 *
 * @param <T> the result
 */
@FunctionalInterface
public interface DocumentTask<T extends @Nullable Object> {
    /** The document during a task. */
    interface OpenDocument {
        /** Returns its tenant and id. */
        DocumentKey key();

        /** Returns the sequence number of the last message in the log. */
        int sequenceNumber();

        /** Returns whether the quorum has members. */
        boolean hasWriters();

        /** Returns the replica, which is loaded if necessary, or null if the service cannot read the document. */
        @Nullable
        ContainerReplica replica() throws StoreException;

        /** Returns why {@link #replica} has returned null, or null. */
        @Nullable
        String unreadable();

        /**
         * Writes a summary of the replica, also if there are no new operations. It becomes the latest with the write that
         * follows the task. A task may call this once.
         */
        SummaryResult summarize() throws StoreException, ProtocolException;

        /** Discards the replica, because the task has changed it in a way that the log does not have. */
        void discardReplica();
    }

    /** Does the work. The document and its replica must not be used after the call. */
    T run(OpenDocument document) throws Exception;
}
