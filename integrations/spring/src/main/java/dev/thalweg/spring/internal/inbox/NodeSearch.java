package dev.thalweg.spring.internal.inbox;

import dev.thalweg.container.Container;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.tree.FieldSchema;
import dev.thalweg.dds.tree.NodeSchema;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.spring.Inbox;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds the nodes around some {@linkplain Places places} of a document, with at most one pass over its trees. */
final class NodeSearch {
    private final Set<String> missing;
    private final Map<String, List<Inbox.Node>> found = new HashMap<>();

    private NodeSearch(Collection<String> places) {
        missing = new HashSet<>(places);
    }

    /** Returns for each place that a tree has the nodes with an identifier around it, the innermost first. */
    static Map<String, List<Inbox.Node>> find(Container document, Collection<String> places) {
        NodeSearch search = new NodeSearch(places);
        Collection<SharedObject<?, ?>> parts = document.initialObjects().values();
        search.missing.remove("");
        parts.forEach(part -> search.missing.remove(document.handle(part).path()));
        for (SharedObject<?, ?> part : parts) {
            if (!search.missing.isEmpty() && part instanceof SharedTree tree) {
                search.visit(tree);
            }
        }
        return search.found;
    }

    private void visit(SharedTree tree) {
        Map<String, NodeSchema> types = tree.schema().nodes();
        Deque<TreeNode> open = new ArrayDeque<>();
        for (TreeNode next = tree.root(); next != null && !missing.isEmpty(); next = open.poll()) {
            String place = place(next, types);
            if (missing.remove(place)) {
                found.put(place, around(next, types));
            }
            if (next.kind() != TreeNode.Kind.LEAF) {
                open.addAll(next.children());
            }
        }
    }

    private static String place(TreeNode node, Map<String, NodeSchema> types) {
        if (node.kind() == TreeNode.Kind.LEAF) {
            Handle handle = Handle.read(node.value());
            return handle == null ? "" : handle.path();
        }
        String id = identifier(node, types);
        return id == null ? "" : Places.ofNode(id);
    }

    private static @Nullable String identifier(TreeNode node, Map<String, NodeSchema> types) {
        if (types.get(node.type()) instanceof NodeSchema.ObjectNode object) {
            for (Map.Entry<String, FieldSchema> field : object.fields().entrySet()) {
                if (field.getValue().kind() == FieldSchema.Kind.IDENTIFIER
                        && node.value(field.getKey()) instanceof JsonString id) {
                    return id.value();
                }
            }
        }
        return null;
    }

    private static List<Inbox.Node> around(TreeNode start, Map<String, NodeSchema> types) {
        List<Inbox.Node> nodes = new ArrayList<>();
        for (TreeNode node = start; node != null; node = node.parent()) {
            String id = identifier(node, types);
            if (id != null) {
                nodes.add(new Inbox.Node(id, node.type(), leaves(node)));
            }
        }
        return nodes;
    }

    /* The other fields of a column have all its cards. */
    private static JsonObject leaves(TreeNode node) {
        JsonObject.Builder fields = JsonObject.builder();
        for (String key : node.keys()) {
            TreeNode child = node.get(key);
            if (child != null && child.kind() == TreeNode.Kind.LEAF) {
                fields.put(key, child.value());
            }
        }
        return fields.build();
    }
}
