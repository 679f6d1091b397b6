package dev.thalweg.text.internal;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;

/**
 * Gives the suggestions and comments of a user the name in the user's token. The service rejects other names, and that
 * one can change while edits are pending.
 */
public final class AuthorNames {
    private AuthorNames() {}

    /**
     * Returns a tag, a comment or a resolution with the name of a user if that is its author, and otherwise itself.
     *
     * @param user the claim of a token. A name that equals the id is no display name, and is not used
     */
    public static JsonObject renamed(JsonObject value, JsonObject user) {
        return user.get("name") instanceof JsonString name && !name.equals(value.get("name"))
                && user.get("id") instanceof JsonString id && !id.equals(name) && id.equals(value.get("author"))
                        ? value.with("name", name) : value;
    }

    /** Does the same for all tags in the attributes of a character. */
    public static JsonObject inTags(JsonObject attributes, JsonObject user) {
        JsonObject result = attributes;
        for (int i = 0; i < attributes.size(); i++) {
            if (attributes.value(i) instanceof JsonObject tag && SuggestionKeys.isReserved(attributes.name(i))) {
                JsonObject renamed = renamed(tag, user);
                result = renamed == tag ? result : result.with(attributes.name(i), renamed);
            }
        }
        return result;
    }
}
