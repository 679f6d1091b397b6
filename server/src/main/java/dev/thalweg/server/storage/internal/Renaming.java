package dev.thalweg.server.storage.internal;

import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.StoreException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/** Gives a document another id in its tenant. Feeds report the former id as deleted. */
public record Renaming(DocumentKey document, String newId) {
    /** A store that has this ability. */
    public interface Store {
        /**
         * Renames those of some documents that exist. Clients that have one open are disconnected at their next edit.
         *
         * @throws StoreException also if a new id is in use; then nothing was renamed
         */
        void rename(List<Renaming> renamings) throws StoreException;
    }

    /** Returns the key that the document gets. */
    public DocumentKey target() {
        return new DocumentKey(document.tenantId(), newId);
    }

    /** Makes the change in SQLite or PostgreSQL. The caller commits. */
    public void make(Connection connection) throws SQLException {
        String tenant = document.tenantId();
        String id = document.documentId();
        for (long key : SqlFeeds.list(connection, row -> row.getLong(1),
                "UPDATE document SET id = ? WHERE tenant = ? AND id = ? RETURNING key", newId, tenant, id)) {
            // The ref of the latest summary has the id as its name.
            SqlFeeds.update(connection, "UPDATE ref SET name = ? WHERE document = ? AND name = ?", newId, key, id);
            SqlFeeds.update(connection, "INSERT INTO changed_document SELECT ?, ?"
                    + " WHERE EXISTS (SELECT 1 FROM feed WHERE tenant IN (?, '')) ON CONFLICT DO NOTHING", tenant, id,
                    tenant);
        }
    }
}
