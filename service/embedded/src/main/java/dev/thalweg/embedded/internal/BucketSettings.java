package dev.thalweg.embedded.internal;

import dev.thalweg.server.storage.AttachmentStore;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Where a service keeps the bytes of attachments.
 *
 * @param store null for the database
 * @param delay how long the store keeps those of deleted attachments
 */
public record BucketSettings(@Nullable AttachmentStore store, Duration delay) {
    /** Longer than a month, so that the backups of the last month can be restored. */
    public static final Duration DEFAULT_DELAY = Duration.ofDays(35);
    public static final BucketSettings NONE = new BucketSettings(null, DEFAULT_DELAY);

    private static final int MAX_DAYS = 36_500;

    public BucketSettings {
        if (delay.toSeconds() < 1 || delay.toDays() > MAX_DAYS) {
            throw new IllegalArgumentException("the deletion delay must be from a second to " + MAX_DAYS
                    + " days, was " + delay.toSeconds() + " s");
        }
    }
}
