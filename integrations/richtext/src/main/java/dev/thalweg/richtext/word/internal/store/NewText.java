package dev.thalweg.richtext.word.internal.store;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.Author;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.Clause;
import dev.thalweg.richtext.internal.Container;
import dev.thalweg.richtext.internal.Schema;
import dev.thalweg.richtext.word.internal.read.FlatText;
import dev.thalweg.richtext.word.internal.read.LiveContent;
import dev.thalweg.richtext.word.internal.read.Tags;
import dev.thalweg.text.TextEdit;
import dev.thalweg.text.internal.SuggestionKeys;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** The text of an imported file as it is stored. */
public final class NewText {
    private NewText() {}

    /** Returns whether a paragraph has only an image, which editors then expect as a block. */
    public static boolean isBlockImage(FlatText text, int at) {
        JsonObject marker = text.attributes(at);
        JsonObject image = text.attributes(at + 1);
        return "paragraph".equals(Attributes.string(marker, Schema.BLOCK)) && LiveContent.isEmbed(image, "image")
                && !image.has("link") && !marker.has(Clause.ID)
                && text.charAt(at + 2) == '\n' && Tags.first(marker, SuggestionKeys.FORMAT) == null
                && (Tags.insertion(marker) == null) == (Tags.insertion(image) == null)
                && (Tags.deletion(marker) == null) == (Tags.deletion(image) == null);
    }

    public static JsonObject blockImage(JsonObject marker, JsonObject image) {
        return Attributes.changed(marker, Attributes.without(Tags.without(image), Schema.EMBED)).with(Schema.BLOCK,
                JsonValue.of("image"));
    }

    /** Returns the text with its images as blocks where possible. Its sources are positions in the file. */
    public static FlatText withBlockImages(FlatText file) {
        FlatText text = file.filter(at -> file.charAt(at) != '\uFFFC' || !isBlockImage(file, at - 1));
        for (int at = 0; at < text.length(); at = text.lineEnd(at) + 1) {
            if (isBlockImage(file, text.source(at))) {
                text.setAttributes(at, blockImage(text.attributes(at), file.attributes(text.source(at) + 1)));
            }
        }
        return text;
    }

    /**
     * Returns the insertions, in which the adjacent changes of an author are one suggestion.
     *
     * @param suffix ends the id of each suggestion
     */
    public static List<TextEdit> edits(FlatText text, Function<String, Author> authors, Uploads uploads,
            String suffix) {
        Map<String, JsonObject> open = new HashMap<>();
        Map<List<String>, JsonObject> connected = new HashMap<>();
        return text.contents(attributes -> {
            JsonObject stored = uploads.attached(Tags.without(attributes));
            Set<String> continued = new HashSet<>();
            for (String key : Attributes.names(attributes).stream().filter(SuggestionKeys::isReserved).toList()) {
                JsonObject read = Attributes.object(attributes, key);
                String author = key.startsWith(SuggestionKeys.FORMAT) + Tags.name(read);
                List<String> link = List.of(Tags.name(read), SuggestionKeys.id(read));
                JsonObject tag = connected.getOrDefault(link, open.computeIfAbsent(author,
                        absent -> Tags.of(Container.newId() + suffix, authors.apply(Tags.name(read)),
                                Tags.time(read))));
                if (!SuggestionKeys.id(read).isEmpty()) {
                    connected.put(link, tag);
                }
                // The new start of a list is no part of a change beside it.
                if (!key.startsWith(SuggestionKeys.FORMAT) || SuggestionKeys.id(read).isEmpty()) {
                    open.put(author, tag);
                    continued.add(author);
                }
                stored = key.startsWith(SuggestionKeys.DELETION) ? Tags.withDeletion(stored, tag)
                        : stored.with(key, Attributes.changed(read, tag));
            }
            open.keySet().retainAll(continued);
            return stored;
        });
    }
}
