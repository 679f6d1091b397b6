package dev.thalweg.spring.internal.rows.jpa;

import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import org.hibernate.engine.jdbc.spi.JdbcCoordinator;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.metamodel.mapping.JdbcMapping;
import org.hibernate.type.descriptor.ValueBinder;
import org.springframework.jdbc.UncategorizedSQLException;

/** Runs SQL in a session of Hibernate, also during a flush. Its {@code StatementInspector} and its types apply. */
final class SessionSql {
    /** Executes a statement whose keys are bound. */
    interface Execution<T> {
        T run(PreparedStatement statement) throws SQLException;
    }

    private SessionSql() {}

    /** Hibernate first sends the statements that it has batched. The keys are the first parameters. */
    static <T> T run(SessionImplementor session, String sql, JdbcMapping keyType, List<?> keys,
            Execution<T> execution) {
        @SuppressWarnings("unchecked") // The keys have the class of the attribute.
        ValueBinder<Object> binder = keyType.getJdbcValueBinder();
        JdbcCoordinator jdbc = session.getJdbcCoordinator();
        jdbc.executeBatch();
        PreparedStatement statement = jdbc.getStatementPreparer().prepareStatement(sql);
        try {
            for (int i = 0; i < keys.size(); i++) {
                binder.bind(statement, keys.get(i), i + 1, session);
            }
            return execution.run(statement);
        } catch (SQLException e) {
            throw new UncategorizedSQLException("lock", sql, e);
        } finally {
            jdbc.getLogicalConnection().getResourceRegistry().release(statement);
            jdbc.afterStatementExecution();
        }
    }
}
