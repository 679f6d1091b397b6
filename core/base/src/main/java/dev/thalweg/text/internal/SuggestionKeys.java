package dev.thalweg.text.internal;

import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.text.TextEdit;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The attributes in which a text stores suggestions, and the base: the text with all suggestions declined. See
 * docs/specifications/suggestions.md.
 */
public final class SuggestionKeys {
    /** The key of a suggested insertion. */
    public static final String INSERTION = "$insertion";
    /** The beginning of the key of a suggested deletion. The id of its author follows. */
    public static final String DELETION = "$deletion:";
    /** The beginning of the key of a suggested change of an attribute. The name of that attribute follows. */
    public static final String FORMAT = "$format:";
    /** The key that names a suggestion while it is accepted or declined. Its value comes from {@link #decided}. */
    public static final String DECIDED = "$decided";

    private SuggestionKeys() {}

    /** Returns whether a key belongs to suggestions, whatever its value is. The base has no such keys. */
    public static boolean isReserved(String key) {
        return key.equals(INSERTION) || key.startsWith(DELETION) || key.startsWith(FORMAT) || key.equals(DECIDED);
    }

    /** Returns the tag that a character has under a key, or null if it has none or a malformed one. */
    public static @Nullable JsonObject tag(JsonObject attributes, String key) {
        if (!isReserved(key) || !(attributes.get(key) instanceof JsonObject tag)
                || !(tag.get("id") instanceof JsonString) || !(tag.get("author") instanceof JsonString author)) {
            return null;
        }
        if (key.startsWith(FORMAT)) {
            String changed = key.substring(FORMAT.length());
            // A string refuses to change these two, so the suggestion could not be declined.
            return isReserved(changed) || changed.isEmpty() || changed.equals("markerId") ? null : tag;
        }
        return key.equals(INSERTION) || key.equals(DELETION + author.value()) ? tag : null;
    }

    /** Returns the same as {@link #tag}, but null for a change of an attribute that has another value by now. */
    public static @Nullable JsonObject pendingTag(JsonObject attributes, String key) {
        JsonObject tag = tag(attributes, key);
        return tag == null || key.startsWith(FORMAT)
                && !orNull(attributes.get(key.substring(FORMAT.length()))).equals(orNull(tag.get("after"))) ? null
                        : tag;
    }

    /** Returns the value of {@link #DECIDED} for a suggestion that has a number of characters. */
    public static JsonObject decided(String id, int length) {
        return JsonObject.of("id", JsonValue.of(id), "length", JsonValue.of(length));
    }

    /** Returns the id of the suggestion to which a tag or a value of {@link #DECIDED} belongs. */
    public static String id(JsonObject tag) {
        return tag.get("id") instanceof JsonString id ? id.value() : "";
    }

    /** Returns the id of the user who has made the suggestion to which a tag belongs. */
    public static String author(JsonObject tag) {
        return tag.get("author") instanceof JsonString author ? author.value() : "";
    }

    /** Returns the value that an attribute had before the change with a tag. JSON's null stands for none. */
    public static JsonValue before(JsonObject tag) {
        return orNull(tag.get("before"));
    }

    /** Returns whether a character has a tag with an id. Only then may {@link #DECIDED} name that id. */
    public static boolean hasTag(JsonObject attributes, String id) {
        for (int i = 0; i < attributes.size(); i++) {
            JsonObject tag = tag(attributes, attributes.name(i));
            if (tag != null && id(tag).equals(id)) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether a character has any key for which {@link #isReserved} is true. */
    public static boolean hasReserved(JsonObject attributes) {
        for (int i = 0; i < attributes.size(); i++) {
            if (isReserved(attributes.name(i))) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether a character is a suggested insertion, and therefore not in the base. */
    public static boolean isInserted(JsonObject attributes) {
        return tag(attributes, INSERTION) != null;
    }

    /** Returns the attributes of a character without suggested changes and reserved keys. */
    public static JsonObject baseAttributes(JsonObject attributes) {
        if (!hasReserved(attributes)) {
            return attributes;
        }
        JsonObject.Builder base = JsonObject.builder();
        for (int i = 0; i < attributes.size(); i++) {
            String key = attributes.name(i);
            JsonObject format = key.startsWith(FORMAT) ? pendingTag(attributes, key) : null;
            if (format != null && !(before(format) instanceof JsonNull)) {
                base.put(key.substring(FORMAT.length()), before(format));
            } else if (!isReserved(key) && pendingTag(attributes, FORMAT + key) == null) {
                base.put(key, attributes.value(i));
            }
        }
        return base.build();
    }

    /** Returns the base of some contents, which are insertions. */
    public static List<TextEdit> base(List<TextEdit> contents) {
        if (contents.stream().noneMatch(edit -> hasReserved(((TextEdit.Insert) edit).attributes()))) {
            return contents;
        }
        Delta base = new Delta();
        for (TextEdit edit : contents) {
            TextEdit.Insert insert = (TextEdit.Insert) edit;
            if (!isInserted(insert.attributes())) {
                base.add(new TextEdit.Insert(insert.text(), baseAttributes(insert.attributes())));
            }
        }
        return base.build();
    }

    private static JsonValue orNull(@Nullable JsonValue value) {
        return value == null ? JsonNull.NULL : value;
    }
}
