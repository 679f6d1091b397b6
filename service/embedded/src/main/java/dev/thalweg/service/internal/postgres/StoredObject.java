package dev.thalweg.service.internal.postgres;

import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.internal.ObjectRow;
import dev.thalweg.service.internal.postgres.AttachmentKeys.Location;
import dev.thalweg.storage.GitObject;
import java.sql.ResultSet;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** A row of the table {@code object}. Bytes in the bucket are fetched later, when the connection is free again. */
record StoredObject(String id, @Nullable GitObject object, @Nullable Location location) {
    /** Reads a row of {@code kind} and {@code bytes}, which are null for a missing object. */
    static StoredObject read(ResultSet row, DocumentKey document, String id) throws SQLException {
        Location location = Location.read(row, id);
        return new StoredObject(id,
                location != null || row.getString(1) == null ? null : ObjectRow.read(row, document, id), location);
    }

    @Nullable
    GitObject fetch(PostgresAttachments attachments, DocumentKey document) throws StoreException {
        return location == null ? object : attachments.read(document, location);
    }
}
