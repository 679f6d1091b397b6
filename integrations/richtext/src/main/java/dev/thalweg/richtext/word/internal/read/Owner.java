package dev.thalweg.richtext.word.internal.read;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.richtext.internal.Attributes;
import java.util.Locale;
import java.util.stream.Stream;

/** The side that has made a tracked change of a stored file. Its name and its date cannot tell: Word can remove both. */
public enum Owner {
    /** Only the other side can accept it, and we can withdraw it. */
    OURS,
    /** We accept it by accepting its suggestion. */
    THEIRS,
    /** Their deletion for which the text has no suggestion, usually because we have declined that. */
    DISPUTED,
    /** It stays tracked. */
    UNKNOWN;

    private static final String MEMBER = "owner";

    /** Returns the owner with which a tag is marked. */
    public static Owner of(JsonObject tag) {
        return named(Attributes.string(tag, MEMBER, ""));
    }

    public static Owner named(String label) {
        return Stream.of(values()).filter(each -> each.label().equals(label)).findFirst().orElse(UNKNOWN);
    }

    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    public JsonObject mark(JsonObject tag) {
        return tag.with(MEMBER, JsonValue.of(label()));
    }
}
