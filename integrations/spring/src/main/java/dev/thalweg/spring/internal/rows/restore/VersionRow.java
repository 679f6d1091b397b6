package dev.thalweg.spring.internal.rows.restore;

import dev.thalweg.container.Container;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.tree.FieldSchema;
import dev.thalweg.dds.tree.NodeSchema;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.dds.tree.TreeSchema;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.tree.internal.Leaf;
import dev.thalweg.spring.internal.rows.LinkMarks;
import dev.thalweg.spring.internal.rows.RowStore;
import dev.thalweg.spring.internal.rows.model.StoredValues;
import dev.thalweg.spring.internal.rows.model.Table;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A row in any version of a form. It is read by stored keys, because that version may have had another record. */
public final class VersionRow {
    /** What a version has for a column. */
    sealed interface Value {}

    /** @param value null if the field is empty */
    record Decoded(@Nullable Object value) implements Value {}

    /** The present record cannot read the value. */
    record OtherType() implements Value {}

    /** The form has no such field, or has only kept it for another release. */
    record NoField() implements Value {}

    /** Tells whether a value of a narrower type means the same in the present one. */
    @FunctionalInterface
    public interface Widened {
        Widened NONE = (rowId, column) -> false;

        boolean test(String rowId, Table.Column column);
    }

    /**
     * What all rows of a version share.
     *
     * @param unlinked the paths of the fields that were not linked, without indexes
     * @param texts    the plain linked texts that are fields now
     */
    private record Version(TreeSchema schema, List<String> unlinked, Map<String, JsonValue> texts, Widened widened) {}

    /* A field of the schema. Its node is null if it is empty. */
    private record Field(@Nullable TreeNode node) {}

    /* The path of the list in an identifier such as "pets:7". It changes if a list with a stored key is renamed. */
    private static final Pattern LIST_PATH = Pattern.compile("^(\\+*)[^:]*:");

    final Table table;
    /** Its identifier as the present record has it; empty for the root. */
    final String id;
    final @Nullable VersionRow parent;
    private final Version version;
    private final TreeSchema schema;
    private final @Nullable TreeNode node;
    private final Map<Table, List<VersionRow>> lists = new LinkedHashMap<>();

    private VersionRow(Table table, Version version, @Nullable TreeNode node, @Nullable VersionRow parent) {
        this.table = table;
        this.version = version;
        schema = version.schema;
        this.node = node;
        this.parent = parent;
        id = parent == null ? "" : idIn(table, identifier());
        for (Table child : table.children) {
            TreeNode list = nodeAt(child.field);
            if (list != null && schema.nodes().get(list.type()) instanceof NodeSchema.ArrayNode array
                    && array.types().stream().allMatch(type -> identifierKey(type) != null)) {
                lists.put(child,
                        list.children().stream().map(each -> new VersionRow(child, version, each, this)).toList());
            }
        }
    }

    /** Returns the root row of an earlier state. It has no fields if that has no tree, or an empty one. */
    static VersionRow earlier(Table table, String part, Container state, Widened widened) {
        Map<String, JsonValue> texts = new HashMap<>();
        for (Table.Column column : table.columns) {
            if (column.component != null && column.type == String.class && LinkMarks.isPlainText(state, column.field)
                    && state.initialObjects().get(column.field) instanceof SharedString text && text.getLength() > 0) {
                texts.put(column.field, JsonValue.of(text.getText()));
            }
        }
        return root(table, state.initialObjects().get(part), LinkMarks.unlinkedFields(state), texts, widened);
    }

    /** Returns the root row with all that a state has. */
    static VersionRow present(Table table, String part, Container state) {
        return root(table, state.initialObjects().get(part), List.of(), Map.of(), Widened.NONE);
    }

    private static VersionRow root(Table table, @Nullable Object part, List<String> unlinked,
            Map<String, JsonValue> texts, Widened widened) {
        SharedTree tree = part instanceof SharedTree found ? found : null;
        return new VersionRow(table,
                new Version(tree == null ? TreeSchema.EMPTY : tree.schema(), unlinked, texts, widened),
                tree == null ? null : tree.root(), null);
    }

    /** Returns a stored identifier as the present record has it. */
    static String idIn(Table table, String identifier) {
        return LIST_PATH.matcher(identifier).replaceFirst("$1" + Matcher.quoteReplacement(table.path) + ":");
    }

    /** Returns {@link #all} by identifier. */
    Map<String, VersionRow> byId() {
        Map<String, VersionRow> rows = new LinkedHashMap<>();
        all().forEach(row -> rows.putIfAbsent(row.id, row));
        return rows;
    }

    /** Returns this row and all below it, parents first. */
    Stream<VersionRow> all() {
        return Stream.concat(Stream.of(this), lists.values().stream().flatMap(List::stream).flatMap(VersionRow::all));
    }

    /** Returns the identifier that is stored, or the empty string if the row has none. */
    String identifier() {
        String key = node == null ? null : identifierKey(node.type());
        return key != null && json(key) instanceof JsonString text ? text.value() : "";
    }

    private @Nullable String identifierKey(String type) {
        return fieldsOf(type).entrySet().stream()
                .filter(field -> field.getValue().kind() == FieldSchema.Kind.IDENTIFIER).map(Map.Entry::getKey)
                .findFirst().orElse(null);
    }

    private Map<String, FieldSchema> fieldsOf(String type) {
        return schema.nodes().get(type) instanceof NodeSchema.ObjectNode object ? object.fields() : Map.of();
    }

    boolean hasList(Table child) {
        return lists.containsKey(child);
    }

    /** Returns the rows of a list; none if the form lacks it. */
    List<VersionRow> rows(Table child) {
        return lists.getOrDefault(child, List.of());
    }

    List<String> ids(Table child) {
        return rows(child).stream().map(row -> row.id).toList();
    }

    @Nullable
    VersionRow rowAt(Table child, String index) {
        return RowStore.parse(Integer.class, index) instanceof Integer at && at >= 0 && at < rows(child).size()
                ? rows(child).get(at) : null;
    }

    boolean hasField(String path) {
        return field(path) != null;
    }

    /** Returns the stored value at a path of keys, or null if there is none. */
    @Nullable
    JsonValue json(String path) {
        TreeNode found = nodeAt(path);
        JsonValue json = found == null ? formerText(path) : found.toJson();
        return json instanceof JsonNull ? null : json;
    }

    private @Nullable JsonValue formerText(String path) {
        return parent == null ? version.texts.get(path) : null;
    }

    /** Returns whether the same row has another value in another version, whatever their types are. */
    boolean differs(VersionRow other, String path) {
        return !StoredValues.same(json(path), other.json(path));
    }

    /** Returns the values for which the present record has components, by their paths. */
    JsonObject linkedValues() {
        JsonObject.Builder values = JsonObject.builder();
        components().forEach(column -> values.putIfPresent(column.field, json(column.field)));
        return values.build();
    }

    Value value(Table.Column column) {
        JsonValue json = json(column.field);
        if (json == null) {
            return hasField(column.field) ? new Decoded(column.isSet ? List.of() : null) : new NoField();
        }
        Value value = read(column, json);
        return value instanceof OtherType && version.widened.test(id, column) ? read(column, StoredValues.widened(json))
                : value;
    }

    /** Returns whether a value has a type that is narrower than that of its component. */
    boolean canBeWidened(Table.Column column) {
        JsonValue json = json(column.field);
        return json != null && read(column, json) instanceof OtherType
                && read(column, StoredValues.widened(json)) instanceof Decoded;
    }

    private static Value read(Table.Column column, JsonValue json) {
        try {
            if (!column.isSet) {
                return new Decoded(decode(column, json));
            } else if (json instanceof JsonArray array) {
                List<Object> elements = new ArrayList<>();
                for (JsonValue element : array.values()) {
                    if (!(element instanceof JsonNull)) {
                        elements.add(decode(column, element));
                    }
                }
                return new Decoded(elements);
            }
            return new OtherType();
        } catch (ProtocolException e) {
            return new OtherType();
        }
    }

    private static Object decode(Table.Column column, JsonValue json) throws ProtocolException {
        return Objects.requireNonNull(Leaf.of(column.type)).codec().decode(json, column.name);
    }

    /** Returns the paths of the linked values for which the present record has neither a component nor a text. */
    List<String> undeclared() {
        String identifier = node == null ? null : identifierKey(node.type());
        return node == null ? List.of() : undeclared(node, "")
                .filter(path -> !path.equals(identifier) && hasField(path)
                        && table.texts.keySet().stream().noneMatch(text -> text.name().equals(path)))
                .toList();
    }

    private Stream<String> undeclared(TreeNode object, String outer) {
        return object.children().stream().flatMap(child -> {
            String path = Table.join(outer, String.valueOf(child.key()));
            if (Stream.concat(components().map(column -> column.field), table.children.stream().map(list -> list.field))
                    .anyMatch(path::equals)) {
                return Stream.of();
            }
            return child.kind() == TreeNode.Kind.OBJECT
                    && components().anyMatch(column -> Table.isWithin(column.field, path)) ? undeclared(child, path)
                            : Stream.of(path);
        });
    }

    /** Returns the columns that are in the tree, unlike texts. */
    Stream<Table.Column> components() {
        return table.columns.stream().filter(column -> column.component != null);
    }

    private @Nullable TreeNode nodeAt(String path) {
        Field field = field(path);
        return field == null ? null : field.node;
    }

    private @Nullable Field field(String path) {
        boolean isUnlinked = version.unlinked.stream().anyMatch(each -> Table.isWithin(inForm(path), each));
        return node == null || isUnlinked ? null : field(List.of(node.type()), node, path);
    }

    private String inForm(String path) {
        return parent == null ? path : parent.inForm(Table.join(table.field, path));
    }

    /* The schema also tells the fields of a nested record that is empty. A key may contain dots. */
    private @Nullable Field field(List<String> types, @Nullable TreeNode owner, String path) {
        for (String type : types) {
            for (Map.Entry<String, FieldSchema> field : fieldsOf(type).entrySet()) {
                String key = field.getKey();
                if (Table.isWithin(path, key)) {
                    TreeNode child = owner == null ? null : owner.get(key);
                    Field found = path.equals(key) ? new Field(child)
                            : field(child == null ? field.getValue().types() : List.of(child.type()), child,
                                    path.substring(key.length() + 1));
                    if (found != null) {
                        return found;
                    }
                }
            }
        }
        return null;
    }
}
