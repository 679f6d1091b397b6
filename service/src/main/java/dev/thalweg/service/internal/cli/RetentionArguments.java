package dev.thalweg.service.internal.cli;

import dev.thalweg.embedded.internal.BucketSettings;
import dev.thalweg.embedded.internal.DoubtfulSettings;
import dev.thalweg.service.internal.settings.Quantities;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options for the deletion of old data. */
final class RetentionArguments {
    @Option(names = "--retention", paramLabel = "TIME", description = "Deletes operations, summaries and uploads that are older than this, such as 30d, 12h or 90m, and that the document no longer needs.")
    private @Nullable String retention;

    @Option(names = "--collect-after", paramLabel = "TIME", description = "Removes the data structures and attachments of a document to which nothing in it has referred for this time, such as 30d. Later edits of them are rejected.")
    private @Nullable String collectAfter;

    @Option(names = "--s3-deletion-delay", paramLabel = "TIME", description = "How long the S3 bucket keeps deleted attachments, so that a restored database finds them. Erasures do not wait for it.")
    private @Nullable String deletionDelay;

    /**
     * Returns the age at which data is deleted, or null for never.
     *
     * @throws IllegalArgumentException if the option is invalid
     */
    @Nullable
    Duration time() {
        return parse("--retention", retention, "forever");
    }

    /**
     * Returns the time after which unreferenced parts are removed, or null for never.
     *
     * @throws IllegalArgumentException if the option is invalid
     */
    @Nullable
    Duration collectAfter() {
        return parse("--collect-after", collectAfter, "never");
    }

    /**
     * Returns how long the bucket keeps the bytes of deleted attachments.
     *
     * @throws IllegalArgumentException if the option is invalid
     */
    Duration deletionDelay() {
        return Objects.requireNonNullElse(parse("--s3-deletion-delay", deletionDelay, ""),
                BucketSettings.DEFAULT_DELAY);
    }

    private static @Nullable Duration parse(String option, @Nullable String value, String off) {
        if (value == null || value.equals(off)) {
            return null;
        }
        Long millis = Quantities.millis(value);
        if (millis == null || millis < 1000) {
            throw new IllegalArgumentException(option
                    + " must be a number of days, hours, minutes or seconds, such as 30d, 12h, 90m or 45s, was '"
                    + value + "'");
        }
        DoubtfulSettings.requireUnambiguous(option, value);
        return Duration.ofMillis(millis);
    }
}
