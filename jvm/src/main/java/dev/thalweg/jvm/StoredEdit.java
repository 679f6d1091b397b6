package dev.thalweg.jvm;

import dev.thalweg.dds.Handle;
import dev.thalweg.history.internal.Replay;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.internal.client.HistoryJson;
import dev.thalweg.rules.Change;
import dev.thalweg.rules.Parent;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What one user has changed at once. See {@link ThalwegClient#changes}.
 *
 * @param sequenceNumber the point after it
 * @param time           when the service has received it
 * @param changes        in the order in which they apply. Their values can be read at any time
 */
public record StoredEdit(int sequenceNumber, Instant time, Author user, List<Change> changes) {
    /** Copies the list. */
    public StoredEdit {
        changes = List.copyOf(changes);
    }

    /** Returns the same edit with only some of its changes, for {@link ThalwegClient#revertRequest}. */
    public StoredEdit only(Change... some) {
        return new StoredEdit(sequenceNumber, time, user, List.of(some));
    }

    static StoredEdit read(JsonObject json) throws ProtocolException {
        return new StoredEdit(HistoryJson.point(json, "sequenceNumber"), HistoryJson.time(json, "time"),
                Author.read(json.object("user")), HistoryJson.list(json, "changes", StoredEdit::change));
    }

    static Change change(JsonObject json) throws ProtocolException {
        String structure = json.optionalString("structure");
        return new StoredChange(json.string("part"), HistoryJson.strings(json, "path"),
                structure == null ? null : new Handle(structure), json.optionalBool("listsContent", false),
                Replay.kind(json.string("kind")), json.optionalInteger("position", 0, Integer.MAX_VALUE, -1),
                json.get("before"), json.get("after"),
                json.has("identifiers") ? HistoryJson.strings(json, "identifiers") : List.of(),
                parent(json.optionalObject("oldParent")), parent(json.optionalObject("newParent")));
    }

    private static @Nullable Parent parent(@Nullable JsonObject json) throws ProtocolException {
        return json == null ? null : new Parent(HistoryJson.strings(json, "path"), json.optionalString("id"));
    }

    private record StoredChange(String part, List<String> path, @Nullable Handle structure, boolean listsContent,
            Kind kind, int position, @Nullable JsonValue before, @Nullable JsonValue after, List<String> identifiers,
            @Nullable Parent oldParent, @Nullable Parent newParent) implements Change {}
}
