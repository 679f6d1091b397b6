package dev.thalweg.spring.internal.rows.transaction;

import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.spring.RowLink;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Reports slow code that the application runs after the commits of its links. Thread-safe. */
/*
 * Spring returns a connection only after all listeners. They therefore keep their share of the ConnectionLimits, or a slow
 * mail server could take the application's whole pool.
 */
public final class CommitListeners {
    private record Running(String prefix, Thread thread, long start) {}

    private static final System.Logger LOG = SafeLog.of(RowLink.class);
    private static final Duration SLOW = Duration.ofSeconds(1);
    private static final Duration STUCK = Duration.ofSeconds(10);
    private static final Duration BETWEEN_WARNINGS = Duration.ofMinutes(1);

    private final Map<Thread, Running> running = new ConcurrentHashMap<>();
    private long nextWarning = System.nanoTime();

    /** Notes that this thread has committed an edit of a link. */
    void begin(String prefix) {
        running.put(Thread.currentThread(), new Running(prefix, Thread.currentThread(), System.nanoTime()));
    }

    /** Notes that this thread has returned its connection. */
    void end() {
        running.remove(Thread.currentThread());
    }

    /** Logs where the slowest listener is, if any is slow. */
    public void check() {
        warn(slow());
    }

    /** Notes that a transaction has got no connection in time. Many faster listeners can also cause that. */
    void connectionsExhausted() {
        warn(running.values().stream());
    }

    /** Describes the links that have a slow listener now. */
    public List<String> problems() {
        return slow().map(CommitListeners::describe).distinct().toList();
    }

    /** Returns whether a listener has run for so long that it may be waiting for an edit that gets no connection. */
    boolean isStuck() {
        return olderThan(STUCK).findAny().isPresent();
    }

    private Stream<Running> slow() {
        return olderThan(SLOW);
    }

    private Stream<Running> olderThan(Duration age) {
        return running.values().stream().filter(each -> System.nanoTime() - each.start > age.toNanos());
    }

    private synchronized void warn(Stream<Running> listeners) {
        if (System.nanoTime() - nextWarning >= 0) {
            listeners.min(Comparator.comparingLong(Running::start)).ifPresent(slowest -> {
                nextWarning = System.nanoTime() + BETWEEN_WARNINGS.toNanos();
                Throwable place = new Throwable("It is running here");
                place.setStackTrace(slowest.thread.getStackTrace());
                LOG.log(Level.WARNING, describe(slowest) + ". Run it in the background, for example with @Async",
                        place);
            });
        }
    }

    private static String describe(Running listener) {
        return "Slow code after a commit of the link '" + listener.prefix
                + "' holds a connection that other edits need";
    }
}
