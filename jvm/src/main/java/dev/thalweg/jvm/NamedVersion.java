package dev.thalweg.jvm;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.internal.client.HistoryJson;
import java.time.Instant;

/**
 * A point in the history of a document that has a name, and is kept until it is deleted. See
 * {@link ThalwegClient#saveVersion(String, String)}.
 *
 * <p>{@code openVersion} and {@code copy} accept the {@code id} of a version, and a copy has no versions.
 * {@link ThalwegClient#versions} lists the service's own summaries, never named versions.
 *
 * <ul>
 * <li>A point can have several names, and several points the same name. Saving a name again for the same point returns
 *     the existing version.
 * <li>Saving, renaming and deleting a version are not edits: rules and projections do not see them, and they work in a
 *     locked document.
 * </ul>
 *
 * @param id             for {@link ThalwegClient#renameVersion} and {@link ThalwegClient#deleteVersion}
 * @param sequenceNumber its point
 * @param time           that of its point
 * @param user           who has saved it
 */
public record NamedVersion(String id, String name, int sequenceNumber, Instant time, Author user) {
    static NamedVersion read(JsonObject json) throws ProtocolException {
        return new NamedVersion(json.string("id"), json.string("name"), HistoryJson.point(json, "sequenceNumber"),
                HistoryJson.time(json, "time"), Author.read(json.object("user")));
    }
}
