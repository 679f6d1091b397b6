package dev.thalweg.container.internal;

import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import java.util.List;

/** What the service knows about the comments in a map. Their form is specified in {@code comments.md}. */
public final class StoredComments {
    private static final List<String> STRINGS = List.of("author", "name", "body", "text", "quote");

    private StoredComments() {}

    /** Returns the value of an entry. If that is a comment, some of its members are left out. */
    public static JsonValue without(String key, JsonValue value, List<String> members) {
        if (!(value instanceof JsonObject comment) || !isComment(key, comment)) {
            return value;
        }
        JsonObject.Builder rest = JsonObject.builder();
        for (int i = 0; i < comment.size(); i++) {
            if (!members.contains(comment.name(i))) {
                rest.put(comment.name(i), comment.value(i));
            }
        }
        return rest.build();
    }

    private static boolean isComment(String key, JsonObject value) {
        for (String name : STRINGS) {
            if (!(value.get(name) instanceof JsonString)) {
                return false;
            }
        }
        return key.indexOf('/') > 0 && value.get("created") instanceof JsonNumber
                && value.get("order") instanceof JsonNumber;
    }
}
