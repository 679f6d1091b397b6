package dev.thalweg.spring.internal.rows;

import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.tree.FieldSchema;
import dev.thalweg.dds.tree.NodeSchema;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeSchema;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.restore.internal.LinkedParts;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.internal.Declarations;
import dev.thalweg.spring.internal.rows.model.Table;
import dev.thalweg.spring.internal.rows.text.HtmlText;
import dev.thalweg.spring.internal.rows.text.TextFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The part in which refreshes record which texts are linked, and which fields are not. So each version of a document tells
 * which of its values were those of the table.
 */
public final class LinkMarks {
    public static final String PART = LinkedParts.MARKS;
    public static final String HTML = "html";

    private static final String UNLINKED = "unlinked";
    private static final String PLAIN = "text";
    /* Stands for HTML in a column that has markup which its text lacks. */
    private static final String WITH_MARKUP = "html with markup";

    private final String tree;
    private final Table table;
    private final List<String> declared;

    /** @param tree the name of the part with the record */
    LinkMarks(String tree, Table table, List<Declarations.Part> parts) {
        this.tree = tree;
        this.table = table;
        declared = parts.stream().map(Declarations.Part::key).toList();
    }

    /** Returns the schema of a link's type with this part. */
    static ContainerSchema schemaOf(DocumentType<?> type) {
        ContainerSchema.Builder schema = ContainerSchema.builder();
        Objects.requireNonNull(Declarations.get().parts(type)).forEach(part -> schema.object(part.key(), part.type()));
        return schema.object(PART, SharedMap.TYPE).build().release(type.schema().release());
    }

    /** Returns whether a state has marks. Those of earlier releases have none. */
    public static boolean exist(Container state) {
        return state.initialObjects().get(PART) instanceof SharedMap;
    }

    /** Returns whether a refresh has marked a text as linked, and no release has used it as an ordinary one since. */
    public static boolean wasLinked(Container state, String text) {
        return read(state).containsKey(text);
    }

    /** Returns the {@linkplain #nameOf name of the format} in which a text is linked in a state, or null if it is not. */
    public static @Nullable String format(Container state, String text) {
        String mark = read(state).get(text);
        return UNLINKED.equals(mark) ? null : mark;
    }

    public static boolean isPlainText(Container state, String text) {
        return PLAIN.equals(format(state, text));
    }

    /** Returns whether the latest refresh before a state has found markup in a column that its text lacks. */
    public static boolean hadHiddenMarkup(Container state, String text) {
        return WITH_MARKUP.equals(stored(state).get(text));
    }

    public static String nameOf(TextFormat format) {
        return format instanceof HtmlText ? HTML : PLAIN;
    }

    /** Returns the paths of the fields that a state has only kept for another release, without the indexes of rows. */
    public static List<String> unlinkedFields(Container state) {
        return read(state).keySet().stream().filter(LinkMarks::isField).map(key -> key.substring(1)).toList();
    }

    private static boolean isField(String key) {
        return key.startsWith("/");
    }

    /* Hidden markup is no reason for a refresh. */
    private static Map<String, String> read(Container state) {
        Map<String, String> marks = stored(state);
        marks.replaceAll((key, mark) -> mark.equals(WITH_MARKUP) ? HTML : mark);
        return marks;
    }

    private static Map<String, String> stored(Container state) {
        Map<String, String> marks = new TreeMap<>();
        if (state.initialObjects().get(PART) instanceof SharedMap map) {
            map.forEach((key, value) -> marks.put(key, value instanceof JsonString mark ? mark.value() : UNLINKED));
        }
        return marks;
    }

    /** Returns the texts that another release has linked, and that this one only declares. A refresh can end that. */
    public List<String> onlyDeclared(Container container) {
        return declared.stream()
                .filter(part -> table.texts.keySet().stream().noneMatch(text -> text.name().equals(part))
                        && container.initialObjects().get(part) instanceof SharedString && wasLinked(container, part))
                .toList();
    }

    /** Returns whether a document needs no {@link #update}. One without texts needs the part only for unlinked fields. */
    public boolean isCurrent(Container container, boolean alone) {
        return read(container).equals(wanted(container, alone)) && (exist(container)
                || container.initialObjects().values().stream().noneMatch(SharedString.class::isInstance));
    }

    /**
     * Marks what this release links. Call it at the end of a refresh.
     *
     * @param alone      whether no other release runs
     * @param withMarkup the texts whose columns have hidden markup
     */
    public void update(Container container, boolean alone, Set<String> withMarkup) {
        if (!container.canEdit(PART)) {
            // The service has not let the refresh add the part, as when the quota is used up.
            return;
        }
        SharedMap map = container.object(PART, SharedMap.TYPE);
        Map<String, String> marks = stored(container);
        Map<String, String> wanted = wanted(container, alone);
        withMarkup.forEach(text -> wanted.replace(text, HTML, WITH_MARKUP));
        marks.keySet().stream().filter(key -> !wanted.containsKey(key)).forEach(map::delete);
        wanted.forEach((key, mark) -> {
            if (!mark.equals(marks.get(key))) {
                map.set(key, JsonValue.of(mark));
            }
        });
    }

    /* What one release lacks stays unlinked while several run. Its values can be outdated, and the marks would alternate. */
    private Map<String, String> wanted(Container container, boolean alone) {
        Map<String, String> wanted = new TreeMap<>();
        table.texts.keySet().forEach(text -> wanted.put(text.name(), nameOf(text.format())));
        read(container).forEach((key, mark) -> {
            boolean isDropped = !isField(key) && !wanted.containsKey(key);
            if (alone ? isDropped && !declared.contains(key) : isDropped || mark.equals(UNLINKED)) {
                wanted.put(key, UNLINKED);
            }
        });
        if (container.initialObjects().get(tree) instanceof SharedTree form) {
            new Fields(form.schema(), table, "", path -> wanted.put("/" + path, UNLINKED))
                    .visit(form.schema().root().types(), "");
        }
        return wanted;
    }

    /**
     * Finds the fields of a stored schema for which the rows of a table have no component.
     *
     * @param list the path of these rows
     */
    private record Fields(TreeSchema schema, Table table, String list, Consumer<String> unlinked) {
        void visit(List<String> types, String outer) {
            for (String type : types) {
                if (schema.nodes().get(type) instanceof NodeSchema.ObjectNode object) {
                    object.fields().forEach((key, field) -> visit(field, Table.join(outer, key)));
                } else if (schema.nodes().get(type) instanceof NodeSchema.ArrayNode array && outer.isEmpty()) {
                    visit(array.types(), outer);
                }
            }
        }

        private void visit(FieldSchema field, String path) {
            Table child = table.children.stream().filter(each -> each.field.equals(path)).findFirst().orElse(null);
            List<String> columns = table.columns.stream().filter(column -> column.component != null)
                    .map(column -> column.field).filter(column -> Table.isWithin(column, path)).toList();
            if (child != null) {
                new Fields(schema, child, Table.join(list, path), unlinked).visit(field.types(), "");
            } else if (columns.isEmpty() && field.kind() != FieldSchema.Kind.IDENTIFIER) {
                unlinked.accept(Table.join(list, path));
            } else if (!columns.contains(path)) {
                visit(field.types(), path);
            }
        }
    }
}
