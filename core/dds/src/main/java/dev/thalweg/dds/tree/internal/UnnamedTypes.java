package dev.thalweg.dds.tree.internal;

import dev.thalweg.dds.tree.FieldSchema;
import dev.thalweg.dds.tree.NodeSchema;
import dev.thalweg.dds.tree.TreeSchema;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Relates the unnamed arrays and maps of a program to those of a document.
 *
 * <p>Their names list their contents, as in {@code board.Array<["board.Card"]>}, so a release that allows another type
 * in one has another name for it. But a node cannot change its type. The document therefore keeps its name, and the
 * program's type stands for the one that the document has in the same place.
 */
public final class UnnamedTypes {
    private final TreeSchema program;
    private final TreeSchema document;
    private final Map<String, NodeSchema> nodes = new LinkedHashMap<>();
    /* Pairs of a name in the program and one in the document. */
    private final Set<List<String>> visited = new HashSet<>();

    private UnnamedTypes(TreeSchema program, TreeSchema document) {
        this.program = program;
        this.document = document;
    }

    /** Returns whether a name is that of an unnamed array or map. */
    public static boolean isUnnamed(String name) {
        return prefix(name) != null;
    }

    /** Returns a name if some names include it, or else their only unnamed type of its kind and scope, or null. */
    public static @Nullable String find(String name, List<String> names) {
        if (names.contains(name)) {
            return name;
        }
        List<String> similar = similar(name, names);
        return similar.size() == 1 ? similar.get(0) : null;
    }

    /** Returns whether two names are those of unnamed types of the same kind and scope. */
    public static boolean similar(String one, String other) {
        String prefix = prefix(one);
        return prefix != null && prefix.equals(prefix(other));
    }

    /**
     * Returns the schema of a program with the names of a document. If several of its types stand for one of the
     * document, that allows the contents of them all. It also has the document's arrays that allow no elements, because
     * a rebuilt tree needs these for its removed nodes.
     */
    public static TreeSchema rename(TreeSchema program, TreeSchema document) {
        UnnamedTypes renaming = new UnnamedTypes(program, document);
        FieldSchema root = renaming.field(program.root(), document.root());
        document.nodes().forEach((name, node) -> {
            if (node instanceof NodeSchema.ArrayNode array && array.types().isEmpty()) {
                renaming.nodes.putIfAbsent(name, node);
            }
        });
        return new TreeSchema(root, renaming.nodes);
    }

    private FieldSchema field(FieldSchema field, @Nullable FieldSchema stored) {
        return new FieldSchema(field.kind(), place(field.types(), stored == null ? List.of() : stored.types()));
    }

    private List<String> place(List<String> types, List<String> stored) {
        List<String> renamed = new ArrayList<>();
        for (String type : types) {
            String found = similar(type, types).size() == 1 ? find(type, stored) : null;
            String name = found == null ? type : found;
            renamed.add(name);
            if (visited.add(List.of(type, name))) {
                define(Objects.requireNonNull(program.nodes().get(type)), name);
            }
        }
        return renamed;
    }

    private void define(NodeSchema node, String name) {
        NodeSchema stored = document.nodes().get(name);
        if (node instanceof NodeSchema.ObjectNode object) {
            Map<String, FieldSchema> fields = new LinkedHashMap<>();
            object.fields().forEach((key, field) -> fields.put(key,
                    field(field, stored instanceof NodeSchema.ObjectNode theirs ? theirs.fields().get(key) : null)));
            nodes.put(name, new NodeSchema.ObjectNode(fields));
        } else if (!(node instanceof NodeSchema.LeafNode)) {
            List<String> types = place(contents(node), contents(stored));
            types.addAll(contents(nodes.get(name)));
            nodes.put(name,
                    node instanceof NodeSchema.MapNode ? new NodeSchema.MapNode(types)
                            : new NodeSchema.ArrayNode(types));
        }
    }

    private static List<String> contents(@Nullable NodeSchema node) {
        return node instanceof NodeSchema.ArrayNode array ? array.types()
                : node instanceof NodeSchema.MapNode map ? map.types() : List.of();
    }

    private static List<String> similar(String name, List<String> names) {
        List<String> similar = new ArrayList<>(names);
        similar.removeIf(other -> !similar(name, other));
        return similar;
    }

    /* Returns the scope and the kind, or null if the type has a name of its own. */
    private static @Nullable String prefix(String name) {
        int end = name.endsWith("]>") ? name.indexOf("<[") : -1;
        String kind = end < 0 ? "" : name.substring(name.lastIndexOf('.', end) + 1, end);
        return kind.equals("Array") || kind.equals("Map") ? name.substring(0, end) : null;
    }
}
