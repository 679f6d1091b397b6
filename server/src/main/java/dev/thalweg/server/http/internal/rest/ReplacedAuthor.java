package dev.thalweg.server.http.internal.rest;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.text.internal.SuggestionKeys;

/** Gives the suggestions of a user another author, in operations and in the parts of summaries. */
record ReplacedAuthor(String id, String newId, String newName) {
    JsonValue replace(JsonValue value) {
        if (value instanceof JsonArray array) {
            return new JsonArray(array.values().stream().map(this::replace).toList());
        }
        if (!(value instanceof JsonObject object)) {
            return value;
        }
        JsonObject.Builder members = JsonObject.builder();
        for (int i = 0; i < object.size(); i++) {
            String key = object.name(i);
            JsonObject tag = SuggestionKeys.tag(object, key);
            // The key of a deletion names its author, also in the operation that removes the key.
            members.put(key.equals(SuggestionKeys.DELETION + id) ? SuggestionKeys.DELETION + newId : key,
                    tag != null && SuggestionKeys.author(tag).equals(id)
                            ? tag.with("author", JsonValue.of(newId)).with("name", JsonValue.of(newName))
                            : replace(object.value(i)));
        }
        return members.build();
    }
}
