package dev.thalweg.richtext.word.internal.read;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.Container;
import dev.thalweg.richtext.internal.Schema;
import java.util.List;

/** The entries of {@code $in}, which name the containers of a block. */
public final class Entries {
    private Entries() {}

    public static List<JsonObject> of(JsonObject marker) {
        return marker.get(Schema.IN) instanceof JsonArray in
                ? in.values().stream().filter(JsonObject.class::isInstance).map(JsonObject.class::cast).toList()
                : List.of();
    }

    public static JsonObject with(JsonObject marker, List<JsonObject> entries) {
        return entries.isEmpty() ? Attributes.without(marker, Schema.IN)
                : marker.with(Schema.IN, new JsonArray(List.<JsonValue>copyOf(entries)));
    }

    public static JsonObject entry(String type, JsonObject values) {
        return Container.of(type, values).entry;
    }

    public static String type(JsonObject entry) {
        return Attributes.string(entry, "type", "");
    }

    public static String id(JsonObject entry) {
        return Attributes.string(entry, "id", "");
    }

    public static JsonObject values(JsonObject entry) {
        return Attributes.object(entry, "attrs");
    }

    public static boolean is(JsonObject entry, Container.Kind kind) {
        return Container.Kind.of(type(entry)) == kind;
    }

    public static JsonObject first(JsonObject entry, boolean first) {
        return first ? entry.with("first", Attributes.TRUE) : Attributes.without(entry, "first");
    }

    /** Returns how many entries there are up to and including the innermost cell. */
    public static int cellDepth(List<JsonObject> entries) {
        int depth = entries.size();
        while (depth > 0 && !is(entries.get(depth - 1), Container.Kind.CELL)) {
            depth--;
        }
        return depth;
    }
}
