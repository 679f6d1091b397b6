package dev.thalweg.server.internal.http.history;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Marks the changes that no user can take back, because their link lets nobody change that place. */
final class ReadOnlyChanges {
    private ReadOnlyChanges() {}

    /** @param readOnly each is a part and the keys in it, joined by dots, with {@code *} for the rows of a list */
    static JsonObject mark(JsonObject page, Set<String> readOnly) throws ProtocolException {
        if (readOnly.isEmpty()) {
            return page;
        }
        List<JsonValue> edits = new ArrayList<>();
        for (JsonValue each : page.array("edits").values()) {
            JsonObject edit = JsonCasts.object(each, "edits");
            List<JsonValue> changes = new ArrayList<>();
            for (JsonValue value : edit.array("changes").values()) {
                JsonObject change = JsonCasts.object(value, "changes");
                changes.add(isIn(change, readOnly) ? change.with("readOnly", JsonValue.of(true)) : change);
            }
            edits.add(edit.with("changes", new JsonArray(changes)));
        }
        return page.with("edits", new JsonArray(edits));
    }

    private static boolean isIn(JsonObject change, Set<String> readOnly) throws ProtocolException {
        String place = change.string("part");
        boolean found = readOnly.contains(place);
        for (String key : change.array("path").strings()) {
            place += "." + (key.matches("[0-9]+") ? "*" : key);
            found |= readOnly.contains(place);
        }
        return found;
    }
}
