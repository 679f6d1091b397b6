package dev.thalweg.dds.tree.internal;

import dev.thalweg.dds.tree.FieldSchema;
import dev.thalweg.dds.tree.NodeSchema;
import dev.thalweg.dds.tree.TreeSchema;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Compares the schema of a linked record with the one that a document has stored. A conflict is a difference that no
 * upgrade removes, so that the tree needs a {@link TreeRebuild}. Optional fields, and fields of the root that the record
 * lacks, are no conflicts.
 */
public final class SchemaConflicts {
    private final TreeSchema own;
    private final TreeSchema stored;
    private final List<String> found = new ArrayList<>();

    private SchemaConflicts(TreeSchema own, TreeSchema stored) {
        this.own = own;
        this.stored = stored;
    }

    /**
     * Describes each conflict, such as {@code lines.weight has another type}.
     *
     * @param own must not be recursive
     */
    public static List<String> of(TreeSchema own, TreeSchema stored) {
        SchemaConflicts conflicts = new SchemaConflicts(own, stored);
        conflicts.place(own.root().types(), stored.root().types(), "");
        return conflicts.found.stream().distinct().toList();
    }

    /** Returns the upgrade of a stored schema that also allows the values of a record. There must be no conflicts. */
    public static TreeSchema upgrade(TreeSchema own, TreeSchema stored) {
        TreeSchema renamed = UnnamedTypes.rename(own, stored);
        Map<String, NodeSchema> nodes = new LinkedHashMap<>(stored.nodes());
        nodes.putAll(renamed.nodes());
        for (String root : renamed.root().types()) {
            // The programs that require these fields could not view the tree if they became optional.
            if (stored.nodes().get(root) instanceof NodeSchema.ObjectNode theirs
                    && nodes.get(root) instanceof NodeSchema.ObjectNode ours) {
                Map<String, FieldSchema> fields = new LinkedHashMap<>(theirs.fields());
                fields.putAll(ours.fields());
                nodes.put(root, new NodeSchema.ObjectNode(fields));
            }
        }
        return SchemaRules.union(stored, new TreeSchema(renamed.root(), nodes));
    }

    private void place(List<String> types, List<String> storedTypes, String path) {
        Map<String, String> storedNames = new LinkedHashMap<>();
        for (String type : types) {
            String name = UnnamedTypes.find(type, storedTypes);
            storedNames.put(type, name == null ? type : name);
        }
        if (storedTypes.containsAll(storedNames.values()) || storedNames.values().containsAll(storedTypes)) {
            storedNames.forEach((type, name) -> node(type, name, path));
        } else {
            add(path, "has another type");
        }
    }

    private void node(String type, String storedName, String path) {
        NodeSchema ours = own.nodes().get(type);
        // A new type can contain types that the document has.
        NodeSchema theirs = stored.nodes().getOrDefault(storedName, ours);
        if (ours instanceof NodeSchema.ObjectNode object && theirs instanceof NodeSchema.ObjectNode other) {
            fields(object.fields(), other.fields(), path);
        } else if (ours instanceof NodeSchema.ArrayNode array && theirs instanceof NodeSchema.ArrayNode other) {
            place(array.types(), other.types(), path);
        } else if (ours != null && !ours.equals(theirs)) {
            add(path, "has another type");
        }
    }

    private void fields(Map<String, FieldSchema> ours, Map<String, FieldSchema> theirs, String path) {
        String prefix = path.isEmpty() ? "" : path + ".";
        ours.forEach((key, field) -> {
            FieldSchema other = theirs.get(key);
            if (other == null && field.kind() != FieldSchema.Kind.OPTIONAL) {
                add(prefix + key, "is new and required");
            } else {
                place(field.types(), other == null ? List.of() : other.types(), prefix + key);
            }
        });
        theirs.forEach((key, field) -> {
            // The link could not add a node without it.
            if (!path.isEmpty() && !ours.containsKey(key) && field.kind() != FieldSchema.Kind.OPTIONAL) {
                add(prefix + key, "is removed");
            }
        });
    }

    private void add(String path, String change) {
        found.add((path.isEmpty() ? "the record" : path) + " " + change);
    }
}
