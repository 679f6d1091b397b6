package dev.thalweg.richtext.internal;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The attribute of a numbered block. docs/specifications/numbering.md describes its members. */
public record Clause(String list, String instance, int level, List<Format> formats, boolean hidden) {
    public static final String NUMBER = "$.thalwegNumber";
    public static final String ID = "$.thalwegId";
    /** The types of blocks that can be clauses. */
    public static final Set<String> TYPES = Set.of("paragraph", "heading");
    public static final int LEVELS = 9;
    public static final int MAX_START = 1_000_000;
    public static final int MAX_INDENT = 20;
    /** The most UTF-16 code units of a format, and of a label. */
    public static final int MAX_TEXT = 100;

    /**
     * How one level of a list is counted and written.
     *
     * @param restartAfter {@link #LEVELS} if every level below this one resets its counter
     */
    public record Format(String text, String style, int start, boolean restart, int restartAfter, boolean legal,
            boolean tight, int indent) {
        public static final Format DEFAULT = of(JsonObject.EMPTY);

        static Format of(JsonValue value) {
            JsonObject json = value instanceof JsonObject object ? object : JsonObject.EMPTY;
            String text = Attributes.string(json, "text", "");
            return new Format(text.substring(0, Math.min(text.length(), MAX_TEXT)),
                    Attributes.string(json, "style", "decimal"), integer(json, "start", MAX_START, 1),
                    isSet(json, "restart"), integer(json, "restartAfter", LEVELS - 1, LEVELS), isSet(json, "legal"),
                    isSet(json, "tight"), integer(json, "indent", MAX_INDENT, 0));
        }

        JsonValue toJson() {
            return Attributes.difference(DEFAULT.members(), members());
        }

        private JsonObject members() {
            return JsonObject.builder().put("text", text).put("style", style).put("start", start)
                    .put("restart", restart).put("restartAfter", restartAfter).put("legal", legal).put("tight", tight)
                    .put("indent", indent).build();
        }

        public boolean isBullet() {
            return style.equals("bullet");
        }
    }

    /** Returns the clause that a start marker begins, or null. */
    public static @Nullable Clause of(JsonObject marker) {
        JsonObject json = Attributes.object(marker, NUMBER);
        String list = Attributes.string(json, "list");
        if (list == null || !(json.get("formats") instanceof JsonArray formats)
                || !TYPES.contains(Attributes.string(marker, Schema.BLOCK, ""))) {
            return null;
        }
        return new Clause(list, Attributes.string(json, "instance", ""), integer(json, "level", LEVELS - 1, 0),
                IntStream.range(0, Math.min(LEVELS, formats.size())).mapToObj(i -> Format.of(formats.get(i))).toList(),
                isSet(json, "hidden"));
    }

    /** Returns a member that is an integer from 0 to a maximum. */
    static int integer(JsonObject json, String name, int max, int absent) {
        return json.get(name) instanceof JsonNumber number && number.isInt() && number.value() >= 0
                && number.value() <= max ? (int) number.value() : absent;
    }

    static boolean isSet(JsonObject json, String name) {
        return Attributes.TRUE.equals(json.get(name));
    }

    /** Returns the value of {@link #NUMBER}. */
    public JsonObject toJson() {
        return JsonObject.builder().put("list", list).putIfPresent("instance", instance.isEmpty() ? null : instance)
                .put("level", level).put("formats", new JsonArray(formats.stream().map(Format::toJson).toList()))
                .putIfPresent("hidden", hidden ? Attributes.TRUE : null).build();
    }

    public Format format(int index) {
        return index < formats.size() ? formats.get(index) : Format.DEFAULT;
    }

    /** Returns that of its own level. */
    public Format format() {
        return format(level);
    }

    /** Returns a clause of the same list and instance. */
    public Clause at(int otherLevel, boolean hide) {
        return new Clause(list, instance, otherLevel, formats, hide);
    }
}
