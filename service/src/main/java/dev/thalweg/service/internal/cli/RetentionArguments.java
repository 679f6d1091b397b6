package dev.thalweg.service.internal.cli;

import dev.thalweg.service.settings.internal.Quantities;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options for the deletion of old data. */
final class RetentionArguments {
    @Option(names = "--retention", paramLabel = "TIME", description = "Deletes operations, summaries and uploads that are older than this, such as 30d, 12h or 90m, and that the document no longer needs.")
    private @Nullable String retention;

    /**
     * Returns the age at which data is deleted, or null for never.
     *
     * @throws IllegalArgumentException if the option is invalid
     */
    @Nullable
    Duration time() {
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
}
