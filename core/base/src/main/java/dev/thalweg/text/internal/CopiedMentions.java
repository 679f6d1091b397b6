package dev.thalweg.text.internal;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;

/** Marks the mentions in the copy of a text, which notify nobody. See docs/specifications/comments.md. */
/* The key has the id, because an editor that does not know keys keeps it when its user replaces the mention by another. */
public final class CopiedMentions {
    private CopiedMentions() {}

    /** Returns the key of a copied mention of a user. */
    public static String key(String userId) {
        return "copy:" + userId;
    }

    /** Returns the id of the user whom a character with some attributes mentions, or an empty string. */
    public static String userId(JsonObject attributes) {
        // Tiptap uses the same node for other things, such as #tags.
        boolean ofUser = !(attributes.get("$.mentionSuggestionChar") instanceof JsonString sign)
                || sign.value().equals("@");
        return ofUser && JsonValue.of("mention").equals(attributes.get("$embed"))
                && attributes.get("$.id") instanceof JsonString id ? id.value() : "";
    }

    /** Returns the attributes for the copy of a character. */
    public static JsonObject marked(JsonObject attributes) {
        String userId = userId(attributes);
        return userId.isEmpty() ? attributes : attributes.with("$.key", JsonValue.of(key(userId)));
    }
}
