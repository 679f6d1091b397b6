package dev.thalweg.service.copy;

import dev.thalweg.embedded.internal.export.ExportReader;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.ManagedStore;
import dev.thalweg.server.storage.StoreException;
import java.io.BufferedReader;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Creates a document from a file that {@link DocumentExport} has written, or from the same JSON in another layout. */
public final class DocumentImport {
    private DocumentImport() {}

    /**
     * Creates a document. In SQLite and PostgreSQL this is one transaction.
     *
     * @param name of the new document, or null for that in the file
     * @return the name of the new document
     * @throws ProtocolException if the file is damaged; then no document is created
     * @throws IllegalArgumentException if there is a document with this name
     */
    public static DocumentKey read(ManagedStore store, BufferedReader input, @Nullable DocumentKey name)
            throws StoreException, ProtocolException, IOException {
        return ExportReader.read(store, input, name);
    }
}
