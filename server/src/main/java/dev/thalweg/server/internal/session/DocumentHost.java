package dev.thalweg.server.internal.session;

import dev.thalweg.protocol.internal.ConnectError;
import dev.thalweg.server.storage.DocumentKey;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Connects clients to service documents, in this process or in others. Thread-safe. */
public interface DocumentHost {
    /** Connects a client to a document, or rejects it. */
    void connect(DocumentKey key, Newcomer newcomer);

    /** Returns the number of documents in the memory of this process. */
    int count();

    /** Returns whether a document is in the memory of this process. */
    boolean isOpen(DocumentKey key);

    /**
     * Completes the accepted operations of one document, disconnects its clients, and removes it from the memory of this
     * process. Clients can connect again, also to another process.
     *
     * @param reason for people
     */
    CompletableFuture<Void> close(DocumentKey key, String reason);

    /**
     * Completes accepted operations, asks the clients to reconnect, and disconnects them. New clients are rejected.
     *
     * @param reason for people
     * @param millis time over which this is distributed evenly, document by document
     */
    CompletableFuture<Void> stop(String reason, long millis);

    /** Returns why it loads no documents at all, as on a standby, or null. */
    default @Nullable ConnectError refusal() {
        return null;
    }

    /** Returns whether the edits of a document are committed elsewhere before they are stored. */
    default boolean writesThrough(DocumentKey key) {
        return false;
    }
}
