package dev.thalweg.server.internal.http.history;

import dev.thalweg.container.internal.format.StoredComments;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.text.internal.SuggestionKeys;
import java.util.Set;

/** Gives the suggestions and comments of a user another author, in operations and in the parts of summaries. */
public record ReplacedAuthor(String id, String newId, String newName) {
    /**
     * Returns the replacement for a document. A character has one key for each user who suggests deleting it, so two such
     * users must not get the same id.
     *
     * @param deleting the users who have suggested deletions in the document
     */
    public ReplacedAuthor among(Set<String> deleting) {
        String free = newId;
        for (int number = 2; !free.equals(id) && deleting.contains(id) && deleting.contains(free); number++) {
            free = newId + "#" + number;
        }
        return new ReplacedAuthor(id, free, newName);
    }

    /** Adds the users whom the keys of suggested deletions name to a set. */
    public static void findDeleting(JsonValue value, Set<String> users) {
        if (value instanceof JsonArray array) {
            array.values().forEach(element -> findDeleting(element, users));
        } else if (value instanceof JsonObject object) {
            for (int i = 0; i < object.size(); i++) {
                if (object.name(i).startsWith(SuggestionKeys.DELETION)) {
                    users.add(object.name(i).substring(SuggestionKeys.DELETION.length()));
                }
                findDeleting(object.value(i), users);
            }
        }
    }

    public JsonValue replaceInComments(JsonValue value) {
        return StoredComments.replace(value, comment -> replaceUser(
                comment.get("mentions") instanceof JsonArray mentions
                        ? comment.with("mentions", new JsonArray(mentions.values().stream()
                                .map(mention -> replaceUser(mention, "id")).toList()))
                        : comment,
                "author"));
    }

    private JsonValue replaceUser(JsonValue value, String member) {
        return value instanceof JsonObject user && JsonValue.of(id).equals(user.get(member))
                ? user.with(member, JsonValue.of(newId)).with("name", JsonValue.of(newName)) : value;
    }

    /** Replaces the author in suggestions. */
    public JsonValue replace(JsonValue value) {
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
