package dev.thalweg.spring.internal.rows;

import java.util.function.Function;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.BadSqlGrammarException;

/** Creates the tables that the starter keeps in the application's database. */
public final class OwnTables {
    private OwnTables() {}

    /**
     * Creates a table if it is missing. Each step needs a transaction of its own, because a failure may end that.
     *
     * @param query   reads the table
     * @param missing returns the exception for a table that cannot be created
     */
    public static void create(Runnable query, Runnable creation,
            Function<DataAccessException, RuntimeException> missing) {
        // A user without the right to create tables cannot run "create table if not exists" either.
        if (succeeds(query)) {
            return;
        }
        try {
            creation.run();
        } catch (DataAccessException e) {
            // Another instance may have been faster.
            if (!succeeds(query)) {
                throw missing.apply(e);
            }
        }
    }

    private static boolean succeeds(Runnable query) {
        try {
            query.run();
            return true;
        } catch (BadSqlGrammarException e) {
            return false;
        }
    }
}
