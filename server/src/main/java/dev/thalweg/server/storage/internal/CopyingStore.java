package dev.thalweg.server.storage.internal;

import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.StoreWrite;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Collection;

/** A store that copies objects between documents without reading them into memory. */
public interface CopyingStore {
    /** A store that has this ability. */
    interface Provider {
        CopyingStore copies();
    }

    /**
     * Creates a document that also has objects of another one. It appears with all of them, or not at all. Any thread can
     * call this, and other writes continue meanwhile.
     *
     * @throws StoreException also if the document exists, or if the source lacks an object
     */
    void createCopy(StoreWrite.Create create, DocumentKey source, Collection<String> ids) throws StoreException;

    /** Copies a row of the table {@code object} to the document with a key, and returns whether one had the bytes. */
    static boolean copyRow(Connection connection, DocumentKey source, String id, long key) throws SQLException {
        try (PreparedStatement insert = connection.prepareStatement("INSERT INTO object (document, id, kind, bytes)"
                + " SELECT ?, id, kind, bytes FROM object"
                + " WHERE document = (SELECT key FROM document WHERE tenant = ? AND id = ?) AND id = ?"
                + " AND NOT " + ObjectRow.IS_EXTERNAL)) {
            insert.setLong(1, key);
            insert.setString(2, source.tenantId());
            insert.setString(3, source.documentId());
            insert.setString(4, id);
            return insert.executeUpdate() == 1;
        }
    }

    /** Returns the failure for an object that {@link #copyRow} has not found. */
    static StoreException deleted(DocumentKey source, String id) {
        return new StoreException("the object " + id + " of " + source + " was deleted while it was being copied");
    }
}
