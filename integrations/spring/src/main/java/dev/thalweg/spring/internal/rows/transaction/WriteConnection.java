package dev.thalweg.spring.internal.rows.transaction;

import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.spring.RowLink;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.util.ClassUtils;

/** The connection of a write, with which another thread can end its transaction. Thread-safe. */
/*
 * A rollback would not do, because the next statement of the hook would begin another transaction. And a connection that
 * the hook can still use must never return to the pool. So the driver's connection is closed.
 */
final class WriteConnection {
    private static final System.Logger LOG = SafeLog.of(RowLink.class);

    private interface Step {
        void run() throws SQLException, ReflectiveOperationException;
    }

    private record Borrowed(Connection connection, Object pool) {}

    private @Nullable Borrowed borrowed;

    /** Notes the connection of the current transaction. */
    void begin(DataSource source) {
        Connection bound = DataSourceUtils.getConnection(source);
        try {
            Borrowed current = new Borrowed(DataSourceUtils.getTargetConnection(bound),
                    ConnectionLimits.poolOf(source));
            synchronized (this) {
                borrowed = current;
            }
        } finally {
            DataSourceUtils.releaseConnection(bound, source);
        }
    }

    /** Call it before the connection returns to its pool, where other code could get it. Waits for {@link #abort}. */
    synchronized void end() {
        borrowed = null;
    }

    /** Ends the transaction, and frees its place in the pool. Returns false if it had ended already. */
    synchronized boolean abort() {
        if (borrowed == null) {
            return false;
        }
        Connection connection = borrowed.connection;
        Object pool = borrowed.pool;
        borrowed = null;
        // PostgreSQL notices a closed socket only when the current statement has ended.
        attempt(() -> callDriver(connection, "org.postgresql.PGConnection", "cancelQuery"));
        attempt(() -> connection.abort(Runnable::run));
        // H2 ignores abort, and HikariCP does not take its errors for those of a broken connection.
        attempt(() -> callDriver(connection, "org.h2.jdbc.JdbcConnection", "close"));
        attempt(() -> pool.getClass().getMethod("evictConnection", Connection.class).invoke(pool, connection));
        attempt(connection::close);
        return true;
    }

    private static void callDriver(Connection connection, String className, String method)
            throws SQLException, ReflectiveOperationException {
        Class<?> type = ClassUtils.forName(className, WriteConnection.class.getClassLoader());
        if (connection.isWrapperFor(type)) {
            type.getMethod(method).invoke(connection.unwrap(type));
        }
    }

    /* Each driver and pool lacks some of the steps, or complains about the earlier ones. */
    private static void attempt(Step step) {
        try {
            step.run();
        } catch (SQLException | ReflectiveOperationException | RuntimeException e) {
            LOG.log(Level.TRACE, "A step to close a connection was skipped", e);
        }
    }
}
