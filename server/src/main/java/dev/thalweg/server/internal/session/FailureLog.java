package dev.thalweg.server.internal.session;

import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.platform.internal.Throwables;
import java.lang.ref.WeakReference;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Decides which failures are logged with their stack trace. Further ones with the same cause are counted, and summarized
 * once a minute for as long as they continue. Thread-safe.
 */
public final class FailureLog {
    /** For the log of this process. */
    public static final FailureLog SHARED = new FailureLog(CompletableFuture.delayedExecutor(1, TimeUnit.MINUTES),
            summary -> SafeLog.of(FailureLog.class).log(System.Logger.Level.ERROR, summary));

    private static final int MAX_CAUSES = 1000;
    private static final int MAX_EXAMPLES = 5;

    /** @param place where it was thrown */
    private record Cause(String text, String place) {}

    private record Report(String message, WeakReference<Throwable> failure) {}

    private static final class Repetitions {
        final Set<String> examples = new LinkedHashSet<>();
        long count;
    }

    /* All monitors of a service are told of a failure in turn, on one thread. */
    private static final ThreadLocal<Report> LAST = new ThreadLocal<>();

    private final Executor later;
    private final Consumer<String> summaries;
    private final Map<Cause, Repetitions> causes = new HashMap<>();

    /** @param later runs a task after a minute */
    FailureLog(Executor later, Consumer<String> summaries) {
        this.later = later;
        this.summaries = summaries;
    }

    /** Returns whether the caller should log a failure. */
    public boolean isNew(String message, Throwable failure) {
        Report last = LAST.get();
        if (last != null && last.failure().refersTo(failure) && last.message().equals(message)) {
            return false;
        }
        LAST.set(new Report(message, new WeakReference<>(failure)));
        Throwable root = Throwables.causes(failure).getLast();
        StackTraceElement[] trace = root.getStackTrace();
        return count(new Cause(root.toString(), trace.length == 0 ? "" : trace[0].toString()), message);
    }

    private synchronized boolean count(Cause cause, String message) {
        Repetitions known = causes.get(cause);
        if (known == null) {
            if (causes.size() < MAX_CAUSES) {
                watch(cause);
            }
            return true;
        }
        known.count++;
        if (known.examples.size() < MAX_EXAMPLES) {
            known.examples.add(message);
        }
        return false;
    }

    private void watch(Cause cause) {
        causes.put(cause, new Repetitions());
        later.execute(() -> summarize(cause));
    }

    private void summarize(Cause cause) {
        Repetitions ended;
        synchronized (this) {
            ended = causes.remove(cause);
            if (ended == null || ended.count == 0) {
                return;
            }
            watch(cause);
        }
        summaries.accept("Further failures in the last minute: " + ended.count + ", because of " + cause.text()
                + ". For example: " + String.join("; ", ended.examples));
    }
}
