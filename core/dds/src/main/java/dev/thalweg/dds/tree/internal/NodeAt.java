package dev.thalweg.dds.tree.internal;

import dev.thalweg.dds.tree.FieldSchema;
import dev.thalweg.dds.tree.NodeSchema;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.json.JsonString;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A node of the document as it was before a batch, or as it is now. It is valid until the next batch is applied. */
public final class NodeAt {
    final Node node;
    private final EditedTree tree;
    private final boolean earlier;

    NodeAt(EditedTree tree, Node node, boolean earlier) {
        this.tree = tree;
        this.node = node;
        this.earlier = earlier;
    }

    /** Returns the node in its current state, whose type is the same in all states. */
    public TreeNode current() {
        return tree.wrap.apply(node);
    }

    /** Returns a node with the content of this state. For an earlier state, that is a copy of the whole subtree. */
    public TreeNode content() {
        return tree.wrap.apply(earlier ? tree.earlier.copy(node) : node);
    }

    /** Returns the parent, or null for the root. */
    public @Nullable NodeAt parent() {
        Place place = place();
        return place == null || place.owner == tree.forest.top ? null : new NodeAt(tree, place.owner, earlier);
    }

    /** Returns the key in the parent, or null for an element. */
    public @Nullable String key() {
        return place() instanceof Slot slot ? slot.key : null;
    }

    /** Returns the keys and indexes that lead to the node. */
    public List<String> path() {
        return earlier ? tree.earlier.path(node) : tree.forest.path(node.place);
    }

    /** Returns the child under a key, or null if there is none or this is no object or map. */
    public @Nullable NodeAt child(String key) {
        Slot slot = node.find(key);
        Node child = slot == null ? null : earlier ? tree.earlier.nodeIn(slot) : slot.node;
        return child == null ? null : new NodeAt(tree, child, earlier);
    }

    /** Returns the elements, or else the children in the order of their keys. */
    public List<NodeAt> children() {
        List<NodeAt> children = new ArrayList<>(0);
        if (node.value() == null) {
            for (Node child : earlier ? tree.earlier.children(node).values() : node.children()) {
                children.add(new NodeAt(tree, child, earlier));
            }
        }
        return children;
    }

    /** Returns the number of children. */
    public int size() {
        return earlier ? tree.earlier.size(node) : node.size();
    }

    /** Returns the value of the first identifier field in the stored schema, or null if there is none. */
    public @Nullable String identifier() {
        if (tree.forest.schemaOf(node.type()) instanceof NodeSchema.ObjectNode object) {
            for (Map.Entry<String, FieldSchema> field : object.fields().entrySet()) {
                NodeAt child = field.getValue().kind() == FieldSchema.Kind.IDENTIFIER ? child(field.getKey()) : null;
                if (child != null && child.node.value() instanceof JsonString id) {
                    return id.value();
                }
            }
        }
        return null;
    }

    /** Returns the identifiers of the node and of its ancestors, the outermost first. */
    List<String> identifiers() {
        List<String> all = new ArrayList<>(0);
        for (NodeAt at = this; at != null; at = at.parent()) {
            String id = at.identifier();
            if (id != null) {
                all.add(id);
            }
        }
        Collections.reverse(all);
        return all;
    }

    @Nullable
    Place place() {
        return earlier ? tree.earlier.placeOf(node) : node.place;
    }
}
