package dev.thalweg.e2e.fluid;

import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Fluid's document formats: {@code "1"} sends every edit in a message of its own, {@code "2"} groups, compresses and
 * splits messages, and supports trees.
 */
final class DocumentFormats {
    private DocumentFormats() {}

    /** A test with one document format. */
    interface FormatTest {
        void run(String format) throws Exception;
    }

    /**
     * Runs a test with both formats concurrently. These tests mostly wait, for example for Fluid's client to write a
     * summary.
     */
    static void each(FormatTest test) throws InterruptedException {
        // Not in the common pool, which the HTTP client needs for its responses.
        try (ExecutorService threads = Executors.newFixedThreadPool(2)) {
            for (Future<?> each : List.of(threads.submit(() -> run(test, "1")), threads.submit(() -> run(test, "2")))) {
                each.get();
            }
        } catch (ExecutionException e) {
            throw new AssertionError(e.getCause());
        }
    }

    private static boolean run(FormatTest test, String format) {
        try {
            test.run(format);
            return true;
        } catch (Exception | AssertionError e) {
            throw new AssertionError("document format " + format, e);
        }
    }
}
