package dev.thalweg.service.internal.postgres;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * A transaction in which code runs that would otherwise have connections and transactions of its own. Its commits have
 * no effect, and a rollback makes the whole transaction fail. Not thread-safe.
 */
public final class SharedTransaction implements AutoCloseable {
    private final Connection real;
    private final Connection shared = proxy(Connection.class, (proxy, method, arguments) -> call(method, arguments));
    private final LongTransaction open;
    private boolean failed;

    private SharedTransaction(Connection real) throws SQLException {
        this.real = real;
        // The transaction is idle while files are read or written, which can take any time.
        open = LongTransaction.keep(real);
    }

    /** Begins a transaction that writes. */
    public static SharedTransaction begin(DataSource source) throws SQLException {
        return begin(source, false);
    }

    private static SharedTransaction begin(DataSource source, boolean snapshot) throws SQLException {
        Connection connection = source.getConnection();
        try {
            connection.setAutoCommit(false);
            if (snapshot) {
                try (var statement = connection.createStatement()) {
                    // The query fixes the moment. Rows that a policy hides must be an error, and not be left out.
                    statement.execute("SET TRANSACTION ISOLATION LEVEL REPEATABLE READ, READ ONLY;"
                            + " SET LOCAL row_security = off; SELECT 1");
                }
            }
            return new SharedTransaction(connection);
        } catch (SQLException e) {
            connection.close();
            throw e;
        }
    }

    /** Begins a transaction that only reads, and sees all tables as they are now. */
    public static SharedTransaction snapshot(DataSource source) throws SQLException {
        return begin(source, true);
    }

    /** Returns the connection. Closing it has no effect. */
    public Connection connection() {
        return shared;
    }

    /** Returns a source that only returns the {@link #connection}. */
    public DataSource source() {
        return proxy(DataSource.class, (proxy, method, arguments) -> {
            if (method.getName().equals("getConnection")) {
                return shared;
            }
            throw new UnsupportedOperationException(method.getName());
        });
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(
                Proxy.newProxyInstance(SharedTransaction.class.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private @Nullable Object call(Method method, Object @Nullable [] arguments) throws Throwable {
        switch (method.getName()) {
            case "close", "commit", "setAutoCommit", "setTransactionIsolation", "setReadOnly" -> {
                return null;
            }
            case "rollback" -> {
                failed = true;
                return null;
            }
            default -> {
                try {
                    return method.invoke(real, arguments);
                } catch (InvocationTargetException e) {
                    throw e.getTargetException();
                }
            }
        }
    }

    /** Commits everything. */
    public void commit() throws SQLException {
        if (failed) {
            throw new SQLException("a part of the transaction has failed");
        }
        real.commit();
    }

    /** Rolls back what was not committed. */
    @Override
    public void close() throws SQLException {
        open.close();
        try (Connection connection = real) {
            if (!connection.isClosed()) {
                connection.rollback();
            }
        }
    }
}
