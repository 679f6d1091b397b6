package dev.thalweg.journals.internal;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import javax.sql.DataSource;

/** The empty rows that a journal in PostgreSQL keeps with the names of deleted streams. */
public final class StreamNames {
    private StreamNames() {}

    /** Deletes those whose names begin with a prefix. Nobody may write to such streams meanwhile. */
    public static void deleteUnused(DataSource tables, String prefix) throws SQLException {
        try (Connection connection = tables.getConnection();
                PreparedStatement delete = connection.prepareStatement("DELETE FROM thalweg_stream"
                        + " WHERE starts_with(name, ?) AND version = 0 AND snapshot_version IS NULL")) {
            delete.setString(1, prefix);
            delete.executeUpdate();
        }
    }
}
