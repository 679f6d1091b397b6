package dev.thalweg.service.internal.postgres;

import dev.thalweg.platform.internal.Throwables;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** The meaning of PostgreSQL's error codes, see appendix A of its manual. */
final class SqlErrors {
    /* The server has ended the session because this process has paused inside a transaction. */
    private static final String IDLE_TOO_LONG = "25P03";

    private SqlErrors() {}

    /** Returns whether the server cannot be used at the moment, for example because it is being restarted. */
    static boolean isOutage(SQLException error) {
        String state = state(error);
        return state != null && (state.startsWith("08") || state.startsWith("57P0") || state.equals("53300")
                || state.equals(IDLE_TOO_LONG) || isReadOnly(error));
    }

    /** Returns whether a change was sent to a standby server, or to a database that is read-only for a while. */
    static boolean isReadOnly(SQLException error) {
        return "25006".equals(state(error));
    }

    /** Returns whether the server has been started but does not accept connections yet. */
    static boolean isStarting(SQLException error) {
        return "57P03".equals(state(error));
    }

    /** Returns whether the server's disk is full. */
    static boolean isFull(SQLException error) {
        return "53100".equals(state(error));
    }

    /** Returns whether a text was rejected because it contains the character NUL, which PostgreSQL cannot store. */
    static boolean containsNul(SQLException error) {
        return "22021".equals(state(error));
    }

    /** Returns whether a null value was rejected. */
    static boolean isNull(SQLException error) {
        return "23502".equals(state(error));
    }

    /** Returns whether a row exists already. */
    static boolean isDuplicate(SQLException error) {
        return "23505".equals(state(error));
    }

    /** Returns whether a row refers to one that does not exist. */
    static boolean isOrphan(SQLException error) {
        return "23503".equals(state(error));
    }

    /* The pool wraps the errors of the driver. */
    private static @Nullable String state(SQLException error) {
        for (Throwable cause : Throwables.causes(error)) {
            if (cause instanceof SQLException sql && sql.getSQLState() != null) {
                return sql.getSQLState();
            }
        }
        return null;
    }
}
