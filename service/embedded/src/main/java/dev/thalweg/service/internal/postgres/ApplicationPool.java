package dev.thalweg.service.internal.postgres;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;
import org.postgresql.core.BaseConnection;

/** Connections of an application's {@link DataSource}, which is responsible for timeouts and switchovers. */
final class ApplicationPool implements ConnectionSource {
    private final DataSource source;
    private final String schema;
    /* The server's synchronous_commit. */
    private final String commit;

    /** @throws SQLException if the source has no connection, or one to another kind of database */
    ApplicationPool(DataSource source, String schema) throws SQLException {
        this.source = source;
        this.schema = schema;
        try (Connection connection = source.getConnection()) {
            if (!connection.isWrapperFor(BaseConnection.class)) {
                throw new SQLException("it must use the driver org.postgresql, but uses "
                        + connection.getMetaData().getDriverName());
            }
            try (Statement statement = connection.createStatement();
                    ResultSet row = statement.executeQuery("SHOW synchronous_commit")) {
                row.next();
                commit = row.getString(1);
            }
            if (!connection.getAutoCommit()) {
                connection.rollback();
            }
        }
    }

    @Override
    public DataSource pool() {
        return (Opener) this::open;
    }

    @Override
    public Connection open() throws SQLException {
        return open(false);
    }

    private Connection open(boolean migrating) throws SQLException {
        Connection connection = source.getConnection();
        try {
            return PoolerConnection.borrow(connection, schema,
                    Connections.settings("SET LOCAL ", schema, commit, migrating));
        } catch (SQLException | RuntimeException e) {
            connection.close();
            throw e;
        }
    }

    @Override
    public Connection openWithoutTimeout() throws SQLException {
        return open(true);
    }
}
