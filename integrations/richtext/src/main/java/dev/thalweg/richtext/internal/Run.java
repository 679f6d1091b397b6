package dev.thalweg.richtext.internal;

import dev.thalweg.json.JsonObject;

/**
 * Characters with equal attributes. U+FFFC and line breaks are runs of their own.
 *
 * @param at the position in the stored text, or {@link #NOT_STORED}
 */
public record Run(String text, JsonObject attributes, int at) {
    public static final int NOT_STORED = -1;

    public Run(String text, JsonObject attributes) {
        this(text, attributes, NOT_STORED);
    }

    public boolean isMarker() {
        return text.equals(Schema.MARKER);
    }

    public boolean startsBlock() {
        return isMarker() && Attributes.string(attributes, Schema.BLOCK) != null;
    }

    public boolean isLineBreak() {
        return text.equals(Schema.LINE_BREAK);
    }

    /** Returns the type of an embed, or the empty string. */
    public String embed() {
        return isMarker() ? Attributes.string(attributes, Schema.EMBED, "") : "";
    }

    /** Returns the attributes of an embed. They are valid only in {@link Block#shownRuns}, like the marks. */
    public JsonObject embedAttributes() {
        JsonObject.Builder values = JsonObject.builder();
        for (int i = 0; i < attributes.size(); i++) {
            if (attributes.name(i).startsWith("$.")) {
                values.put(attributes.name(i).substring(2), attributes.value(i));
            }
        }
        return values.build();
    }

    public JsonObject marks() {
        return Attributes.filter(attributes, name -> !name.startsWith("$"));
    }

    /** Returns the text that stands for an embed. */
    public String label() {
        return Block.label(embed(), embedAttributes());
    }
}
