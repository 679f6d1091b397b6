package dev.thalweg.richtext;

import dev.thalweg.json.JsonObject;

/**
 * Characters with equal attributes. U+FFFC and line breaks are runs of their own.
 *
 * @param at the position in the stored text, or {@link #NOT_STORED}
 */
record Run(String text, JsonObject attributes, int at) {
    static final int NOT_STORED = -1;

    Run(String text, JsonObject attributes) {
        this(text, attributes, NOT_STORED);
    }

    boolean isMarker() {
        return text.equals(Schema.MARKER);
    }

    boolean isLineBreak() {
        return text.equals(Schema.LINE_BREAK);
    }

    /** Returns the type of an embed, or the empty string. */
    String embed() {
        return isMarker() ? Attributes.string(attributes, Schema.EMBED, "") : "";
    }

    JsonObject embedAttributes() {
        return Schema.attributes(embed(), attributes, "$.");
    }

    JsonObject marks() {
        return Schema.marks(attributes);
    }

    /** Returns what a mention shows. */
    String label() {
        JsonObject mention = embedAttributes();
        String name = Attributes.string(mention, "label", Attributes.string(mention, "id", ""));
        String label = Attributes.string(mention, "mentionSuggestionChar", "@") + name;
        return label.isBlank() ? "@" : InputLimits.wellFormed(label).replaceAll("[\\n\\r\\u2028\\uFFFC]", " ");
    }
}
