package dev.thalweg.richtext;

import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.text.TextEdit;
import dev.thalweg.text.internal.SuggestionKeys;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Stores edits as parts of one suggestion.
 *
 * @param own the ids of the suggestions that the writer sees as if they were accepted
 */
record Suggesting(JsonObject tag, Set<String> own) implements Editing {
    @Override
    public @Nullable JsonObject shown(JsonObject stored) {
        JsonObject accepted = Decision.ACCEPT.changes(stored, own);
        return accepted == null ? null
                : DIRECT.shown(accepted.size() == 0 ? stored : Attributes.filter(stored, key -> !accepted.has(key)));
    }

    @Override
    public TextEdit insert(String text, JsonObject attributes) {
        return new TextEdit.Insert(text, attributes.with(SuggestionKeys.INSERTION, tag));
    }

    @Override
    public TextEdit delete(int length, JsonObject stored) {
        return isOwnInsertion(stored) ? new TextEdit.Delete(length)
                : new TextEdit.Retain(length, JsonObject.of(SuggestionKeys.DELETION + SuggestionKeys.author(tag), tag));
    }

    @Override
    public @Nullable JsonObject format(JsonObject stored, JsonObject changes) {
        JsonObject all = changes;
        for (int i = 0; i < changes.size(); i++) {
            String key = SuggestionKeys.FORMAT + changes.name(i);
            JsonObject earlier = SuggestionKeys.pendingTag(stored, key);
            if (earlier != null && !SuggestionKeys.author(earlier).equals(SuggestionKeys.author(tag))) {
                return null;
            }
            JsonValue before = earlier != null ? SuggestionKeys.before(earlier)
                    : Objects.requireNonNullElse(stored.get(changes.name(i)), JsonNull.NULL);
            if (!before.equals(changes.value(i)) && !isOwnInsertion(stored)) {
                all = all.with(key, tag.with("before", before).with("after", changes.value(i)));
            } else if (stored.has(key)) {
                all = all.with(key, JsonNull.NULL);
            }
        }
        return all;
    }

    private boolean isOwnInsertion(JsonObject stored) {
        JsonObject insertion = SuggestionKeys.tag(stored, SuggestionKeys.INSERTION);
        return insertion != null && own.contains(SuggestionKeys.id(insertion));
    }
}
