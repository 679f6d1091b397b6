package dev.thalweg.service.internal.copy;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.DocumentStore;
import dev.thalweg.server.storage.StoreException;

/** Reads the values in a document, in its state after any of its operations. */
public final class DocumentValues {
    private DocumentValues() {}

    /**
     * Returns the values of all objects by their names, without those whose type Thalweg does not know.
     *
     * @param sequenceNumber of the last operation to apply, or -1 for the newest one
     * @throws IllegalArgumentException if there is no such document or operation
     */
    public static JsonObject read(DocumentStore store, DocumentKey document, int sequenceNumber)
            throws StoreException, ProtocolException {
        try (StoredDocument opened = StoredDocument.at(store, document, sequenceNumber)) {
            return opened.values();
        }
    }
}
