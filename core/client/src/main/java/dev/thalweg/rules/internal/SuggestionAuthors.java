package dev.thalweg.rules.internal;

import dev.thalweg.json.JsonObject;
import dev.thalweg.text.internal.SuggestionKeys;
import java.util.HashMap;
import java.util.Map;

/** Knows whose tags have the id of each suggestion in a document. */
final class SuggestionAuthors {
    /* The number of tagged characters, by id and author. */
    private final Map<String, Map<String, Integer>> characters = new HashMap<>();

    /** Notes that a number of characters have got some attributes, or have lost them if the number is negative. */
    void count(JsonObject attributes, int times) {
        for (int i = 0; i < attributes.size(); i++) {
            JsonObject tag = SuggestionKeys.tag(attributes, attributes.name(i));
            if (tag != null) {
                String id = SuggestionKeys.id(tag);
                Map<String, Integer> authors = characters.computeIfAbsent(id, _ -> new HashMap<>(2));
                authors.merge(SuggestionKeys.author(tag), times, (old, more) -> old + more == 0 ? null : old + more);
                if (authors.isEmpty()) {
                    characters.remove(id);
                }
            }
        }
    }

    /** Returns whether a tag with an id has another author than a user. */
    boolean usedByOthers(String id, String user) {
        Map<String, Integer> authors = characters.get(id);
        return authors != null && (authors.size() > 1 || !authors.containsKey(user));
    }
}
