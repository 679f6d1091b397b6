package dev.thalweg.server.storage.internal.sqlite;

import dev.thalweg.json.JsonArray;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;

/** Statements that delete old data of one document. The caller commits. */
final class SqliteCleaning {
    private SqliteCleaning() {}

    /** Deletes objects, or returns false if the document has an unknown commit or one of them was uploaded recently. */
    static boolean deleteObjects(Connection connection, long document, List<String> ids, Collection<String> commits,
            double uploadedSince) throws SQLException {
        try (PreparedStatement unknown = connection.prepareStatement("""
                SELECT 1 FROM object WHERE document = ?1 AND kind = 'commit'
                    AND id NOT IN (SELECT value FROM json_each(?2))
                UNION ALL SELECT 1 FROM upload WHERE document = ?1 AND id IN (SELECT value FROM json_each(?3))
                    AND time >= ?4
                LIMIT 1""")) {
            unknown.setLong(1, document);
            unknown.setString(2, JsonArray.ofStrings(List.copyOf(commits)).toJson());
            unknown.setString(3, JsonArray.ofStrings(ids).toJson());
            unknown.setDouble(4, uploadedSince);
            try (ResultSet row = unknown.executeQuery()) {
                if (row.next()) {
                    return false;
                }
            }
        }
        for (String table : List.of("object", "upload")) {
            try (PreparedStatement delete = connection.prepareStatement(
                    "DELETE FROM " + table + " WHERE document = ? AND id IN (SELECT value FROM json_each(?))")) {
                delete.setLong(1, document);
                delete.setString(2, JsonArray.ofStrings(ids).toJson());
                delete.executeUpdate();
            }
        }
        return true;
    }

    /** Deletes the times of uploads before a time. */
    static void forgetUploads(Connection connection, long document, double before) throws SQLException {
        try (PreparedStatement delete = connection
                .prepareStatement("DELETE FROM upload WHERE document = ? AND time < ?")) {
            delete.setLong(1, document);
            delete.setDouble(2, before);
            delete.executeUpdate();
        }
    }
}
