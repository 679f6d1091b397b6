package dev.thalweg.jvm.comments;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.text.internal.SuggestionKeys;
import org.jspecify.annotations.Nullable;

/** What tells a mention in a text from others. Without a key, which is then empty, those of a user can only be counted. */
record TextMention(String userId, String key) {
    private static final JsonValue MENTION = JsonValue.of("mention");
    private static final JsonValue AT = JsonValue.of("@");

    /** Returns the mention that a character is in the text without pending suggestions, or null. */
    static @Nullable TextMention read(JsonObject attributes) {
        JsonObject base = SuggestionKeys.baseAttributes(attributes);
        // Tiptap uses the same node for other things, such as #tags.
        boolean ofUser = !(base.get("$.mentionSuggestionChar") instanceof JsonString sign) || sign.equals(AT);
        return MENTION.equals(base.get("$embed")) && ofUser && !SuggestionKeys.isInserted(attributes)
                && base.get("$.id") instanceof JsonString id && !id.value().isEmpty()
                        ? new TextMention(id.value(), base.get("$.key") instanceof JsonString key ? key.value() : "")
                        : null;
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
