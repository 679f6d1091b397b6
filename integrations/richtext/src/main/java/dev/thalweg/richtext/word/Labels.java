package dev.thalweg.richtext.word;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.text.internal.SuggestionKeys;
import org.jspecify.annotations.Nullable;

/**
 * Writes labels such as 4.1 as text. A clause that is tracked as inserted or deleted changes the labels after it, so its
 * suggestion replaces those, too.
 */
final class Labels {
    private final FileContent content;
    private final Numbering declined;
    private final Numbering accepted;
    /* The tag of the last tracked clause. */
    private @Nullable JsonObject cause;

    Labels(FileContent content, Element numbering) {
        this.content = content;
        declined = new Numbering(numbering);
        accepted = new Numbering(numbering);
    }

    /**
     * Counts a numbered paragraph.
     *
     * @param tags    those of its start
     * @param written whether to add its label to the text
     */
    void next(Element properties, StyleSheet.Style style, JsonObject tags, boolean written) {
        JsonObject insertion = Tags.insertion(tags);
        JsonObject deletion = Tags.deletion(tags);
        Numbering.Item before = declined.next(properties, style, insertion == null);
        Numbering.Item after = accepted.next(properties, style, deletion == null);
        if (!written || before == null || after == null) {
            return;
        }
        JsonObject own = deletion != null ? deletion : insertion;
        if (own != null) {
            JsonObject tag = own.with("id", JsonValue.of("label" + content.text.length()));
            cause = tag;
            content.add((deletion != null ? before : after).label() + " ",
                    deletion != null ? Tags.withDeletion(tags, tag) : tags.with(SuggestionKeys.INSERTION, tag));
        } else if (cause == null || before.label().equals(after.label())) {
            content.add(before.label() + " ", JsonObject.EMPTY);
        } else {
            content.add(before.label(), Tags.withDeletion(JsonObject.EMPTY, cause));
            content.add(after.label(), JsonObject.of(SuggestionKeys.INSERTION, cause));
            content.add(" ", JsonObject.EMPTY);
        }
    }
}
