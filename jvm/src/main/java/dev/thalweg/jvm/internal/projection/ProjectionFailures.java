package dev.thalweg.jvm.internal.projection;

import dev.thalweg.jvm.internal.FeedReader.DocumentId;
import dev.thalweg.jvm.internal.FeedReader.Entry;
import dev.thalweg.platform.internal.Throwables;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Decides when the failed calls of a projection are repeated, and what is logged about them. Thread-safe. */
public final class ProjectionFailures {
    private static final long FIRST_RETRY_MILLIS = 500;
    private static final long LAST_RETRY_MILLIS = 300_000;
    /* A failure is a problem once its repetitions have failed, too. */
    private static final long FAILING_DELAY_MILLIS = 4 * FIRST_RETRY_MILLIS;
    /* After so many failures in a row, the destination is probably down. A few repetitions suffice to notice its return. */
    private static final int OUTAGE_FAILURES = 20;
    private static final long OUTAGE_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long SUMMARY_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** Writes a warning. */
    public interface Log {
        void warn(String message, @Nullable Throwable failure);
    }

    /** @param due a time of the clock */
    private record Retry(double mark, long delayMillis, long due) {}

    /** The failures with one cause that have not been logged since a time of the clock. */
    private record Repetitions(long since, long count, String last) {}

    /** The failures since the last call that has returned, and the time of the last repetition. */
    private record Streak(long failures, long lastRepetition) {}

    private final String name;
    private final LongSupplier clock;
    private final Log log;
    private final Map<DocumentId, Retry> retries = new HashMap<>();
    /* By the class of the root cause and the place where it was thrown. Its message often names the document. */
    private final Map<String, Repetitions> causes = new HashMap<>();
    /* By tenant, because each may have a destination of its own. */
    private final Map<String, Streak> streaks = new HashMap<>();

    /** @param clock returns nanoseconds */
    public ProjectionFailures(String name, LongSupplier clock, Log log) {
        this.name = name;
        this.clock = clock;
        this.log = log;
    }

    /** Returns whether the call for an entry may be made now. The caller must make it then. */
    public synchronized boolean admit(Entry entry) {
        Retry retry = retries.get(entry.key());
        // A new edit may have corrected what the handler could not read.
        if (retry == null || retry.mark() != entry.mark()) {
            return true;
        }
        long now = clock.getAsLong();
        Streak streak = streaks.get(entry.key().tenant());
        if (now - retry.due() < 0 || streak != null && streak.failures() >= OUTAGE_FAILURES
                && now - streak.lastRepetition() < OUTAGE_INTERVAL_NANOS) {
            return false;
        }
        streaks.computeIfPresent(entry.key().tenant(), (tenant, last) -> new Streak(last.failures(), now));
        return true;
    }

    /** Notes that a handler has returned for a document. */
    public synchronized void succeeded(DocumentId document) {
        streaks.remove(document.tenant());
        retries.remove(document);
    }

    /** Notes that a document needs no repetition, which says nothing about the destination. */
    public synchronized void forget(DocumentId document) {
        retries.remove(document);
    }

    public synchronized void forgetAll() {
        retries.clear();
    }

    public synchronized void failed(Entry entry, Throwable failure) {
        long now = clock.getAsLong();
        Retry last = retries.get(entry.key());
        long delay = last == null ? FIRST_RETRY_MILLIS : Math.min(LAST_RETRY_MILLIS, 2 * last.delayMillis());
        retries.put(entry.key(), new Retry(entry.mark(), delay, now + TimeUnit.MILLISECONDS.toNanos(delay)));
        streaks.merge(entry.key().tenant(), new Streak(1, now),
                (earlier, first) -> new Streak(earlier.failures() + 1, earlier.lastRepetition()));

        Throwable root = Throwables.causes(failure).getLast();
        StackTraceElement[] trace = root.getStackTrace();
        String cause = root.getClass().getName() + (trace.length == 0 ? "" : " at " + trace[0]);
        Repetitions known = causes.get(cause);
        if (known == null) {
            causes.put(cause, new Repetitions(now, 0, ""));
            log.warn("The projection " + name + " failed for the document " + entry.key() + ", and is called again in "
                    + delay + " ms", failure);
        } else {
            causes.put(cause, new Repetitions(known.since(), known.count() + 1, entry.key() + ": " + root));
        }
    }

    /** Logs one line for each cause that has been repeated for a minute. Called regularly. */
    public synchronized void summarize() {
        long now = clock.getAsLong();
        // The repetitions for a single document are up to five minutes apart.
        causes.values().removeIf(each -> each.count() == 0
                && now - each.since() >= TimeUnit.MILLISECONDS.toNanos(2 * LAST_RETRY_MILLIS));
        causes.replaceAll((cause, each) -> {
            if (each.count() == 0 || now - each.since() < SUMMARY_NANOS) {
                return each;
            }
            log.warn("Further failures of the projection " + name + " in the last minute: " + each.count()
                    + ". The last one was for the document " + each.last(), null);
            return new Repetitions(now, 0, "");
        });
    }

    /** Returns the ids of the documents whose calls have failed three times in a row, in alphabetical order. */
    public synchronized List<String> failing() {
        return retries.entrySet().stream().filter(retry -> retry.getValue().delayMillis() >= FAILING_DELAY_MILLIS)
                .map(retry -> retry.getKey().toString()).sorted().toList();
    }
}
