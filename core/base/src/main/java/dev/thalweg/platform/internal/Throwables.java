package dev.thalweg.platform.internal;

import dev.thalweg.platform.Timers;
import java.util.ArrayList;
import java.util.List;

/**
 * Examines and passes on what other code has thrown. That can be an error, or a checked exception that no signature
 * declares, as in Kotlin.
 */
public final class Throwables {
    /* Causes can form a cycle. */
    private static final int MAX_CAUSES = 20;

    private Throwables() {}

    /** Returns a throwable and its causes, the innermost one last. */
    public static List<Throwable> causes(Throwable failure) {
        List<Throwable> causes = new ArrayList<>();
        for (Throwable cause = failure; cause != null && causes.size() < MAX_CAUSES; cause = cause.getCause()) {
            causes.add(cause);
        }
        return causes;
    }

    /** Throws a throwable unchanged, whatever its class. */
    @SuppressWarnings("unchecked") // The compiler infers RuntimeException, and the cast does not exist at run time.
    public static <T extends Throwable> void rethrow(Throwable thrown) throws T {
        throw (T) thrown;
    }

    /** Throws it in a task of its own, so that the platform reports it and the current task continues. */
    public static void rethrowLater(Timers timers, Throwable thrown) {
        timers.schedule(0, () -> rethrow(thrown));
    }
}
