package dev.thalweg.dds.tree.internal;

import dev.thalweg.dds.EditPlace;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads the places of an operation that has no commit here: it was stored for a state that is gone, or by 0.1.0, or it does
 * not fit the schema. They have the indexes of their time and no identifiers, so they are only shown.
 */
final class EncodedTreePlaces {
    private final TreeKernel kernel;
    private final List<EditPlace> places = new ArrayList<>();
    /* The new trees, by their local ids. */
    private final Map<Integer, Node> built = new HashMap<>();

    EncodedTreePlaces(TreeKernel kernel) {
        this.kernel = kernel;
    }

    List<EditPlace> read(JsonValue operation) {
        for (JsonValue change : items(member(operation, "changeset"))) {
            JsonValue data = member(change, "data");
            try {
                if (member(data, "builds") instanceof JsonObject builds && operation instanceof JsonObject json) {
                    build(builds, kernel.timeline.revisions.session(json.string("originatorId")));
                }
            } catch (ProtocolException | RuntimeException e) {
                // The places are still worth showing.
            }
            // The first key is that of the root.
            items(member(data, "changes")).forEach(field -> field(field, null));
        }
        return places;
    }

    private void build(JsonObject builds, Session author) throws ProtocolException {
        BatchReader batch = new BatchReader(builds.object("trees"), kernel.timeline.forest, kernel.timeline.revisions,
                author, null);
        batch.guesses = true;
        for (JsonValue group : builds.array("builds").values()) {
            for (JsonValue range : items(items(group).get(0))) {
                int id = number(range);
                for (Node node : batch.field(number(items(range).get(1)))) {
                    built.put(id++, node);
                }
            }
        }
    }

    private void field(JsonValue field, @Nullable List<JsonValue> parent) {
        JsonValue change = member(field, "change");
        if (change instanceof JsonObject) {
            JsonValue replacement = member(change, "r");
            JsonValue source = member(replacement, "s");
            if (replacement != null) {
                add(source == null ? "remove" : "set", path(field, parent, 0), source == null ? -1 : number(source));
            }
            change = member(change, "c");
        }
        int index = 0;
        for (JsonValue item : items(change)) {
            JsonValue inner = item instanceof JsonArray pair && pair.size() > 1 ? pair.get(1) : member(item, "changes");
            JsonValue effect = member(item, "effect");
            int count = number(member(item, "count"));
            String action = member(effect, "insert") != null ? "insert"
                    : member(effect, "moveIn") != null ? "move" : member(effect, "remove") != null ? "remove" : "";
            for (int i = 0; i < count && !action.isEmpty(); i++) {
                add(action, path(field, parent, index + i),
                        action.equals("insert") ? number(member(member(effect, "insert"), "id")) + i : -1);
            }
            List<JsonValue> path = path(field, parent, item instanceof JsonArray ? number(item) : index);
            items(member(inner, "fieldChanges")).forEach(child -> field(child, path));
            index += member(item, "cellId") == null ? count : 0;
        }
    }

    private void add(String action, List<JsonValue> path, int id) {
        JsonObject.Builder place = TreePlaces.place(action, path, List.of()).put("inexact", true);
        Node node = built.get(id);
        if (node != null) {
            TreePlaces.written(kernel.duplicates, node, place);
        }
        places.add(new EditPlace(place.build()));
    }

    /* The elements of an array are in the field without a name. */
    private static List<JsonValue> path(JsonValue field, @Nullable List<JsonValue> parent, int index) {
        List<JsonValue> path = new ArrayList<>();
        if (parent != null) {
            path.addAll(parent);
            path.add(member(field, "fieldKey") instanceof JsonString key && !key.value().isEmpty() ? key
                    : JsonValue.of(index));
        }
        return path;
    }

    private static @Nullable JsonValue member(@Nullable JsonValue value, String name) {
        return value instanceof JsonObject object ? object.get(name) : null;
    }

    private static List<JsonValue> items(@Nullable JsonValue value) {
        return value instanceof JsonArray array ? array.values() : List.of();
    }

    /* Returns a number, or the first one of a tuple, or else 0. */
    private static int number(@Nullable JsonValue value) {
        return value instanceof JsonNumber number ? (int) number.value()
                : items(value).isEmpty() ? 0 : number(items(value).get(0));
    }
}
