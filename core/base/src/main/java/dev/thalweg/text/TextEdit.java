package dev.thalweg.text;

import dev.thalweg.json.JsonObject;

/**
 * One step of a change of a text, like an operation of a Quill delta. A list of them begins at the start of the text,
 * and what follows the last one is unchanged. Lengths count UTF-16 code units.
 */
public sealed interface TextEdit {
    /** Keeps text, and sets attributes of it. The value null removes an attribute. */
    record Retain(int length, JsonObject attributes) implements TextEdit {
        /** Keeps text as it is. */
        public Retain(int length) {
            this(length, JsonObject.EMPTY);
        }
    }

    /** Inserts text with exactly these attributes. */
    record Insert(String text, JsonObject attributes) implements TextEdit {
        /** Inserts text without attributes. */
        public Insert(String text) {
            this(text, JsonObject.EMPTY);
        }
    }

    /** Deletes text. */
    record Delete(int length) implements TextEdit {}
}
