package dev.thalweg.spring.internal.rows.transaction;

import dev.thalweg.platform.internal.Reason;
import dev.thalweg.platform.internal.Throwables;
import dev.thalweg.spring.internal.rows.Rejected;
import dev.thalweg.spring.internal.rows.model.Difference;
import java.sql.SQLException;
import java.sql.SQLRecoverableException;
import java.sql.SQLTransientException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.dao.QueryTimeoutException;
import org.springframework.jdbc.CannotGetJdbcConnectionException;
import org.springframework.security.access.AccessDeniedException;
import org.springframework.transaction.CannotCreateTransactionException;
import org.springframework.transaction.TransactionTimedOutException;
import org.springframework.util.StringUtils;

/** Interprets the exceptions of a transaction. */
public final class Failures {
    /* Connections, rollbacks, resources, shutdowns and cancelled statements, locks, and a standby during a failover. */
    private static final List<String> TRANSIENT_STATES = List.of("08", "40", "53", "57", "70100", "55P03", "HYT",
            "25006");
    /* MariaDB and MySQL have no states for a changed row, a full disk or table, a read-only server, and locks. */
    private static final Set<Integer> TRANSIENT_CODES = Set.of(1020, 1021, 1114, 1205, 1290, 3572);
    /* By name, because JPA is optional. */
    private static final Set<String> TRANSIENT_CLASSES = Set.of("jakarta.persistence.OptimisticLockException",
            "jakarta.persistence.PessimisticLockException", "jakarta.persistence.LockTimeoutException",
            "jakarta.persistence.QueryTimeoutException");

    private Failures() {}

    public static <T> Optional<T> cause(Throwable failure, Class<T> type) {
        return Throwables.causes(failure).stream().filter(type::isInstance).map(type::cast).findFirst();
    }

    /** Returns whether the same transaction may succeed later. */
    public static boolean isTransient(Throwable failure) {
        return Throwables.causes(failure).stream().anyMatch(cause -> switch (cause) {
            // MariaDB's driver calls every unknown state transient, also that of a trigger.
            case SQLException sql when sql.getSQLState() != null ->
                    TRANSIENT_STATES.stream().anyMatch(sql.getSQLState()::startsWith) || isOutdatedPlan(sql)
                            || (sql.getSQLState().equals("HY000") && TRANSIENT_CODES.contains(sql.getErrorCode()));
            default -> cause instanceof SQLTransientException || cause instanceof SQLRecoverableException
                    || cause instanceof ConcurrencyFailureException || cause instanceof QueryTimeoutException
                    || cause instanceof CannotCreateTransactionException
                    || cause instanceof TransactionTimedOutException
                    || cause instanceof CannotGetJdbcConnectionException
                    || TRANSIENT_CLASSES.contains(cause.getClass().getName())
                    || (cause.getClass().getName().equals("org.hibernate.TransactionException")
                            && cause.getCause() == null);
        });
    }

    /* In PostgreSQL, each prepared query fails once after a migration has changed the type of one of its columns. */
    private static boolean isOutdatedPlan(SQLException failure) {
        return "0A000".equals(failure.getSQLState()) && (String.valueOf(failure.getMessage()).contains("cached plan")
                || routine(failure).equals("RevalidateCachedQuery"));
    }

    /* Returns the function of PostgreSQL that has failed. Unlike the message, it is not translated. The driver is optional. */
    private static String routine(SQLException failure) {
        try {
            Object details = failure.getClass().getMethod("getServerErrorMessage").invoke(failure);
            return details == null ? "" : String.valueOf(details.getClass().getMethod("getRoutine").invoke(details));
        } catch (ReflectiveOperationException otherDriver) {
            return "";
        }
    }

    /** Returns whether a concurrent transaction has won, so that another attempt need not wait. */
    static boolean isRace(Throwable failure) {
        return cause(failure, SQLException.class).map(sql -> String.valueOf(sql.getSQLState()).startsWith("40"))
                .orElseGet(() -> cause(failure, ConcurrencyFailureException.class).isPresent());
    }

    /** Returns the rejection for a refusal by Spring Security, whose own message is not meant for users. */
    public static Optional<Rejected> ofAccess(Throwable failure) {
        return cause(failure, AccessDeniedException.class)
                .map(denied -> new Rejected(null, Rejected.DENIED,
                        Reason.of("You are not permitted to make this change", "linkForbidden")));
    }

    /** Returns the rejection for a violated constraint of the database. Its own message can contain SQL and other rows. */
    public static Optional<Rejected> ofConstraint(Throwable failure, Difference edit) {
        return cause(failure, SQLException.class).filter(sql -> String.valueOf(sql.getSQLState()).matches("2[23].*"))
                .map(sql -> new Rejected(namedField(sql, edit), Rejected.INVALID, reason(sql, edit)));
    }

    private static Reason reason(SQLException failure, Difference edit) {
        if (edit.entered().isEmpty()) {
            return Reason.of("The database does not permit this change, perhaps because other data refers to the row",
                    "linkReferenced");
        }
        int duplicateOfMariaDb = 1062;
        return switch (failure.getErrorCode() == duplicateOfMariaDb ? "23505" : failure.getSQLState()) {
            case "22001" -> Reason.of("This value is too long", "linkTooLong");
            case "22003" -> Reason.of("This number is out of range", "linkOutOfRange");
            case "23502" -> Reason.of("A required value is missing", "linkValueMissing");
            case "23505" -> Reason.of("This value is already in use", "linkInUse");
            default -> Reason.of("The database does not accept this value", "linkInvalid");
        };
    }

    /* Most messages name the column, or a constraint that is named after it. */
    private static @Nullable String namedField(SQLException failure, Difference edit) {
        String message = String.valueOf(failure.getMessage()).lines().findFirst().orElse("").replace("_", "")
                .toLowerCase(Locale.ROOT);
        List<Difference.Cell> named = edit.entered().stream()
                .filter(cell -> message.contains(StringUtils.unqualify(cell.column().name).toLowerCase(Locale.ROOT)))
                .toList();
        return named.size() == 1 ? named.getFirst().field() : null;
    }
}
