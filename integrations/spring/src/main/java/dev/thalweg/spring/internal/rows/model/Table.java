package dev.thalweg.spring.internal.rows.model;

import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.jvm.tree.internal.Leaf;
import dev.thalweg.jvm.tree.internal.RecordClass;
import dev.thalweg.jvm.tree.internal.RecordField;
import dev.thalweg.platform.internal.Reason;
import dev.thalweg.spring.internal.rows.LinkDefinition;
import dev.thalweg.spring.internal.rows.Rejected;
import dev.thalweg.spring.internal.rows.text.HtmlText;
import dev.thalweg.spring.internal.rows.text.TextFormat;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;

/** The root record of a link, or the elements of one of its lists, as columns and child tables. Fixed after the start. */
public final class Table {
    /** A component with one value or a set. Those of a nested record are columns of the row that contains it. */
    public static final class Column {
        /** Its path in the row, such as {@code address.city}. */
        public final String name;
        /** The same with stored keys, by which forms know it. */
        public final String field;
        /** A column has either this or a {@link #text}. */
        public final @Nullable RecordField component;
        public @Nullable Text text;
        /** The type of its value or its elements; never a primitive type. */
        public final Class<?> type;
        /** Whether its value is a list of single values, which is never null. */
        public final boolean isSet;
        public boolean insertable;
        public boolean updatable;
        /** Whether it is known to be the key of its row, which not even a hook changes. */
        public boolean isKey;

        private Column(String name, String field, @Nullable RecordField component, Class<?> type, boolean isSet,
                boolean writable) {
            this.name = name;
            this.field = field;
            this.component = component;
            this.type = ClassUtils.resolvePrimitiveIfNecessary(type);
            this.isSet = isSet;
            insertable = writable;
            updatable = writable;
        }
    }

    /** A column of the root that is a part of the document, and no component of the record. */
    public record Text(String name, TextFormat format, boolean simplifies) {}

    private sealed interface Part {}

    private record Id() implements Part {}

    private record Value(Column column) implements Part {}

    private record Children(Table table) implements Part {}

    private record Group(RecordClass<Object> record, List<Part> parts, List<Column> columns) implements Part {}

    /** Such as {@code pets.visits}; empty for the root. */
    public final String path;
    /** The stored key of its list. */
    public final String field;
    public final @Nullable Table parent;
    public final List<Column> columns = new ArrayList<>();
    /** The shared texts among the columns. */
    public final Map<Text, Column> texts = new HashMap<>();
    public final List<Table> children = new ArrayList<>();
    public final boolean readOnly;
    public final boolean deletable;
    public boolean ordered;
    private final Class<?> record;
    private final Group layout;

    private Table(LinkDefinition link, Class<?> record, String path, String field, @Nullable Table parent) {
        this.record = record;
        this.path = path;
        this.field = field;
        this.parent = parent;
        for (Table above = parent; above != null; above = above.parent) {
            require(above.record != record, path, "is recursive");
        }
        readOnly = isReadOnly(link, path);
        deletable = link.deletable.contains(path);
        ordered = link.ordered.contains(path);
        layout = group(link, record, "", "", new HashSet<>());
        require(parent == null || layout.parts.contains(new Id()), path, "needs rows with an @Identifier");
    }

    /** Returns the root table, or throws an {@link IllegalArgumentException} that names a component or an option. */
    public static Table of(LinkDefinition link) {
        Table root = new Table(link, link.record, "", "", null);
        link.texts.forEach((name, format) -> root.addText(link, name, format));
        link.simplified
                .forEach(name -> require(link.texts.get(name) instanceof HtmlText, name, "is not linked as HTML"));
        List<String> lists = root.all().skip(1).map(table -> table.path).toList();
        List<String> values = root.all().flatMap(table -> table.columns.stream().map(table::pathOf)).toList();
        Stream.concat(link.deletable.stream(), link.ordered.stream())
                .forEach(path -> require(lists.contains(path), path, "is none of the lists " + lists));
        link.references.keySet().forEach(path -> require(values.contains(path), path, "is none of " + values));
        link.readOnly.forEach(path -> require(
                lists.contains(path) || values.stream().anyMatch(value -> isWithin(value, path)), path,
                "is none of " + values));
        return root;
    }

    private void addText(LinkDefinition link, String name, TextFormat format) {
        require(link.source instanceof LinkDefinition.Entity, name, "is a text, which needs JPA");
        require(columns.stream().noneMatch(column -> column.name.equals(name)), name,
                "cannot be both a text and a component of the record");
        Column column = new Column(name, name, null, String.class, false, !isReadOnly(link, name));
        column.text = new Text(name, format, link.simplified.contains(name));
        columns.add(column);
        texts.put(column.text, column);
    }

    public static void require(boolean condition, String path, String problem) {
        if (!condition) {
            throw new IllegalArgumentException("'" + path + "' " + problem);
        }
    }

    public static String join(String outer, String inner) {
        return outer.isEmpty() || inner.isEmpty() ? outer + inner : outer + "." + inner;
    }

    public static boolean isWithin(String path, String outer) {
        return path.equals(outer) || path.startsWith(outer + ".");
    }

    private static boolean isReadOnly(LinkDefinition link, String path) {
        return link.readOnly.stream().anyMatch(outer -> isWithin(path, outer));
    }

    @SuppressWarnings("unchecked") // It gets only instances of its own class.
    private Group group(LinkDefinition link, Class<?> type, String outerName, String outerKey, Set<Class<?>> open) {
        require(open.add(type), join(path, outerName), "is recursive");
        RecordClass<Object> components = new RecordClass<>((Class<Object>) type);
        List<Part> parts = new ArrayList<>();
        int first = columns.size();
        for (RecordField component : components.fields()) {
            String name = join(outerName, component.name());
            String key = join(outerKey, component.key());
            String whole = join(path, name);
            ResolvableType declared = ResolvableType.forType(component.type().getType());
            Class<?> values = declared.toClass();
            require(outerName.isEmpty() || (!component.identifier() && values != List.class), whole,
                    "cannot be in a nested record");
            boolean isList = values == List.class;
            Class<?> element = isList ? declared.getGeneric(0).toClass() : values;
            if (component.identifier()) {
                parts.add(new Id());
            } else if (Leaf.of(element) != null) {
                columns.add(new Column(name, key, component, element, isList, !isReadOnly(link, whole)));
                parts.add(new Value(columns.getLast()));
            } else if (isList) {
                require(RecordClass.isRecord(element), whole, "must be a list of records or of single values");
                children.add(new Table(link, element, whole, key, this));
                parts.add(new Children(children.getLast()));
            } else {
                require(RecordClass.isRecord(values), whole, "must be a single value, a record or a list");
                parts.add(group(link, values, name, key, open));
            }
        }
        open.remove(type);
        return new Group(components, parts, List.copyOf(columns.subList(first, columns.size())));
    }

    /** Returns this table and all below it, parents first. */
    public Stream<Table> all() {
        return Stream.concat(Stream.of(this), children.stream().flatMap(Table::all));
    }

    public String pathOf(Column column) {
        return join(path, column.name);
    }

    /**
     * Returns a path for which the record has no component, or null if there is none.
     *
     * @param keys  the stored keys and indexes of an edited place
     * @param added its new node, whose values need components as well
     */
    public @Nullable List<String> undeclared(List<String> keys, @Nullable TreeNode added) {
        return !declares(keys) ? keys
                : added == null ? null : leaves(keys, added).filter(leaf -> !declares(leaf)).findFirst().orElse(null);
    }

    private static Stream<List<String>> leaves(List<String> path, TreeNode node) {
        return node.kind() == TreeNode.Kind.LEAF ? Stream.of(path) : node.children().stream().flatMap(child -> {
            String key = Objects.requireNonNullElseGet(child.key(), () -> Integer.toString(child.index()));
            return leaves(Stream.concat(path.stream(), Stream.of(key)).toList(), child);
        });
    }

    private boolean declares(List<String> keys) {
        if (keys.isEmpty()) {
            return true;
        }
        for (Table child : children) {
            if (child.field.equals(keys.getFirst())) {
                return keys.size() <= 2 || child.declares(keys.subList(2, keys.size()));
            }
        }
        return layout.columns.stream().anyMatch(column -> isWithin(column.field, String.join(".", keys))
                || (column.isSet && column.field.equals(keys.getFirst())))
                || layout.record.fields().stream().anyMatch(each -> keys.equals(List.of(each.key())));
    }

    /** Returns the rows of a record. They have no keys. */
    public Row read(Object value) {
        Row row = new Row(this);
        read(layout, value, row);
        return row;
    }

    private void read(Part part, @Nullable Object value, Row row) {
        if (value == null) {
            return;
        }
        switch (part) {
            case Id id -> row.id = parent == null ? "" : (String) value;
            case Value single -> row.set(single.column,
                    value instanceof List<?> set ? set.stream().filter(Objects::nonNull).toList() : value);
            case Children list -> ((List<?>) value).forEach(each -> row.add(list.table.read(each)));
            case Group group -> {
                for (int i = 0; i < group.parts.size(); i++) {
                    read(group.parts.get(i), group.record.get(value, i), row);
                }
            }
        }
    }

    /** Returns a column of a row that the record requires and that is empty, or null if there is none. */
    public @Nullable Column lacking(Row row) {
        return lacking(layout, row).findFirst().orElse(null);
    }

    private static Stream<Column> lacking(Group group, Row row) {
        return IntStream.range(0, group.parts.size()).boxed().flatMap(i -> {
            boolean optional = group.record.fields().get(i).optional();
            return switch (group.parts.get(i)) {
                case Value single when !optional && row.get(single.column) == null -> Stream.of(single.column);
                case Group nested when !optional || !isEmpty(nested, row) -> lacking(nested, row);
                default -> Stream.of();
            };
        });
    }

    private static boolean isEmpty(Group group, Row row) {
        return group.columns.stream().allMatch(column -> row.get(column) == null);
    }

    /**
     * Returns the record of a row.
     *
     * @throws Rejected if a required component has no value
     */
    public Object record(Row row, Function<Row, String> identifiers) {
        return record(layout, row, identifiers);
    }

    private static Object record(Group group, Row row, Function<Row, String> identifiers) {
        @Nullable
        Object[] values = new Object[group.parts.size()];
        for (int i = 0; i < values.length; i++) {
            boolean optional = group.record.fields().get(i).optional();
            values[i] = switch (group.parts.get(i)) {
                case Id id -> identifiers.apply(row);
                case Value single -> {
                    if (!optional && row.get(single.column) == null) {
                        throw new Rejected(row.field(single.column.field), Rejected.UNREADABLE,
                                Reason.of("This record cannot be read, because " + row.table.pathOf(single.column)
                                        + " is empty in the database", "linkUnreadable"));
                    }
                    yield row.get(single.column);
                }
                case Children list ->
                        row.list(list.table).stream().map(each -> list.table.record(each, identifiers)).toList();
                case Group nested -> optional && isEmpty(nested, row) ? null : record(nested, row, identifiers);
            };
        }
        return group.record.create(values);
    }
}
