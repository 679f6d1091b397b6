package dev.thalweg.jvm;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.internal.client.HistoryJson;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Edits of a document that followed each other without a long pause. A named version without such edits before it is a
 * period without users, whose points are equal. The creation of the document is a period at the point 0, with its creator.
 *
 * <p>A period ends after two minutes without edits, at a named version, before and after a restore, and at each
 * multiple of 1,000 in the sequence numbers. Times are those at which the service received the edits, even if users
 * made them offline.
 *
 * @param sequenceNumber the point after its last edit
 * @param time           that of its last edit
 * @param from           the point before its first edit
 * @param start          the time of its first edit
 * @param users          those who have edited, the author of the last edit first
 * @param versions       the named versions with its sequence number
 * @param restore        whether it is the edit of a {@linkplain ThalwegClient#restore(String, int) restore}
 */
public record EditingPeriod(int sequenceNumber, Instant time, int from, Instant start, List<Author> users,
        List<NamedVersion> versions, boolean restore) {
    /** Copies the lists. */
    public EditingPeriod {
        users = List.copyOf(users);
        versions = List.copyOf(versions);
    }

    /** Returns the name of the first of its versions, or null if it has none. */
    public @Nullable String name() {
        return versions.isEmpty() ? null : versions.getFirst().name();
    }

    static EditingPeriod read(JsonObject json) throws ProtocolException {
        return new EditingPeriod(HistoryJson.point(json, "sequenceNumber"), HistoryJson.time(json, "time"),
                HistoryJson.point(json, "from"), HistoryJson.time(json, "start"),
                HistoryJson.list(json, "users", Author::read), HistoryJson.list(json, "versions", NamedVersion::read),
                json.optionalBool("restore", false));
    }
}
