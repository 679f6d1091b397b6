package dev.thalweg.server.storage;

import dev.thalweg.storage.GitObject;
import dev.thalweg.storage.ObjectInfo;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Persists ordered documents. Any thread can read; reads block and return all completed writes. One thread at a time
 * writes, in groups, so that the changes of many documents share one disk sync.
 */
public interface DocumentStore extends AutoCloseable {
    /**
     * The metadata of a document.
     *
     * @param checkpoint the sequencer's state, or null
     */
    record Header(double created, int headSequenceNumber, @Nullable String checkpoint) {}

    /**
     * Applies all changes, or none of them and throws. When this method returns, the changes are as durable as the
     * store can make them.
     */
    void write(List<StoreWrite> group) throws StoreException;

    /** Returns the metadata of a document, or null when it does not exist. */
    @Nullable
    Header header(DocumentKey document) throws StoreException;

    /**
     * Returns sequenced messages in order.
     *
     * @param after exclusive
     * @param before exclusive
     * @param limit maximum number
     */
    List<LoggedMessage> messages(DocumentKey document, int after, int before, int limit) throws StoreException;

    /**
     * Returns sequenced messages in order, limited in number and in size, but at least one if there is any.
     *
     * @param after exclusive
     * @param before exclusive
     * @param limit maximum number
     * @param characters maximum total length of their JSON
     */
    default List<LoggedMessage> page(DocumentKey document, int after, int before, int limit, int characters)
            throws StoreException {
        List<LoggedMessage> messages = messages(document, after, before, limit);
        long total = 0;
        for (int i = 0; i < messages.size(); i++) {
            total += messages.get(i).json().length();
            if (total > characters && i > 0) {
                return messages.subList(0, i);
            }
        }
        return messages;
    }

    /**
     * Returns the messages in a range that {@linkplain LoggedMessage#shapesQuorum can change the quorum}; both ends are
     * exclusive.
     */
    List<LoggedMessage> quorumMessages(DocumentKey document, int after, int before) throws StoreException;

    /** Returns an object of a document, or null. */
    @Nullable
    GitObject object(DocumentKey document, String id) throws StoreException;

    /** Returns type and size of an object of a document, or null. The default implementation reads the object. */
    default @Nullable ObjectInfo objectInfo(DocumentKey document, String id) throws StoreException {
        GitObject object = object(document, id);
        return object == null ? null : ObjectInfo.of(object);
    }

    /** Returns the commit of a ref, or null. The ref of a document's latest summary is the document's id. */
    @Nullable
    String ref(DocumentKey document, String name) throws StoreException;

    /**
     * Returns the reason why clients cannot add data at the moment, or null if they can. There is always space left to
     * complete what has been started. It is called for every message and must return immediately.
     */
    default @Nullable String full() {
        return null;
    }

    /** Returns whether written data survives the end of the process. */
    boolean durable();

    @Override
    void close() throws StoreException;
}
