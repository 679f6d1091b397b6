package dev.thalweg.jvm.comments;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.text.internal.CopiedMentions;
import dev.thalweg.text.internal.SuggestionKeys;
import org.jspecify.annotations.Nullable;

/** What tells a mention in a text from others. Without a key, which is then empty, those of a user can only be counted. */
record TextMention(String userId, String key) {
    /** Returns the mention that a character is in the text without pending suggestions, or null. Copied ones count as none. */
    static @Nullable TextMention read(JsonObject attributes) {
        JsonObject base = SuggestionKeys.baseAttributes(attributes);
        String userId = CopiedMentions.userId(base);
        String key = base.get("$.key") instanceof JsonString stored ? stored.value() : "";
        return userId.isEmpty() || SuggestionKeys.isInserted(attributes) || key.equals(CopiedMentions.key(userId))
                ? null : new TextMention(userId, key);
    }

    /** Returns the name that a mention shows, or an empty string. */
    static String label(JsonObject attributes) {
        return SuggestionKeys.baseAttributes(attributes).get("$.label") instanceof JsonString label ? label.value()
                : "";
    }

    boolean hasKey() {
        return !key.isEmpty();
    }
}
