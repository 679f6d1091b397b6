package dev.thalweg.service.internal.postgres;

import dev.thalweg.server.storage.StoreException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** Executes queries with pooled connections, again if the server was restarted meanwhile. */
final class PostgresReaders {
    /** Sets the parameters of a statement. */
    @FunctionalInterface
    interface Binding {
        void bind(PreparedStatement statement) throws SQLException;
    }

    /** Reads a row of a result. */
    @FunctionalInterface
    interface Row<T> {
        T read(ResultSet row) throws SQLException;
    }

    private static final int ATTEMPTS = 3;

    private final DataSource pool;
    private final Availability availability;

    PostgresReaders(DataSource pool, Availability availability) {
        this.pool = pool;
        this.availability = availability;
    }

    /** Returns the first row, or null if there is none. */
    <T> @Nullable T one(String sql, Binding binding, Row<T> row) throws StoreException {
        List<T> rows = all(sql, binding, row);
        return rows.isEmpty() ? null : rows.get(0);
    }

    /** Returns all rows. */
    <T> List<T> all(String sql, Binding binding, Row<T> row) throws StoreException {
        availability.requireReachable();
        for (int attempt = 1;; attempt++) {
            try (Connection connection = pool.getConnection();
                    PreparedStatement statement = connection.prepareStatement(sql)) {
                binding.bind(statement);
                return read(statement, row);
            } catch (SQLException e) {
                if (SqlErrors.containsNul(e)) {
                    // Nothing has such a name.
                    return List.of();
                }
                if (!SqlErrors.isOutage(e)) {
                    availability.writes().doubt();
                    throw new StoreException("cannot read: " + e.getMessage(), e);
                }
                // The pool itself waits for new connections.
                if (attempt == ATTEMPTS || availability.writes().problem() != null) {
                    throw availability.failed(e);
                }
            }
        }
    }

    private static <T> List<T> read(PreparedStatement statement, Row<T> row) throws SQLException {
        List<T> rows = new ArrayList<>();
        try (ResultSet result = statement.executeQuery()) {
            while (result.next()) {
                rows.add(row.read(result));
            }
        }
        return rows;
    }
}
