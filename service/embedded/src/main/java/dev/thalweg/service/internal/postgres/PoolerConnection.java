package dev.thalweg.service.internal.postgres;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.postgresql.core.BaseConnection;
import org.postgresql.core.TransactionState;

/**
 * A connection to a pooler such as PgBouncer, which may run each transaction in another session of the server. It
 * neither relies on the state of a session nor changes it: every transaction begins with the settings, a single
 * statement becomes a transaction, and the server does not keep prepared statements.
 */
/* A proxy, so that the same applies to the statements of the journal, of accounts and of Flyway. */
final class PoolerConnection implements InvocationHandler {
    private static final Map<Integer, String> ISOLATIONS = Map.of(
            Connection.TRANSACTION_READ_UNCOMMITTED, "READ UNCOMMITTED",
            Connection.TRANSACTION_READ_COMMITTED, "READ COMMITTED",
            Connection.TRANSACTION_REPEATABLE_READ, "REPEATABLE READ",
            Connection.TRANSACTION_SERIALIZABLE, "SERIALIZABLE");
    /* Flyway's statement. Its search path would remain in the session, and apply to other clients of the pooler. */
    private static final String PATH_OF_SESSION = "SELECT set_config('search_path', ?, false)";
    private static final String PATH_OF_TRANSACTION = "SELECT set_config('search_path', ?, true)";

    private final Connection connection;
    private final BaseConnection driver;
    /* The mode in which the application's pool expects the connection back, or null if it is not from one. */
    private final @Nullable Boolean autoCommitOfPool;
    private final String schema;
    private final String settings;
    private @Nullable Integer isolation;
    /* Whether the current transaction has the settings. The driver begins one without them for its own queries. */
    private boolean begun;

    private PoolerConnection(Connection connection, String schema, String settings, @Nullable Boolean autoCommitOfPool)
            throws SQLException {
        this.connection = connection;
        driver = connection.unwrap(BaseConnection.class);
        this.autoCommitOfPool = autoCommitOfPool;
        this.schema = schema;
        this.settings = settings;
    }

    /** @param settings statements that begin with {@code SET LOCAL} */
    static Connection wrap(Connection connection, String schema, String settings) throws SQLException {
        BaseConnection driver = connection.unwrap(BaseConnection.class);
        driver.setPrepareThreshold(0);
        return proxy(Connection.class, new PoolerConnection(driver, schema, settings, null));
    }

    /** Does the same for a connection of an application's pool, which gets it back unchanged. */
    static Connection borrow(Connection connection, String schema, String settings) throws SQLException {
        PoolerConnection handler = new PoolerConnection(connection, schema, settings, connection.getAutoCommit());
        // The application may have chosen another default.
        handler.isolation = Connection.TRANSACTION_READ_COMMITTED;
        connection.setAutoCommit(true);
        return proxy(Connection.class, handler);
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(PoolerConnection.class.getClassLoader(), new Class<?>[] {type},
                handler));
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        switch (method.getName()) {
            case "createStatement", "prepareStatement", "prepareCall" -> {
                if (method.getParameterCount() > 0 && PATH_OF_SESSION.equals(arguments[0])) {
                    arguments[0] = PATH_OF_TRANSACTION;
                }
                Statement statement = (Statement) call(connection, method, arguments);
                return proxy(method.getReturnType(), (self, called, values) -> invoke(statement, self, called, values));
            }
            case "setTransactionIsolation" -> {
                isolation = (Integer) arguments[0];
                return null;
            }
            case "getTransactionIsolation" -> {
                return isolation == null ? connection.getTransactionIsolation() : isolation;
            }
            case "getSchema" -> {
                return schema;
            }
            case "equals" -> {
                return isSame(proxy, arguments[0]);
            }
            case "close" -> {
                if (autoCommitOfPool != null) {
                    giveBack(autoCommitOfPool);
                    return null;
                }
            }
            case "setSavepoint" -> begin();
            default -> {
            }
        }
        Object result = call(connection, method, arguments);
        begun &= driver.getTransactionState() != TransactionState.IDLE;
        return result;
    }

    private Object invoke(Statement statement, Object proxy, Method method, Object[] arguments) throws Throwable {
        if (!method.getName().startsWith("execute")) {
            return method.getName().equals("equals") ? isSame(proxy, arguments[0]) : call(statement, method, arguments);
        }
        if (!connection.getAutoCommit()) {
            begin();
            return call(statement, method, arguments);
        }
        // All rows have to arrive before the commit.
        statement.setFetchSize(0);
        connection.setAutoCommit(false);
        try {
            begin();
            Object result = call(statement, method, arguments);
            connection.setAutoCommit(true);
            return result;
        } catch (Throwable e) {
            try {
                connection.rollback();
                connection.setAutoCommit(true);
            } catch (SQLException inner) {
                e.addSuppressed(inner);
            }
            throw e;
        } finally {
            begun = false;
        }
    }

    private void giveBack(boolean autoCommit) throws SQLException {
        try (connection) {
            if (!connection.isClosed() && !driver.isClosed()) {
                if (!connection.getAutoCommit()) {
                    connection.rollback();
                }
                connection.setAutoCommit(autoCommit);
            }
        }
    }

    private void begin() throws SQLException {
        boolean idle = driver.getTransactionState() == TransactionState.IDLE;
        if (idle || !begun) {
            try (Statement statement = connection.createStatement()) {
                statement.execute(isolation == null || !idle ? settings
                        : "SET TRANSACTION ISOLATION LEVEL " + ISOLATIONS.get(isolation) + "; " + settings);
            }
            begun = true;
        }
    }

    /* Compares by identity, as the objects of the driver do. */
    private static boolean isSame(Object proxy, Object other) {
        return proxy == other;
    }

    private static Object call(Object target, Method method, Object[] arguments) throws Throwable {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw e.getTargetException();
        }
    }
}
