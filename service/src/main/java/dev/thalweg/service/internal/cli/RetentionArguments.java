package dev.thalweg.service.internal.cli;

import dev.thalweg.server.storage.ManagedStore;
import dev.thalweg.service.operations.Metrics;
import dev.thalweg.service.retention.Retention;
import dev.thalweg.service.settings.internal.Quantities;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options for the deletion of old data. */
final class RetentionArguments {
    @Option(names = "--retention", paramLabel = "TIME", description = "Deletes operations, summaries and uploads that are older than this, such as 30d, 12h or 90m, and that the document no longer needs.")
    private @Nullable String retention;

    /**
     * Checks the option.
     *
     * @throws IllegalArgumentException if it is invalid
     */
    void check() {
        var unused = time();
    }

    private @Nullable Duration time() {
        if (retention == null || retention.equals("forever")) {
            return null;
        }
        Long millis = Quantities.millis(retention);
        if (millis == null || millis < 1000) {
            throw new IllegalArgumentException(
                    "--retention must be a number of days, hours, minutes or seconds, such as 30d, 12h, 90m or 45s, was '"
                            + retention + "'");
        }
        return Duration.ofMillis(millis);
    }

    /** Starts to delete old data. Closing the result ends this. */
    AutoCloseable start(ManagedStore store, Metrics metrics) {
        Duration time = time();
        return time == null ? () -> {
        } : Retention.start(store, time, System::currentTimeMillis, metrics::deleted);
    }
}
