package dev.thalweg.richtext.word.internal.read;

import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.jvm.Author;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.word.internal.ooxml.Element;
import dev.thalweg.richtext.word.internal.ooxml.Xml;
import dev.thalweg.text.internal.SuggestionKeys;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The tags of docs/specifications/suggestions.md. In a text that was read from a file, the author of a tag is the name
 * from the file, and its id is empty unless it connects distant changes, such as both ends of a move.
 */
public final class Tags {
    private static final long MINUTE = 60_000;
    private static final long YEAR_10000 = 253_402_300_800_000L;

    private Tags() {}

    public static JsonObject of(String id, Author author, long time) {
        return JsonObject.builder().put("id", id).put("author", author.id()).put("name", author.name())
                .put("time", time).build();
    }

    /** Returns the tag for a tracked change or a comment. */
    static JsonObject read(Element change, String id) {
        String name = shownName(change.get("author"));
        String date = change.get(change.get("dateUtc").isEmpty() ? "date" : "dateUtc");
        long time;
        try {
            time = date.isEmpty() ? 0 : OffsetDateTime.parse(date.matches(".*T[\\d:.]++") ? date + "Z" : date)
                    .toInstant().toEpochMilli();
        } catch (DateTimeException | ArithmeticException e) {
            time = 0;
        }
        return of(id, new Author(name, name), time > 0 && time < YEAR_10000 ? time : 0);
    }

    /** Returns the element for a tracked change or a comment. */
    public static String write(String element, int id, JsonObject tag, CharSequence content) {
        String name = shownName(name(tag));
        return time(tag) <= 0 || time(tag) >= YEAR_10000 ? Xml.element(element, content, "w:id", id, "w:author", name)
                : Xml.element(element, content, "w:id", id, "w:author", name, "w:date",
                        Instant.ofEpochSecond(time(tag) / 1000));
    }

    public static String shownName(String name) {
        String shown = Xml.printable(name);
        return shown.isEmpty() ? "Unknown" : shown;
    }

    public static String name(JsonObject tag) {
        return Attributes.string(tag, "name", "");
    }

    public static long time(JsonObject tag) {
        return tag.get("time") instanceof JsonNumber time ? (long) time.value() : 0;
    }

    /** Returns what word processors keep of a tag: its name and its minute. */
    public static String signature(JsonObject tag) {
        return time(tag) / MINUTE + " " + name(tag);
    }

    public static @Nullable JsonObject insertion(JsonObject attributes) {
        return SuggestionKeys.tag(attributes, SuggestionKeys.INSERTION);
    }

    public static @Nullable JsonObject deletion(JsonObject attributes) {
        return first(attributes, SuggestionKeys.DELETION);
    }

    /** Returns the deletions of all authors. A file has at most one. */
    public static List<JsonObject> deletions(JsonObject attributes) {
        return deletion(attributes) == null ? List.of()
                : Attributes.names(attributes).stream().filter(key -> key.startsWith(SuggestionKeys.DELETION))
                        .flatMap(key -> Stream.ofNullable(SuggestionKeys.tag(attributes, key))).toList();
    }

    public static boolean insertsOrDeletes(JsonObject attributes) {
        return insertion(attributes) != null || deletion(attributes) != null;
    }

    /** Returns the positions with an insertion or a deletion. Consecutive ones form a passage. */
    public static BitSet insertedOrDeleted(FlatText text) {
        BitSet positions = new BitSet();
        IntStream.range(0, text.length()).filter(at -> insertsOrDeletes(text.attributes(at))).forEach(positions::set);
        return positions;
    }

    static boolean isInsertionOrDeletion(String key) {
        return key.equals(SuggestionKeys.INSERTION) || key.startsWith(SuggestionKeys.DELETION);
    }

    /** Returns the first pending tag whose key begins with a prefix. */
    public static @Nullable JsonObject first(JsonObject attributes, String prefix) {
        for (int i = 0; i < attributes.size(); i++) {
            JsonObject tag = attributes.name(i).startsWith(prefix)
                    ? SuggestionKeys.pendingTag(attributes, attributes.name(i)) : null;
            if (tag != null) {
                return tag;
            }
        }
        return null;
    }

    public static JsonObject withDeletion(JsonObject attributes, JsonObject tag) {
        return attributes.with(SuggestionKeys.DELETION + SuggestionKeys.author(tag), tag);
    }

    /** Returns the attributes as they are once their suggestions are accepted. */
    public static JsonObject without(JsonObject attributes) {
        return SuggestionKeys.hasReserved(attributes)
                ? Attributes.filter(attributes, key -> !SuggestionKeys.isReserved(key)) : attributes;
    }

    /** Returns some changes of attributes, in which null removes one, together with the tags that suggest them. */
    public static JsonObject formats(JsonObject before, JsonObject changes, JsonObject tag) {
        JsonObject.Builder all = Attributes.builder(changes);
        for (int i = 0; i < changes.size(); i++) {
            all.put(SuggestionKeys.FORMAT + changes.name(i),
                    tag.with("before", Objects.requireNonNullElse(before.get(changes.name(i)), JsonNull.NULL))
                            .with("after", changes.value(i)));
        }
        return all.build();
    }

    /** Returns the attributes for a tracked change of a format. */
    static JsonObject reformatted(JsonObject before, JsonObject after, JsonObject tag) {
        return Attributes.changed(after, formats(before, Attributes.difference(before, after), tag));
    }
}
