package dev.thalweg.spring.internal.rows.refresh;

import dev.thalweg.jvm.ServiceException;
import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.internal.Reason;
import dev.thalweg.protocol.internal.Reasons;
import dev.thalweg.server.internal.session.FailureLog;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.spring.RowLink;
import dev.thalweg.spring.internal.rows.LinkedTables;
import dev.thalweg.spring.internal.rows.Rejected;
import dev.thalweg.spring.internal.rows.transaction.Failures;
import java.lang.System.Logger.Level;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** The documents of a link that could not be refreshed, for the log and the health. Thread-safe. */
public final class Problems {
    /** The status of a request for a document whose rows cannot be shown. After any other, a form would only wait. */
    static final int UNREADABLE = 403;

    private static final System.Logger LOG = SafeLog.of(RowLink.class);
    private static final int MAX_ENTRIES = 20;
    /* No poll notices that the row of a closed document was corrected. */
    private static final long KEPT_NANOS = TimeUnit.MINUTES.toNanos(10);

    private record Problem(String reason, long time) {}

    private final Map<String, Problem> problems = new LinkedHashMap<>();

    /** Records a failure, and returns it with a message that users may see. */
    public synchronized ServiceException report(Object subject, RuntimeException cause) {
        Failure failure;
        if (cause instanceof ServiceException) {
            failure = Reasons.documentUnavailable().temporary(503);
        } else if (Failures.isTransient(cause)) {
            failure = Reasons.busy(LinkedTables.UNAVAILABLE).temporary(503);
        } else {
            failure = Failures.cause(cause, Rejected.class).map(Rejected::reason)
                    .orElse(Reason.of("This record cannot be read from the database", "linkUnreadable"))
                    .permanent(UNREADABLE);
        }
        Problem earlier = problems.put(subject.toString(), new Problem(failure.message(), System.nanoTime()));
        if (earlier == null || !earlier.reason.equals(failure.message())) {
            String message = "Cannot refresh " + subject;
            LOG.log(isLoggedAlready(message, cause) ? Level.DEBUG : Level.WARNING, message, cause);
        }
        if (problems.size() > MAX_ENTRIES) {
            problems.remove(problems.keySet().iterator().next());
        }
        ServiceException exception = new ServiceException(failure);
        exception.initCause(cause);
        return exception;
    }

    /* An outage concerns all documents. That of the tables is logged by Outage. */
    private static boolean isLoggedAlready(String message, RuntimeException cause) {
        return cause instanceof ServiceException
                ? cause.getCause() instanceof StoreException && !FailureLog.SHARED.isNew(message, cause)
                : Failures.isTransient(cause);
    }

    public synchronized void clear(Object subject) {
        problems.remove(subject.toString());
    }

    public synchronized List<String> list() {
        problems.values().removeIf(problem -> System.nanoTime() - problem.time > KEPT_NANOS);
        return problems.entrySet().stream()
                .map(entry -> "Cannot refresh " + entry.getKey() + ": " + entry.getValue().reason).toList();
    }
}
