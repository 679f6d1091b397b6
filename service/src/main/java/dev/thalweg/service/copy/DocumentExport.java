package dev.thalweg.service.copy;

import dev.thalweg.embedded.internal.export.ExportWriter;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.DocumentStore;
import dev.thalweg.server.storage.StoreException;
import java.io.IOException;
import java.io.Writer;

/**
 * Writes a document as JSON, in its state after any of its operations. {@link DocumentImport} creates a document from
 * it.
 */
public final class DocumentExport {
    private DocumentExport() {}

    /**
     * Writes a document.
     *
     * @param sequenceNumber of the last operation to include, or -1 for the newest one
     * @throws IllegalArgumentException if there is no such document or operation
     */
    public static void write(DocumentStore store, DocumentKey document, int sequenceNumber, Writer output)
            throws StoreException, ProtocolException, IOException {
        ExportWriter.write(store, document, sequenceNumber, output);
    }
}
