package dev.thalweg.dds.tree.internal;

import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.tree.FieldSchema;
import dev.thalweg.dds.tree.NodeSchema;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.dds.tree.TreeSchema;
import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Gives the tree of a linked row the schema of another record. A node stays if its type, its field and its identifiers
 * do, so that pending edits of its other fields can be repeated.
 */
public final class TreeRebuild {
    private final TreeSchema schema;
    /* The wanted objects in arrays, by their types and identifiers. */
    private final Map<List<Object>, TreeContent.Fields> rows = new HashMap<>();

    private TreeRebuild(TreeSchema schema) {
        this.schema = schema;
    }

    /**
     * Makes three commits, which belong into one batch: one widens the schema, one edits the content, and one narrows the
     * schema. Afterwards all nodes have the wanted values, but arrays can lack elements and have another order. An ordinary
     * update does the rest.
     *
     * @param root has objects and arrays instead of JSON for them
     * @throws IllegalArgumentException if a name stands for an array in one schema, and for an object in the other
     */
    public static void apply(SharedTree tree, TreeSchema schema, TreeContent root) {
        tree.upgradeSchema(SchemaRules.union(tree.schema(), schema));
        TreeRebuild rebuild = new TreeRebuild(schema);
        rebuild.collectRows(root);
        tree.transaction(() -> {
            if (!rebuild.adapt(tree.root(), root)) {
                tree.setRoot(root);
            }
        });
        Map<String, NodeSchema> nodes = new LinkedHashMap<>(schema.nodes());
        // Summaries and operations can have removed nodes, and only the schema tells that such a node is an array.
        tree.schema().nodes().forEach((name, node) -> {
            if (node instanceof NodeSchema.ArrayNode) {
                nodes.putIfAbsent(name, new NodeSchema.ArrayNode(List.of()));
            }
        });
        TreeKernel kernel = (TreeKernel) Objects.requireNonNull(ChannelDriver.undoKernel(tree));
        var _ = kernel.edit(editor -> editor.replaceSchema(new TreeSchema(schema.root(), nodes)));
    }

    private void collectRows(TreeContent content) {
        switch (content) {
            case TreeContent.Json leaf -> {}
            case TreeContent.Fields object -> object.fields().values().forEach(this::collectRows);
            case TreeContent.Elements array -> {
                for (TreeContent element : array.elements()) {
                    if (element instanceof TreeContent.Fields row) {
                        rows.put(identity(row), row);
                        collectRows(row);
                    }
                }
            }
        }
    }

    /* Returns false, without edits, if the node must be replaced. */
    private boolean adapt(@Nullable TreeNode node, TreeContent wanted) {
        if (node == null) {
            return false;
        }
        return switch (wanted) {
            case TreeContent.Json leaf -> leaf.value().equals(valueOf(node));
            case TreeContent.Fields object -> adaptFields(node, object);
            case TreeContent.Elements array -> adaptElements(node, array);
        };
    }

    private boolean adaptFields(TreeNode node, TreeContent.Fields wanted) {
        if (!identity(node).equals(identity(wanted))) {
            return false;
        }
        node.keys().stream().filter(key -> !wanted.fields().containsKey(key)).forEach(node::remove);
        wanted.fields().forEach((key, child) -> {
            if (!adapt(node.get(key), child)) {
                // Its rows may still exist below another parent.
                node.set(key, child instanceof TreeContent.Elements array
                        ? new TreeContent.Elements(array.type(), List.of()) : child);
            }
        });
        return true;
    }

    private boolean adaptElements(TreeNode node, TreeContent.Elements wanted) {
        if (!node.type().equals(wanted.type())) {
            return false;
        }
        for (int i = node.size() - 1; i >= 0; i--) {
            TreeNode element = node.get(i);
            TreeContent.Fields row = rows.remove(identity(element));
            boolean stays = row != null ? adaptFields(element, row)
                    : element.kind() == TreeNode.Kind.LEAF && wanted.elements().contains(element.toContent());
            if (!stays) {
                node.remove(i, i + 1);
            }
        }
        return true;
    }

    private List<Object> identity(TreeNode node) {
        return identity(node.type(), key -> valueOf(node.get(key)));
    }

    private List<Object> identity(TreeContent.Fields object) {
        return identity(object.type(),
                key -> object.fields().get(key) instanceof TreeContent.Json leaf ? leaf.value() : null);
    }

    private List<Object> identity(String type, Function<String, @Nullable JsonValue> values) {
        List<Object> identity = new ArrayList<>(List.of(type));
        if (schema.nodes().get(type) instanceof NodeSchema.ObjectNode object) {
            object.fields().forEach((key, field) -> {
                if (field.kind() == FieldSchema.Kind.IDENTIFIER) {
                    identity.add(Objects.requireNonNullElse(values.apply(key), ""));
                }
            });
        }
        return identity;
    }

    private static @Nullable JsonValue valueOf(@Nullable TreeNode node) {
        return node != null && node.kind() == TreeNode.Kind.LEAF ? node.value() : null;
    }
}
