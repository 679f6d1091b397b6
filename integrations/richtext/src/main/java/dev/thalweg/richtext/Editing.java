package dev.thalweg.richtext;

import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.text.TextEdit;
import dev.thalweg.text.internal.SuggestionKeys;
import org.jspecify.annotations.Nullable;

/** How a writer sees stored characters, and what it stores for its edits: the edits themselves, or suggestions. */
interface Editing {
    /** Sees and changes the base. */
    Editing DIRECT = new Direct();

    /** Returns the attributes with which the writer sees a character, or null if it does not see the character. */
    @Nullable
    JsonObject shown(JsonObject stored);

    TextEdit insert(String text, JsonObject attributes);

    TextEdit delete(int length, JsonObject stored);

    /** Returns what to store for changes of the shown attributes, or null if that would replace another's suggestion. */
    @Nullable
    JsonObject format(JsonObject stored, JsonObject changes);

    /** The implementation of {@link #DIRECT}. */
    final class Direct implements Editing {
        @Override
        public @Nullable JsonObject shown(JsonObject stored) {
            return SuggestionKeys.isInserted(stored) ? null : SuggestionKeys.baseAttributes(stored);
        }

        @Override
        public TextEdit insert(String text, JsonObject attributes) {
            return new TextEdit.Insert(text, attributes);
        }

        @Override
        public TextEdit delete(int length, JsonObject stored) {
            return new TextEdit.Delete(length);
        }

        /* A suggestion that stayed would hide the new value from the base whenever that equals the suggested one. */
        @Override
        public JsonObject format(JsonObject stored, JsonObject changes) {
            JsonObject all = changes;
            for (int i = 0; i < changes.size(); i++) {
                String key = SuggestionKeys.FORMAT + changes.name(i);
                all = stored.has(key) ? all.with(key, JsonNull.NULL) : all;
            }
            return all;
        }
    }
}
