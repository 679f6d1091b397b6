package dev.thalweg.restore.internal;

import dev.thalweg.dds.tree.FieldSchema;
import dev.thalweg.dds.tree.NodeSchema;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.json.JsonValue;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a {@link Selection} stands for in a tree. */
sealed interface SelectedNode {
    /** A field of an earlier object or map, in which it may be empty. */
    record Field(TreeNode owner, String key) implements SelectedNode {}

    /** An element with an identifier, or an array whose elements have none. At most one of the states lacks it. */
    record Node(@Nullable TreeNode earlier, @Nullable TreeNode present) implements SelectedNode {}

    /** Returns the earlier node that is restored with its descendants, or null if there is none. */
    default @Nullable TreeNode content() {
        return switch (this) {
            case Field field -> field.owner.get(field.key);
            case Node node -> node.earlier;
        };
    }

    /** Returns null if the earlier tree has no such place, and the present one no such element. */
    static @Nullable SelectedNode of(Selection only, TreeNode earlierRoot, TreeNode presentRoot) {
        List<String> path = only.path();
        for (int i = only.identifiers().size() - 1; i >= 0; i--) {
            JsonValue identifier = JsonValue.of(only.identifiers().get(i));
            TreeNode earlier = find(earlierRoot, identifier);
            TreeNode present = find(presentRoot, identifier);
            TreeNode found = earlier != null ? earlier : present;
            if (found == null) {
                return null;
            } else if (found.index() >= 0) {
                int depth = depth(found);
                if (depth >= path.size()) {
                    return new Node(earlier, present);
                }
                return earlier == null ? null : below(earlier, path.subList(depth, path.size()));
            }
        }
        return below(earlierRoot, path);
    }

    /* An index at the end does not tell whether the element was inserted or removed, so the path ends at its array. */
    private static @Nullable SelectedNode below(TreeNode node, List<String> path) {
        if (path.isEmpty() || node.kind() == TreeNode.Kind.LEAF) {
            return new Node(node, null);
        }
        String key = path.get(0);
        List<String> rest = path.subList(1, path.size());
        if (node.kind() == TreeNode.Kind.ARRAY) {
            for (TreeNode element : node.children()) {
                if (!rest.isEmpty() && key.equals(Integer.toString(element.index()))) {
                    return below(element, rest);
                }
            }
            return rest.isEmpty() ? new Node(node, null) : null;
        }
        TreeNode child = node.get(key);
        boolean ends = child == null || child.kind() == TreeNode.Kind.LEAF
                || rest.size() <= (child.kind() == TreeNode.Kind.ARRAY ? 1 : 0);
        return child == null || ends ? new Field(node, key) : below(child, rest);
    }

    private static int depth(TreeNode node) {
        int depth = 0;
        for (TreeNode above = node.parent(); above != null; above = above.parent()) {
            depth++;
        }
        return depth;
    }

    private static @Nullable TreeNode find(TreeNode node, JsonValue identifier) {
        if (node.kind() == TreeNode.Kind.LEAF) {
            TreeNode parent = node.parent();
            return parent != null && node.value().equals(identifier) && isIdentifier(parent, node) ? parent : null;
        }
        for (TreeNode child : node.children()) {
            TreeNode found = find(child, identifier);
            if (found != null) {
                return found;
            }
        }
        return null;
    }

    private static boolean isIdentifier(TreeNode parent, TreeNode leaf) {
        FieldSchema field = parent.tree().schema().nodes().get(parent.type()) instanceof NodeSchema.ObjectNode object
                ? object.fields().get(String.valueOf(leaf.key())) : null;
        return field != null && field.kind() == FieldSchema.Kind.IDENTIFIER;
    }
}
