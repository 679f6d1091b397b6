package dev.thalweg.spring.internal.inbox;

import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.spring.Inbox;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/** Logs a failure that every bell can repeat each minute: as a warning every ten minutes, and else for debugging. */
final class FailureLog {
    private static final System.Logger LOG = SafeLog.of(Inbox.class);
    private static final long PAUSE_NANOS = Duration.ofMinutes(10).toNanos();

    private final AtomicLong next = new AtomicLong(System.nanoTime());

    void log(String message, Exception failure) {
        long now = System.nanoTime();
        long due = next.get();
        boolean warns = now - due >= 0 && next.compareAndSet(due, now + PAUSE_NANOS);
        LOG.log(warns ? System.Logger.Level.WARNING : System.Logger.Level.DEBUG, message, failure);
    }
}
