package dev.thalweg.server.storage;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A store that can list and delete its contents, as copies, exports and administration need. */
public interface ManagedStore extends DocumentStore {
    /**
     * What a tenant has stored.
     *
     * @param bytes approximate size of messages and objects
     */
    record Usage(long documents, long bytes) {}

    /** Returns what a tenant has stored. It may read all of it. */
    Usage usage(String tenantId) throws StoreException;

    /**
     * Returns documents, sorted by tenant and id.
     *
     * @param after exclusive, or null to start with the first document
     * @param limit maximum number
     */
    List<DocumentKey> documents(@Nullable DocumentKey after, int limit) throws StoreException;

    /**
     * Returns the ids of a document's objects, sorted.
     *
     * @param after exclusive, or an empty text to start with the first object
     * @param limit maximum number
     */
    List<String> objects(DocumentKey document, String after, int limit) throws StoreException;

    /** Returns the refs of a document with their commits, including that of the latest summary. */
    Map<String, String> refs(DocumentKey document) throws StoreException;

    /**
     * Deletes a document with its messages, objects and refs. Clients that have it open are disconnected at their next
     * edit.
     *
     * @return whether it existed
     */
    boolean delete(DocumentKey document) throws StoreException;

    /**
     * Deletes the oldest messages of a document in one short transaction. Its last message remains in any case.
     *
     * @param before exclusive
     * @param limit maximum number
     * @return how many were deleted
     */
    int deleteMessages(DocumentKey document, int before, int limit) throws StoreException;

    /**
     * Replaces the log of a document by messages with higher numbers, which need not continue it. Copies use this for a
     * log whose beginning was deleted.
     *
     * @param messages at least one, with consecutive numbers
     */
    void replaceLog(DocumentKey document, List<LoggedMessage> messages) throws StoreException;

    /** Returns the objects that clients have sent since a time, in milliseconds since 1970, even if they existed already. */
    List<String> uploads(DocumentKey document, double since) throws StoreException;

    /** Forgets which objects were sent before a time. {@link #uploads} then no longer returns them. */
    void forgetUploads(DocumentKey document, double before) throws StoreException;

    /** Returns the ids of all commits of a document. */
    List<String> commits(DocumentKey document) throws StoreException;

    /**
     * Deletes objects of a document in one short transaction, unless it has a new commit, which may refer to them.
     *
     * @param ids at most some hundreds, or as many as the document has commits
     * @param commits the known commits
     * @return false if there is another commit; then nothing was deleted
     */
    boolean deleteObjects(DocumentKey document, List<String> ids, Set<String> commits) throws StoreException;

    /**
     * Deletes objects like {@link #deleteObjects(DocumentKey, List, Set)}, unless a client has sent one of them since a
     * time. The default implementation checks that before the transaction, so it can miss an upload at the same moment.
     * Override it if clients use the store meanwhile.
     *
     * @param uploadedSince milliseconds since 1970
     * @return false if there is another commit or such an upload; then nothing was deleted
     */
    default boolean deleteObjects(DocumentKey document, List<String> ids, Set<String> commits, double uploadedSince)
            throws StoreException {
        return Collections.disjoint(Set.copyOf(ids), uploads(document, uploadedSince))
                && deleteObjects(document, ids, commits);
    }

    /**
     * Reserves the deletion of old data for this store object, so that services that share a database do not repeat each
     * other's work.
     *
     * @return ends the reservation, or null if another one has it
     */
    default @Nullable AutoCloseable reserveCleaning() throws StoreException {
        return () -> {
        };
    }
}
