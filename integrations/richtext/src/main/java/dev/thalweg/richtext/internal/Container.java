package dev.thalweg.richtext.internal;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/** One list, item, quote, table, row, cell or other container. All blocks in it refer to the same instance. */
public final class Container {
    /** Types that can replace each other. */
    public enum Kind {
        QUOTE, LIST, ITEM, TABLE, ROW, CELL, DETAILS, CONTENT,
        /** An application's own type, or a standard one in another structure. */
        OTHER;

        public static @Nullable Kind of(String type) {
            return switch (type) {
                case "blockquote" -> QUOTE;
                case "bulletList", "orderedList", "taskList" -> LIST;
                case "listItem", "taskItem" -> ITEM;
                case "details" -> DETAILS;
                case "detailsContent" -> CONTENT;
                case "table" -> TABLE;
                case "tableRow" -> ROW;
                case "tableCell", "tableHeader" -> CELL;
                default -> null;
            };
        }
    }

    public static final int NO_COLUMN = -1;

    public final Schema schema;
    public final Kind kind;
    /** The entry of {@code $in}, without {@code first}. */
    public JsonObject entry;
    /** Whether a revision has changed the entry. */
    public boolean changed;
    /** The stored entry of a cell, if reading has repaired it. */
    public @Nullable JsonObject unrepaired;
    /** The index of the first column of a cell. */
    public int column = NO_COLUMN;

    public Container(Schema schema, Kind kind, JsonObject entry) {
        this.schema = schema;
        this.kind = kind;
        this.entry = Attributes.without(entry, "first");
    }

    /** Returns a container of the standard schema. */
    public static Container of(String type, JsonObject values) {
        return of(Schema.STANDARD, Objects.requireNonNull(Kind.of(type)), type, values);
    }

    public static Container of(Schema schema, Kind kind, String type, JsonObject values) {
        Container container = new Container(schema, kind, JsonObject.of("type", JsonValue.of(type)));
        container.changeAttributes(JsonObject.EMPTY, schema.attributes(type, values, ""));
        return container;
    }

    /** Returns the type of the items of a list. */
    public static String itemOf(String list) {
        return list.equals("taskList") ? "taskItem" : "listItem";
    }

    /** Returns an id for a table, a row or a column. */
    public static String newId() {
        return Long.toString(ThreadLocalRandom.current().nextLong(1L << 46), Character.MAX_RADIX);
    }

    /** Applies the differences between two sets of attributes, and keeps other attributes. */
    public void changeAttributes(JsonObject before, JsonObject after) {
        if (!before.equals(after)) {
            JsonObject merged = Attributes.merge(before, after, Attributes.object(entry, "attrs"));
            entry = merged.size() == 0 ? Attributes.without(entry, "attrs") : entry.with("attrs", merged);
        }
    }

    public String type() {
        return Attributes.string(entry, "type", "");
    }

    public JsonObject attributes() {
        return schema.attributes(type(), Attributes.object(entry, "attrs"), "");
    }

    /** Returns whether one can replace the other. A list stays the same when it gets items of an application's type. */
    public boolean isLike(Container other) {
        Kind standard = Kind.of(type());
        return kind == other.kind || (standard == Kind.LIST || standard == Kind.ITEM) && type().equals(other.type());
    }

    public void setType(String type) {
        if (!type.equals(type())) {
            entry = entry.with("type", JsonValue.of(type));
            changed = true;
        }
    }

    public void setId(@Nullable String id) {
        entry = id == null ? entry : entry.with("id", JsonValue.of(id));
    }

    public @Nullable String id() {
        return Attributes.string(entry, "id");
    }

    /** Returns {@code colspan} or {@code rowspan}. */
    public int span(String name) {
        return Attributes.integer(attributes(), name, 1);
    }

    public boolean spans() {
        return span("colspan") > 1 || span("rowspan") > 1;
    }

    public static boolean first(JsonObject entry) {
        return Attributes.TRUE.equals(entry.get("first"));
    }

    /** Returns whether an entry continues the container of an entry of the previous block. */
    public static boolean continues(JsonObject previous, JsonObject entry) {
        return !first(entry) && Objects.equals(previous.get("type"), entry.get("type"))
                && Objects.equals(Attributes.string(previous, "id"), Attributes.string(entry, "id"));
    }

    /** Returns how many containers two blocks have in common. */
    public static int shared(List<Container> one, List<Container> other) {
        int depth = 0;
        while (depth < one.size() && depth < other.size() && one.get(depth).equals(other.get(depth))) {
            depth++;
        }
        return depth;
    }
}
