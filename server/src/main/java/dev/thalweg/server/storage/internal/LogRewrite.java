package dev.thalweg.server.storage.internal;

import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.ManagedStore;
import dev.thalweg.server.storage.StoreException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Gives stored messages other contents, and moves a ref in the same transaction.
 *
 * @param head     the last sequence number that the document must have
 * @param messages sorted; each replaces the stored one with its sequence number
 * @param ref      null if none is moved
 */
public record LogRewrite(DocumentKey document, int head, List<LoggedMessage> messages, @Nullable RefChange ref) {
    /** A store from which data can be erased. */
    public interface Store extends ManagedStore {
        /** Makes a change. Returns false and changes nothing if the head or the ref is not as expected. */
        boolean rewrite(LogRewrite rewrite) throws StoreException;

        /** Overwrites the copies of deleted and replaced data in files that the store manages itself. */
        default void overwriteJournals() throws StoreException {}
    }

    /**
     * Makes the change in SQLite or PostgreSQL. The caller has excluded other writers of the document, and commits.
     *
     * @param key      of the document's row
     * @param measured whether the table {@code op} has the column {@code length}
     */
    public boolean make(Connection connection, long key, boolean measured) throws SQLException {
        try (PreparedStatement select = connection.prepareStatement("SELECT max(seq) FROM op WHERE document = ?")) {
            select.setLong(1, key);
            try (ResultSet row = select.executeQuery()) {
                if (!row.next() || row.getInt(1) != head) {
                    return false;
                }
            }
        }
        if (ref != null && !ref.make(connection, key)) {
            return false;
        }
        try (PreparedStatement update = connection.prepareStatement("UPDATE op SET message = ?"
                + (measured ? ", length = ?" : "") + " WHERE document = ? AND seq = ?")) {
            for (LoggedMessage message : messages) {
                int index = 1;
                update.setString(index++, message.json());
                if (measured) {
                    update.setInt(index++, message.json().length());
                }
                update.setLong(index++, key);
                update.setInt(index, message.sequenceNumber());
                update.addBatch();
            }
            update.executeBatch();
        }
        Segment.replaceMessages(connection, key, messages);
        return true;
    }
}
