package dev.thalweg.spring.internal.rows.transaction;

import dev.thalweg.spring.internal.rows.LinkedTables;
import java.util.List;
import java.util.Objects;
import org.hibernate.Version;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.support.DefaultTransactionDefinition;

/**
 * How a transaction gets its settings in one database, so that they end with it. JDBC sets the isolation level of a
 * whole session, which a proxy such as PgBouncer passes on to the application's other transactions.
 *
 * @param isolatesBySql whether a statement sets the isolation level, instead of JDBC
 * @param lockMillis    how long PostgreSQL waits for a lock
 */
public record Database(Product product, boolean isolatesBySql, int lockMillis) {
    /** MySQL counts as MariaDB. */
    public enum Product { POSTGRESQL, MARIADB, H2, OTHER }

    /** What a transaction does. */
    enum Use { READ, WRITE_ENTITIES, WRITE_ROWS }

    private static final int MAX_LOCK_MILLIS = 200;

    /** Asks the database of the current transaction. */
    static Database of(JdbcTemplate jdbc) {
        return switch (Objects.requireNonNull(jdbc.execute(
                (ConnectionCallback<String>) connection -> connection.getMetaData().getDatabaseProductName()))) {
            case "PostgreSQL" -> new Database(Product.POSTGRESQL, true, lockMillis(jdbc));
            case "MariaDB", "MySQL" -> new Database(Product.MARIADB, true, 0);
            case "H2" -> new Database(Product.H2, false, 0);
            default -> new Database(Product.OTHER, false, 0);
        };
    }

    private static int lockMillis(JdbcTemplate jdbc) {
        // For a lock with a timeout, this release of Hibernate reads the setting, and understands only whole seconds.
        if (LinkedTables.HAS_JPA && Version.getVersionString().startsWith("7.2.0.")) {
            return 1000;
        }
        // In a deadlock, the link must give up before PostgreSQL looks for a transaction to abort.
        return jdbc.query("select setting from pg_settings where name = 'deadlock_timeout'", (row, _) -> row.getInt(1))
                .stream().map(millis -> Math.clamp(millis / 5, 1, MAX_LOCK_MILLIS)).findFirst().orElse(MAX_LOCK_MILLIS);
    }

    Database isolatingByJdbc() {
        return new Database(product, false, lockMillis);
    }

    /*
     * A snapshot hides what was committed before a lock, so a hook that locks and then checks would miss a conflict. Rows
     * keep one in PostgreSQL, where it makes a deletion fail instead of cascading to a new child. EntityLocks needs none.
     */
    private Isolation isolation(Use use) {
        return switch (use) {
            case READ -> Isolation.REPEATABLE_READ;
            case WRITE_ENTITIES -> product == Product.POSTGRESQL ? Isolation.DEFAULT : Isolation.READ_COMMITTED;
            case WRITE_ROWS -> product == Product.POSTGRESQL ? Isolation.REPEATABLE_READ : Isolation.READ_COMMITTED;
        };
    }

    /** Returns the settings that Spring applies. */
    TransactionDefinition definition(Use use, long millis) {
        DefaultTransactionDefinition definition = new DefaultTransactionDefinition();
        if (!isolatesBySql) {
            definition.setIsolationLevel(isolation(use).value());
        }
        // H2 keeps the timeout of a statement for its connection.
        if (product != Product.H2) {
            // Hibernate rounds the remaining seconds down, and fails at zero.
            definition.setTimeout((int) Math.max(2, millis / 1000));
        }
        return definition;
    }

    /** Returns the first statements of a transaction. */
    List<String> statements(Use use) {
        boolean isolates = isolatesBySql && isolation(use) != Isolation.DEFAULT;
        String isolation = "set transaction isolation level " + isolation(use).name().replace('_', ' ');
        return switch (product) {
            case POSTGRESQL -> List.of((isolates ? isolation + "; " : "") + "set local lock_timeout = " + lockMillis);
            // The level is that of the next transaction, which must be this one even if it reads no table.
            case MARIADB -> isolates ? List.of(isolation, "start transaction") : List.of();
            case H2, OTHER -> List.of();
        };
    }
}
