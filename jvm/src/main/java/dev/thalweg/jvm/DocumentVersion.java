package dev.thalweg.jvm;

import dev.thalweg.driver.SummaryVersion;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * An earlier version of a document, see {@link ThalwegClient#versions}.
 *
 * @param id             for {@link ThalwegClient#openVersion} and {@link ThalwegClient#copy}
 * @param time           when it was stored, or null if the service does not say
 * @param sequenceNumber the number of the last edit in it, or null if the service does not say
 */
public record DocumentVersion(String id, @Nullable Instant time, @Nullable Integer sequenceNumber) {
    /** Converts a version of the driver. */
    public static DocumentVersion of(SummaryVersion version) {
        Double millis = version.timeMillis();
        return new DocumentVersion(version.id(), millis == null ? null : Instant.ofEpochMilli(millis.longValue()),
                version.sequenceNumber());
    }
}
