package dev.thalweg.service.internal.postgres;

import static dev.thalweg.service.internal.postgres.TestDatabase.plain;
import static dev.thalweg.service.internal.postgres.TestDatabase.query;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.server.storage.StoreException;
import dev.thalweg.service.internal.accounts.Database;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A process ends while it creates the tables, and the next one continues. */
@Tag("processes")
class InterruptedMigrationTest {
    /** The connections of a process, which all end after the first commit that changes a table. */
    private static final class Attempt implements Opener {
        private final DataSource source;
        private final Connection observer;
        private final String before;
        private final List<Connection> opened = new ArrayList<>();
        boolean killed;

        Attempt(DataSource source, Connection observer) throws SQLException {
            this.source = source;
            this.observer = observer;
            before = columns();
        }

        private String columns() throws SQLException {
            return query(observer, "SELECT count(*) FROM pg_attribute");
        }

        @Override
        public Connection getConnection() throws SQLException {
            if (killed) {
                throw new SQLException("killed");
            }
            Connection real = source.getConnection();
            opened.add(real);
            return (Connection) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {Connection.class},
                    (proxy, method, arguments) -> {
                        try {
                            Object result = method.invoke(real, arguments);
                            if (method.getName().equals("commit") && !columns().equals(before)) {
                                kill();
                            }
                            return result;
                        } catch (InvocationTargetException e) {
                            throw e.getTargetException();
                        }
                    });
        }

        private void kill() throws SQLException {
            killed = true;
            for (Connection connection : opened) {
                connection.close();
            }
        }
    }

    @Test
    void eachCommitLeavesADatabaseThatCanBeOpened() throws Exception {
        DataSource source = plain(TestDatabase.create());
        int kills = 0;
        try (Connection observer = source.getConnection()) {
            while (isKilled(new Attempt(source, observer))) {
                kills++;
            }
        }
        // At least one for each migration.
        assertThat(kills).isGreaterThanOrEqualTo(9);
    }

    private static boolean isKilled(Attempt attempt) throws Exception {
        try (PostgresDatabase database = PostgresDatabase.open(attempt)) {
            var unused = Database.open(database.pool());
        } catch (StoreException | SQLException e) {
            if (!attempt.killed) {
                throw e;
            }
        }
        return attempt.killed;
    }
}
