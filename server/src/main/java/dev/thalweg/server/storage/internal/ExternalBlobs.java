package dev.thalweg.server.storage.internal;

import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.storage.GitBlob;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The attachments whose bytes a store keeps in a bucket. The store returns them like its other objects. The defaults are
 * those of a store without a bucket.
 */
public interface ExternalBlobs {
    /** The external blobs of a store that keeps all bytes itself. */
    ExternalBlobs NONE = new ExternalBlobs() {};

    /** For requests that wait for the bucket, so that they occupy none of the threads that open documents. */
    Executor THREADS = task -> Thread.ofVirtual().name("thalweg-attachment").start(task);

    /** A store that can have a bucket. */
    interface Store {
        ExternalBlobs externalBlobs();
    }

    /** The cause of a {@link StoreException} if the bucket has failed. Clients may see its message. */
    final class Unavailable extends Exception {
        /** The time after which clients try again. */
        public static final int RETRY_SECONDS = 2;
        private static final long serialVersionUID = 1L;

        private Unavailable(String message) {
            super(message, null, false, false);
        }

        /** Returns the exception to throw. */
        public static StoreException because(String reason) {
            return new StoreException(reason, new Unavailable(reason));
        }

        /** Returns the reason if the bucket has caused a failure, and otherwise null. */
        public static @Nullable String reason(@Nullable Throwable failure) {
            return failure == null ? null
                    : failure instanceof Unavailable ? failure.getMessage() : reason(failure.getCause());
        }
    }

    /** Returns whether this service has a bucket. Does not block. */
    default boolean hasBucket() {
        return false;
    }

    /** Returns whether reading an object would wait for the bucket. */
    default boolean isExternal(DocumentKey document, String id) throws StoreException {
        return false;
    }

    /** Stores an uploaded attachment in the bucket, or returns false if the caller has to write it as usual. */
    default boolean put(DocumentKey document, GitBlob attachment) throws StoreException {
        return false;
    }

    /** Moves the attachments that a new document has brought along to the bucket. After a failure they stay. Does not block. */
    default void moveLater(ServerStore store, DocumentKey document) {}

    /**
     * Deletes the bytes of deleted attachments now instead of after the delay, with their versions. It can be repeated
     * after a failure.
     *
     * @param documentId null for all documents that the tenant has or had
     * @return the number of attachments of which the bucket keeps versions
     */
    default int purge(String tenantId, @Nullable String documentId) throws StoreException {
        return 0;
    }

    /** Returns why attachments cannot be stored, read or deleted at the moment, or null. Does not block. */
    default @Nullable String problem() {
        return null;
    }
}
