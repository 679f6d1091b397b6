package dev.thalweg.server.internal;

import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.server.ServerSettings;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reports errors after which a service cannot be relied on, above all {@link OutOfMemoryError}: any thread may have
 * stopped in the middle of a change. The first one is passed to the callback of {@link ServerSettings}, all are logged.
 */
public final class FatalErrors {
    private static final System.Logger LOG = SafeLog.of(FatalErrors.class);
    private static final int MAX_CAUSES = 10;

    private final Consumer<Throwable> callback;
    private final AtomicBoolean reported = new AtomicBoolean();

    /** @param callback called at most once, on the thread where the error occurred */
    public FatalErrors(Consumer<Throwable> callback) {
        this.callback = callback;
    }

    /**
     * Reports a failure if it is, or was caused by, a {@link VirtualMachineError}.
     *
     * @return whether it is
     */
    public boolean check(@Nullable Throwable failure) {
        Throwable cause = failure;
        for (int depth = 0; cause != null && depth < MAX_CAUSES; depth++) {
            // A stack overflow ends one task and does not affect the state of others.
            if (cause instanceof VirtualMachineError && !(cause instanceof StackOverflowError)) {
                report(cause);
                return true;
            }
            cause = cause.getCause();
        }
        return false;
    }

    /** Runs a task for a caller that would ignore its exception, as event loops do. A fatal one is reported first. */
    public void run(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | Error e) {
            check(e);
            throw e;
        }
    }

    private void report(Throwable error) {
        // The callback first: with the memory used up, logging may fail, too.
        if (reported.compareAndSet(false, true)) {
            callback.accept(error);
        }
        LOG.log(System.Logger.Level.ERROR, "The service cannot continue reliably", error);
    }

    /** Returns a factory for daemon threads with a name. Uncaught exceptions are logged, and reported if fatal. */
    public ThreadFactory threads(String name) {
        return task -> {
            Thread thread = new Thread(task, name);
            thread.setDaemon(true);
            thread.setUncaughtExceptionHandler((where, failure) -> {
                if (!check(failure)) {
                    LOG.log(System.Logger.Level.ERROR, "Uncaught failure on " + where.getName(), failure);
                }
            });
            return thread;
        };
    }
}
