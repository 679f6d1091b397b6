package dev.thalweg.container.internal.format;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** What the service knows about the comments in a map. Their form is specified in {@code comments.md}. */
public final class StoredComments {
    private static final List<String> STRINGS = List.of("author", "name", "body", "text", "quote");
    private static final JsonValue PLAIN = JsonValue.of("Plain");

    private StoredComments() {}

    /** Returns the value of an entry. If that is a comment, it has nothing about the text around its quotation. */
    public static JsonValue withoutSurroundings(JsonValue value) {
        return without(value, "before", "after", "around");
    }

    /** Returns the value of an entry. If that is a comment, some of its members are left out. */
    public static JsonValue without(JsonValue value, String... members) {
        if (!(value instanceof JsonObject comment) || !isComment(comment)) {
            return value;
        }
        JsonObject.Builder rest = JsonObject.builder();
        for (int i = 0; i < comment.size(); i++) {
            if (!List.of(members).contains(comment.name(i))) {
                rest.put(comment.name(i), comment.value(i));
            }
        }
        return rest.build();
    }

    /** Returns an operation or a part of a summary in which a function has replaced each comment and resolution. */
    public static JsonValue replace(JsonValue value, Function<JsonObject, JsonValue> replacement) {
        if (value instanceof JsonArray array) {
            List<JsonValue> elements = new ArrayList<>(array.size());
            array.values().forEach(element -> elements.add(replace(element, replacement)));
            return new JsonArray(elements);
        }
        if (!(value instanceof JsonObject object)) {
            return value;
        }
        // Maps wrap their values in this way. What is inside another value belongs to the application.
        if (PLAIN.equals(object.get("type"))) {
            return object.get("value") instanceof JsonObject entry && (isComment(entry) || isResolution(entry))
                    ? object.with("value", replacement.apply(entry)) : object;
        }
        JsonObject.Builder members = JsonObject.builder();
        for (int i = 0; i < object.size(); i++) {
            members.put(object.name(i), replace(object.value(i), replacement));
        }
        return members.build();
    }

    /** Returns whether the value of an entry is a comment. */
    public static boolean isComment(JsonObject value) {
        for (String name : STRINGS) {
            if (!(value.get(name) instanceof JsonString)) {
                return false;
            }
        }
        return value.get("created") instanceof JsonNumber && value.get("order") instanceof JsonNumber;
    }

    /** Returns whether the value of an entry has the form of a resolution. */
    public static boolean isResolution(JsonObject value) {
        return value.size() == 3 && value.get("author") instanceof JsonString
                && value.get("name") instanceof JsonString && value.get("time") instanceof JsonNumber;
    }
}
