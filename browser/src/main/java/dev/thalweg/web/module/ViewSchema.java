package dev.thalweg.web.module;

import dev.thalweg.dds.tree.FieldSchema;
import dev.thalweg.dds.tree.NodeSchema;
import dev.thalweg.dds.tree.TreeSchema;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The types through which a JavaScript program sees a tree.
 *
 * @param types  by name
 * @param stored the form in which documents have this schema
 */
record ViewSchema(TreeType.Field root, Map<String, TreeType> types, TreeSchema stored) {
    /** Collects the types that a root can contain. */
    static ViewSchema of(TreeType.Field root) {
        Map<String, TreeType> types = new LinkedHashMap<>();
        collect(root, types);
        Map<String, NodeSchema> nodes = new LinkedHashMap<>();
        types.forEach((name, type) -> nodes.put(name, type.stored()));
        return new ViewSchema(root, types, new TreeSchema(root.stored(), nodes));
    }

    /** Makes classes for the schema of a document. */
    static ViewSchema derive(TreeSchema stored) {
        Map<String, TreeType> types = TreeType.derive(stored);
        return new ViewSchema(TreeType.derive("", stored.root(), types), types, stored);
    }

    private static void collect(TreeType.Field field, Map<String, TreeType> types) {
        for (TreeType type : field.types()) {
            TreeType known = types.putIfAbsent(type.name, type);
            if (known == null) {
                type.fields().values().forEach(each -> collect(each, types));
            } else if (known != type) {
                throw new IllegalArgumentException("the schema has two classes for the type " + type.name);
            }
        }
    }

    TreeType type(String name) {
        TreeType type = types.get(name);
        if (type == null) {
            throw new IllegalStateException("the view's schema does not have the type " + name);
        }
        return type;
    }

    /** Returns why a document with a schema cannot be viewed, or null if it can. */
    @Nullable
    String difference(TreeSchema document) {
        Map<String, NodeSchema> nodes = new LinkedHashMap<>(document.nodes());
        stored.nodes().forEach((name, node) -> nodes.put(name, type(name).allowsUnknownOptionalFields()
                ? withOptionalFields(node, document.nodes().get(name)) : node));
        TreeSchema tolerated = new TreeSchema(stored.root(), nodes);
        String missing = tolerated.missingFrom(document);
        if (missing != null) {
            return "the document allows " + missing + ", and the view does not";
        }
        missing = document.missingFrom(tolerated);
        return missing == null ? null : "the view allows " + missing + ", and the document does not: upgradeSchema()";
    }

    private static NodeSchema withOptionalFields(NodeSchema node, @Nullable NodeSchema other) {
        if (!(node instanceof NodeSchema.ObjectNode object && other instanceof NodeSchema.ObjectNode theirs)) {
            return node;
        }
        Map<String, FieldSchema> fields = new LinkedHashMap<>(object.fields());
        theirs.fields().forEach((key, field) -> {
            if (field.kind() == FieldSchema.Kind.OPTIONAL) {
                fields.putIfAbsent(key, field);
            }
        });
        return new NodeSchema.ObjectNode(fields);
    }
}
