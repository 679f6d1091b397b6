package dev.thalweg.jvm.comments;

import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.tree.FieldSchema;
import dev.thalweg.dds.tree.NodeSchema;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.json.JsonString;
import dev.thalweg.schema.DocumentObjects;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** Finds the nodes of targets. It searches a tree only for a node that is new or gone since the last search. */
final class Rows {
    private final DocumentObjects objects;
    /* By part and identifier. */
    private final Map<String, Map<String, TreeNode>> found = new HashMap<>();

    Rows(DocumentObjects objects) {
        this.objects = objects;
    }

    /**
     * Returns whether the document has the part and the node of a target.
     *
     * @param searched the parts that have been searched since the last edit. This adds to it
     */
    boolean has(Target target, Set<String> searched) {
        SharedObject<?, ?> part = objects.findPart(target.part()).orElse(null);
        if (target.node().isEmpty()) {
            return part != null || target.part().isEmpty();
        }
        if (!isFound(target) && part instanceof SharedTree tree && searched.add(target.part())) {
            found.put(target.part(), search(tree));
        }
        return isFound(target);
    }

    private boolean isFound(Target target) {
        TreeNode node = found.getOrDefault(target.part(), Map.of()).get(target.node());
        return node != null && node.status() == TreeNode.Status.IN_DOCUMENT;
    }

    private static Map<String, TreeNode> search(SharedTree tree) {
        Map<String, TreeNode> nodes = new HashMap<>();
        Map<String, NodeSchema> types = tree.schema().nodes();
        Deque<TreeNode> open = new ArrayDeque<>();
        for (TreeNode next = tree.root(); next != null; next = open.poll()) {
            if (types.get(next.type()) instanceof NodeSchema.ObjectNode object) {
                for (Map.Entry<String, FieldSchema> field : object.fields().entrySet()) {
                    if (field.getValue().kind() == FieldSchema.Kind.IDENTIFIER
                            && next.value(field.getKey()) instanceof JsonString id) {
                        nodes.put(id.value(), next);
                    }
                }
            }
            next.children().stream().filter(child -> child.kind() != TreeNode.Kind.LEAF).forEach(open::add);
        }
        return nodes;
    }
}
