package dev.thalweg.web.module.internal.tree;

import dev.thalweg.dds.tree.FieldSchema;
import dev.thalweg.dds.tree.NodeSchema;
import dev.thalweg.dds.tree.TreeSchema;
import dev.thalweg.dds.tree.internal.UnnamedTypes;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The types through which a JavaScript program sees a tree.
 *
 * @param types   by name
 * @param stored  the form in which new documents have this schema
 * @param upgrade null unless the view upgrades an older schema when it writes
 * @param linked  whether it is the view of {@code thalweg-document}, whose link fills and checks all fields. It ignores
 *                unknown fields of the root and unknown optional ones, and accepts optional fields for its required ones
 */
record ViewSchema(TreeType.Field root, Map<String, TreeType> types, TreeSchema stored,
        @Nullable UpgradeOnWrite upgrade, boolean linked) {
    /** Collects the types that a root can contain. */
    static ViewSchema of(TreeType.Field root) {
        Map<String, TreeType> types = new LinkedHashMap<>();
        collect(root, types);
        Map<String, NodeSchema> nodes = new LinkedHashMap<>();
        types.forEach((name, type) -> nodes.put(name, type.stored()));
        return new ViewSchema(root, types, new TreeSchema(root.stored(), nodes), null, false);
    }

    /** Makes classes for the schema of a document. */
    static ViewSchema derive(TreeSchema stored) {
        Map<String, TreeType> types = TreeType.derive(stored);
        return new ViewSchema(TreeType.derive("", stored.root(), types), types, stored, null, false);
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

    /** Returns the type of a node in a place, or in none if it was removed. */
    TreeType type(String name, TreeType.@Nullable Field place) {
        TreeType similar = null;
        for (TreeType type : place == null ? types.values() : place.types()) {
            if (type.name.equals(name)) {
                return type;
            }
            similar = UnnamedTypes.similar(type.name, name) ? type : similar;
        }
        return similar != null ? similar : type(name);
    }

    /** Returns this schema as an upgrade would store it in a document. */
    TreeSchema storedIn(TreeSchema document) {
        return UnnamedTypes.rename(stored, document);
    }

    /** Returns why a document with a schema cannot be viewed, or null if it can. */
    @Nullable
    String difference(TreeSchema document) {
        TreeSchema tolerated = tolerated(document);
        String missing = tolerated.missingFrom(document);
        if (missing != null) {
            return "the document allows " + missing + ", and the view does not";
        }
        missing = upgrade != null ? null : document.missingFrom(tolerated);
        return missing == null ? null : "the view allows " + missing + ", and the document does not: upgradeSchema()";
    }

    /** Returns this schema with the types of a document, and with those of its optional fields that it may ignore. */
    TreeSchema tolerated(TreeSchema document) {
        TreeSchema own = storedIn(document);
        Map<String, NodeSchema> nodes = new LinkedHashMap<>(document.nodes());
        own.nodes().forEach((name, node) -> nodes.put(name,
                node instanceof NodeSchema.ObjectNode && (linked || type(name).allowsUnknownOptionalFields())
                        ? withFields(node, document.nodes().get(name), linked && own.root().types().contains(name))
                        : node));
        return new TreeSchema(own.root(), nodes);
    }

    /** Runs an edit of the tree. */
    void write(Runnable edit) {
        if (upgrade == null) {
            edit.run();
        } else {
            upgrade.before(this, edit);
        }
    }

    private NodeSchema withFields(NodeSchema node, @Nullable NodeSchema other, boolean includingRequired) {
        if (!(node instanceof NodeSchema.ObjectNode object && other instanceof NodeSchema.ObjectNode theirs)) {
            return node;
        }
        Map<String, FieldSchema> fields = new LinkedHashMap<>(object.fields());
        theirs.fields().forEach((key, field) -> {
            FieldSchema own = fields.get(key);
            boolean optional = field.kind() == FieldSchema.Kind.OPTIONAL;
            if (own == null) {
                if (optional || includingRequired) {
                    fields.put(key, field);
                }
            } else if (linked && (optional || own.kind() == FieldSchema.Kind.IDENTIFIER)) {
                fields.put(key, new FieldSchema(field.kind(), own.types()));
            }
        });
        return new NodeSchema.ObjectNode(fields);
    }
}
