package dev.thalweg.server.storage.internal;

import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.DocumentStore;
import dev.thalweg.server.storage.StoreException;
import org.jspecify.annotations.Nullable;

/**
 * A store that several services can share. Each document has one owner, which is the store object that claimed it last.
 * Appends of earlier owners fail, even if they do not know yet that there is a new one.
 */
public interface FencedStore extends DocumentStore {
    /**
     * Makes this store object the owner of a document. A service calls this before it sequences messages, and continues
     * after the returned state.
     *
     * @return the metadata of the document, or null when it does not exist
     */
    @Nullable
    Header claim(DocumentKey document) throws StoreException;
}
