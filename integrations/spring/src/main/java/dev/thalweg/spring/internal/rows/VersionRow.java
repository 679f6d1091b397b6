package dev.thalweg.spring.internal.rows;

import dev.thalweg.dds.tree.FieldSchema;
import dev.thalweg.dds.tree.NodeSchema;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.dds.tree.TreeSchema;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.tree.internal.Leaf;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A row in any version of a form. It is read by stored keys, because that version may have had another record. */
final class VersionRow {
    /** What a version has for a column. */
    sealed interface Value {}

    /** @param value null if the field is empty */
    record Decoded(@Nullable Object value) implements Value {}

    /** The present record cannot read the value. */
    record OtherType() implements Value {}

    /** The form has no such field. */
    record NoField() implements Value {}

    /* A field of the schema. Its node is null if it is empty. */
    private record Field(@Nullable TreeNode node) {}

    /* The path of the list in an identifier such as "pets:7". It changes if a list with a stored key is renamed. */
    private static final Pattern LIST_PATH = Pattern.compile("^(\\+*)[^:]*:");

    final Table table;
    /** Its identifier as the present record has it; empty for the root. */
    final String id;
    final @Nullable VersionRow parent;
    private final TreeSchema schema;
    private final @Nullable TreeNode node;
    private final Map<Table, List<VersionRow>> lists = new HashMap<>();

    private VersionRow(Table table, TreeSchema schema, @Nullable TreeNode node, @Nullable VersionRow parent) {
        this.table = table;
        this.schema = schema;
        this.node = node;
        this.parent = parent;
        id = parent == null ? ""
                : LIST_PATH.matcher(identifier()).replaceFirst("$1" + Matcher.quoteReplacement(table.path) + ":");
        for (Table child : table.children) {
            TreeNode list = nodeAt(child.field);
            if (list != null && schema.nodes().get(list.type()) instanceof NodeSchema.ArrayNode array
                    && array.types().stream().allMatch(type -> identifierKey(type) != null)) {
                lists.put(child,
                        list.children().stream().map(each -> new VersionRow(child, schema, each, this)).toList());
            }
        }
    }

    /** Returns the root row. It has no fields if the version has no tree, or an empty one. */
    static VersionRow root(Table table, @Nullable SharedTree tree) {
        return tree == null ? new VersionRow(table, TreeSchema.EMPTY, null, null)
                : new VersionRow(table, tree.schema(), tree.root(), null);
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

    /** Returns the identifiers in a list; none if the form lacks it. */
    List<String> ids(Table child) {
        return lists.getOrDefault(child, List.of()).stream().map(row -> row.id).toList();
    }

    /** Returns the stored value at a path of keys, or null if there is none. */
    @Nullable
    JsonValue json(String path) {
        TreeNode found = nodeAt(path);
        JsonValue json = found == null ? null : found.toJson();
        return json instanceof JsonNull ? null : json;
    }

    Value value(Table.Column column) {
        if (field(column.field) == null) {
            return new NoField();
        }
        JsonValue json = json(column.field);
        if (json == null) {
            return new Decoded(column.isSet ? List.of() : null);
        }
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

    /** Returns the paths of the values for which the present record has no component. */
    List<String> undeclared() {
        String identifier = node == null ? null : identifierKey(node.type());
        return node == null ? List.of() : undeclared(node, "").filter(path -> !path.equals(identifier)).toList();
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
        return node == null ? null : field(List.of(node.type()), node, path);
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
