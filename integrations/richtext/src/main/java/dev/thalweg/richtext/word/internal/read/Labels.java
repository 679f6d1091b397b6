package dev.thalweg.richtext.word.internal.read;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.Clause;
import dev.thalweg.richtext.word.internal.ooxml.Element;
import dev.thalweg.richtext.word.internal.ooxml.StyleSheet.Role;
import dev.thalweg.richtext.word.internal.ooxml.StyleSheet.Style;
import dev.thalweg.richtext.word.internal.ooxml.Xml;
import dev.thalweg.richtext.word.internal.read.FileContent.Purpose;
import dev.thalweg.richtext.word.internal.read.Numbering.Item;
import dev.thalweg.text.internal.SuggestionKeys;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Numbers the paragraphs of a file, and writes labels such as 4.1 as text. A tracked clause changes the numbers after it,
 * so each paragraph is counted with all changes declined, and with all accepted.
 */
final class Labels {
    /** The properties of a paragraph, now or before a tracked change. */
    record Format(Element properties, Style style) {}

    /**
     * The numbers of a list item.
     *
     * @param item   has the number that counts all paragraphs of the file
     * @param cause  the tag of the change that makes the two other numbers differ, if they do
     * @param joined whether a tracked change has put the paragraph into its list or level
     */
    record Listed(Item item, int declined, int accepted, @Nullable JsonObject cause, boolean joined) {
        static Listed untracked(Item item) {
            return new Listed(item, item.number(), item.number(), null, false);
        }
    }

    /**
     * What a paragraph is in the lists of the text, if anything.
     *
     * @param before only for a tracked change of its format
     * @param tags   those of the change that it makes to the numbering, with the id that the later numbers refer to
     */
    record Numbers(@Nullable Listed before, @Nullable Listed after, JsonObject tags) {
        static final Numbers NONE = new Numbers(null, null, JsonObject.EMPTY);
    }

    private final FileContent content;
    private final Numbering all;
    private final Numbering declined;
    private final Numbering accepted;
    /* For each definition and level, the tag of the last tracked clause at or above that level. */
    private final Map<String, JsonObject[]> causes = new HashMap<>();

    Labels(FileContent content) {
        this.content = content;
        Element definitions = content.file.related("numbering");
        all = new Numbering(definitions);
        declined = new Numbering(definitions);
        accepted = new Numbering(definitions);
    }

    /** Returns whether a paragraph has a number or a bullet, without counting it. */
    boolean isNumbered(Element properties, Style style) {
        return all.next(properties, style, false) != null;
    }

    /** Returns the clause that a paragraph is if labels are computed, or null. */
    @Nullable
    Clause clause(Format format) {
        Clause clause = content.live.enabled ? all.clause(format.properties, format.style, content.styles) : null;
        if (clause == null || content.purpose == Purpose.IMPORT) {
            return clause;
        }
        // An export also has ordinary lists, and headings that its template numbers.
        Clause ofStyle = all.clause(Element.NONE, format.style, content.styles);
        return all.isListItem(clause) || (ofStyle != null && ofStyle.list().equals(clause.list())) ? null : clause;
    }

    /**
     * Counts the paragraph whose start the text ends with, and adds its label unless a list shows that.
     *
     * @param change the tag of a tracked change from the old format, or null
     * @param tags   those of its start
     */
    Numbers next(Format old, Format format, @Nullable JsonObject change, JsonObject tags) {
        Item oldItem = change == null ? null : all.next(old.properties, old.style, false);
        Item item = all.next(format.properties, format.style, true);
        if (content.purpose == Purpose.IMPORT && !content.live.enabled) {
            return imported(old, format, item, change, tags);
        }
        if (item != null && !isListed(item, format) && clause(format) == null) {
            content.unlisted.put(content.text.length() - 1, item);
        }
        return new Numbers(isListed(oldItem, old) ? Listed.untracked(Objects.requireNonNull(oldItem)) : null,
                isListed(item, format) ? Listed.untracked(Objects.requireNonNull(item)) : null, JsonObject.EMPTY);
    }

    private Numbers imported(Format old, Format format, @Nullable Item item, @Nullable JsonObject change,
            JsonObject tags) {
        JsonObject insertion = Tags.insertion(tags);
        JsonObject deletion = Tags.deletion(tags);
        Item before = declined.next(old.properties, old.style, insertion == null);
        Item after = accepted.next(format.properties, format.style, deletion == null);
        if (item != null && !item.format().matches("|none|bullet|decimal|decimalZero")
                && !Numbering.TYPES.containsKey(item.format())) {
            content.omissions.add("numbering", Xml.printable(item.format()));
        }
        boolean moved = !place(before).equals(place(after));
        JsonObject own = deletion != null ? deletion : insertion != null ? insertion : moved ? change : null;
        JsonObject ownTags = JsonObject.EMPTY;
        if (own != null && (isNumber(before) || isNumber(after))) {
            // The id of a move stays, because it connects the other end.
            own = SuggestionKeys.id(own).isEmpty() ? own.with("id", JsonValue.of("label" + content.text.length()))
                    : own;
            ownTags = deletion != null ? Tags.withDeletion(JsonObject.EMPTY, own)
                    : JsonObject.of(insertion != null ? SuggestionKeys.INSERTION : SuggestionKeys.FORMAT, own);
            noteCause(before, own);
            noteCause(after, own);
        }
        JsonObject cause = moved || before == null || after == null ? own : cause(before, after);
        String oldLabel = isListed(before, old) ? "" : label(before);
        String label = isListed(after, format) ? "" : label(after);
        if (insertion != null || deletion != null) {
            content.add(deletion != null ? oldLabel : label, Attributes.changed(tags, ownTags));
        } else {
            write(oldLabel, label, cause != null ? cause : change);
        }
        Listed listed = item == null || after == null || !isListed(after, format) ? null
                : new Listed(item, before == null || moved ? after.number() : before.number(), after.number(), cause,
                        moved);
        return new Numbers(isListed(before, old) ? Listed.untracked(Objects.requireNonNull(before)) : null, listed,
                ownTags);
    }

    private boolean isListed(@Nullable Item item, Format format) {
        Clause clause = clause(format);
        return item != null && format.style.role() != Role.HEADING && (clause == null || clause.hidden())
                && (item.simple() || content.purpose == Purpose.REVIEW);
    }

    private static boolean isNumber(@Nullable Item item) {
        return item != null && !item.format().equals("bullet");
    }

    private static String label(@Nullable Item item) {
        return item != null && isNumber(item) ? item.label() + item.suffix() : "";
    }

    private static List<?> place(@Nullable Item item) {
        return item == null ? List.of() : List.of(item.list(), item.level());
    }

    private void noteCause(@Nullable Item item, JsonObject tag) {
        if (item != null) {
            Arrays.fill(causes.computeIfAbsent(item.shared(), id -> new JsonObject[Numbering.LEVELS]), item.level(),
                    Numbering.LEVELS, tag);
        }
    }

    /* A label with several numbers follows the change of its outermost one. */
    private @Nullable JsonObject cause(Item before, Item after) {
        JsonObject[] tags = causes.get(after.shared());
        for (int level = after.simple() ? after.level() : 0; tags != null && level <= after.level(); level++) {
            if (!before.counts().get(level).equals(after.counts().get(level))) {
                return tags[level];
            }
        }
        return null;
    }

    private void write(String before, String after, @Nullable JsonObject cause) {
        if (cause == null || before.equals(after)) {
            content.add(before, JsonObject.EMPTY);
            return;
        }
        boolean both = before.endsWith(" ") && after.endsWith(" ");
        content.add(both ? before.stripTrailing() : before, Tags.withDeletion(JsonObject.EMPTY, cause));
        content.add(both ? after.stripTrailing() : after, JsonObject.of(SuggestionKeys.INSERTION, cause));
        content.add(both ? " " : "", JsonObject.EMPTY);
    }
}
