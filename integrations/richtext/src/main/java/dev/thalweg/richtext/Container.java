package dev.thalweg.richtext;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/** One list, item, quote, table, row or cell. All blocks in it refer to the same instance. */
final class Container {
    /** Types that can replace each other. */
    enum Kind {
        QUOTE, LIST, ITEM, TABLE, ROW, CELL;

        static @Nullable Kind of(String type) {
            return switch (type) {
                case "blockquote" -> QUOTE;
                case "bulletList", "orderedList" -> LIST;
                case "listItem" -> ITEM;
                case "table" -> TABLE;
                case "tableRow" -> ROW;
                case "tableCell", "tableHeader" -> CELL;
                default -> null;
            };
        }
    }

    static final int NO_COLUMN = -1;

    final Kind kind;
    /** The entry of {@code $in}, without {@code first}. */
    JsonObject entry;
    /** Whether a revision has changed the entry. */
    boolean changed;
    /** The stored entry of a cell, if reading has repaired it. */
    @Nullable
    JsonObject unrepaired;
    /** The index of the first column of a cell. */
    int column = NO_COLUMN;

    Container(JsonObject entry) {
        this.entry = Attributes.without(entry, "first");
        kind = Objects.requireNonNull(Kind.of(Attributes.string(entry, "type", "")));
    }

    static Container of(String type, JsonObject values) {
        Container container = new Container(JsonObject.of("type", JsonValue.of(type)));
        container.changeAttributes(JsonObject.EMPTY, Schema.attributes(type, values, ""));
        return container;
    }

    /** Returns an id for a row or a column. */
    static String newId() {
        return Long.toString(ThreadLocalRandom.current().nextLong(1L << 46), Character.MAX_RADIX);
    }

    /** Applies the differences between two sets of attributes, and keeps other attributes. */
    void changeAttributes(JsonObject before, JsonObject after) {
        if (!before.equals(after)) {
            JsonObject merged = Attributes.merge(before, after, Attributes.object(entry, "attrs"));
            entry = merged.size() == 0 ? Attributes.without(entry, "attrs") : entry.with("attrs", merged);
        }
    }

    String type() {
        return Attributes.string(entry, "type", "");
    }

    JsonObject attributes() {
        return Schema.attributes(type(), Attributes.object(entry, "attrs"), "");
    }

    void setId(@Nullable String id) {
        entry = id == null ? entry : entry.with("id", JsonValue.of(id));
    }

    @Nullable
    String id() {
        return Attributes.string(entry, "id");
    }

    /** Returns {@code colspan} or {@code rowspan}. */
    int span(String name) {
        return Attributes.integer(attributes(), name, 1);
    }

    boolean spans() {
        return span("colspan") > 1 || span("rowspan") > 1;
    }

    static boolean first(JsonObject entry) {
        return Attributes.TRUE.equals(entry.get("first"));
    }

    /** Returns whether an entry continues the container of an entry of the previous block. */
    static boolean continues(JsonObject previous, JsonObject entry) {
        return !first(entry) && Objects.equals(previous.get("type"), entry.get("type"))
                && Objects.equals(Attributes.string(previous, "id"), Attributes.string(entry, "id"));
    }

    /** Returns how many containers two blocks have in common. */
    static int shared(List<Container> one, List<Container> other) {
        int depth = 0;
        while (depth < one.size() && depth < other.size() && one.get(depth).equals(other.get(depth))) {
            depth++;
        }
        return depth;
    }
}
