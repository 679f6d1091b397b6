package dev.thalweg.jvm;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.internal.client.HistoryJson;
import java.time.Instant;

/**
 * A point in the history of a document that has a name, and is kept until it is deleted. See
 * {@link ThalwegClient#saveVersion(String, String)}.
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
