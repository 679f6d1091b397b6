package dev.thalweg.dds.internal;

import dev.thalweg.dds.EditPlace;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads the places of all operations but those of trees. Fluid's formats use the same names for the same things. */
public final class EncodedPlaces {
    private EncodedPlaces() {}

    /** Returns the places of an encoded operation. One of an interval has none. */
    public static List<EditPlace> of(@Nullable JsonValue operation) {
        List<EditPlace> places = new ArrayList<>(1);
        if (operation instanceof JsonObject json) {
            add(json.get("deferred") instanceof JsonObject held ? held : json, json.get("target"), places);
        }
        return places;
    }

    /* `axis` is the one of a matrix that a group edits. */
    private static void add(JsonObject operation, @Nullable JsonValue axis, List<EditPlace> places) {
        if (operation.get("ops") instanceof JsonArray group) {
            for (JsonValue member : group.values()) {
                add(member instanceof JsonObject json ? json : JsonObject.EMPTY, axis, places);
            }
            return;
        }
        JsonValue type = operation.get("type");
        String name = type instanceof JsonString text ? text.value() : "";
        if (type == null || name.equals("act")) {
            return;
        }
        List<JsonValue> path = new ArrayList<>(2);
        if (operation.get("path") instanceof JsonString folder) {
            String rest = folder.value() + "/";
            for (int end = rest.indexOf('/'); end >= 0; rest = rest.substring(end + 1), end = rest.indexOf('/')) {
                if (end > 0) {
                    path.add(JsonValue.of(rest.substring(0, end)));
                }
            }
        } else if (axis != null) {
            path.add(axis);
        }
        for (String member : List.of("key", "subdirName", "row", "col", "pos1")) {
            JsonValue step = operation.get(member);
            if (step instanceof JsonString || step instanceof JsonNumber) {
                path.add(step);
            }
        }
        JsonValue value = operation.get("value");
        JsonObject.Builder place = JsonObject.builder();
        String action = "change";
        if (operation.has("seg")) {
            JsonValue segment = operation.get("seg");
            action = "insert";
            // A marker takes one position.
            value = axis != null ? null : segment instanceof JsonObject json
                    ? json.has("text") ? json.get("text") : JsonValue.of("\n") : segment;
        } else if (operation.has("row")) {
            action = "set";
        } else if (JsonValue.of(1).equals(type)) {
            action = "remove";
            place.putIfPresent("end", operation.get("pos2"));
        } else {
            value = value instanceof JsonObject wrapper ? wrapper.get("value") : null;
            if (name.startsWith("set") || name.equals("write")) {
                action = "set";
            } else if (name.startsWith("delete") || name.equals("clear") || name.equals("remove") && !path.isEmpty()) {
                action = "remove";
            } else if (name.equals("createSubDirectory")) {
                action = "insert";
            }
        }
        places.add(new EditPlace(
                place.put("action", action).put("path", new JsonArray(path)).putIfPresent("value", value).build()));
    }
}
