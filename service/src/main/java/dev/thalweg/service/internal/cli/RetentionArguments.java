package dev.thalweg.service.internal.cli;

import dev.thalweg.server.storage.ManagedStore;
import dev.thalweg.service.operations.Metrics;
import dev.thalweg.service.retention.Retention;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options for the deletion of old data. */
final class RetentionArguments {
    private static final Pattern TIME = Pattern.compile("([1-9][0-9]{0,5})([dhms])");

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
        if (retention == null) {
            return null;
        }
        Matcher time = TIME.matcher(retention);
        if (!time.matches()) {
            throw new IllegalArgumentException(
                    "--retention must be a number of days, hours, minutes or seconds, such as 30d, 12h, 90m or 45s, was '"
                            + retention + "'");
        }
        long number = Long.parseLong(time.group(1));
        return switch (time.group(2)) {
            case "d" -> Duration.ofDays(number);
            case "h" -> Duration.ofHours(number);
            case "m" -> Duration.ofMinutes(number);
            default -> Duration.ofSeconds(number);
        };
    }

    /** Starts to delete old data. Closing the result ends this. */
    AutoCloseable start(ManagedStore store, Metrics metrics) {
        Duration time = time();
        return time == null ? () -> {
        } : Retention.start(store, time, System::currentTimeMillis, metrics::deleted);
    }
}
