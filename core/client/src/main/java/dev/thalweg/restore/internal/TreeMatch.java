package dev.thalweg.restore.internal;

import dev.thalweg.dds.tree.FieldSchema;
import dev.thalweg.dds.tree.NodeSchema;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.dds.tree.TreeSchema;
import dev.thalweg.json.JsonBoolean;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.schema.internal.Matching;
import dev.thalweg.schema.internal.ValuePart;
import dev.thalweg.schema.internal.ValuePart.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Chooses for the nodes of an earlier tree the present nodes that can be kept. */
final class TreeMatch {
    private final TreeSchema schema;
    private final Map<TreeNode, JsonValue> leaves = new HashMap<>();
    private final Map<TreeNode, TreeNode> present = new HashMap<>();
    private final Set<TreeNode> taken = new HashSet<>();
    private final Set<TreeNode> withMatches = new HashSet<>();

    /**
     * @param known  the present nodes by the earlier ones according to the log, or null without one
     * @param values returns the value that an earlier leaf is to get
     */
    TreeMatch(TreeNode earlierRoot, SharedTree tree, @Nullable Map<TreeNode, TreeNode> known,
            Function<TreeNode, JsonValue> values) {
        schema = tree.schema();
        ValuePart<TreeNode> earlier = describe(earlierRoot, values);
        TreeNode root = tree.root();
        if (root == null) {
            return;
        }
        if (known != null) {
            known.forEach(this::keep);
        }
        // The log does not know a node that was copied, for example by an earlier restore.
        Matching.link(holder(describe(root, TreeNode::value)), holder(earlier));
        keepSimilar(earlier, known == null);
    }

    /** Returns the present node for an earlier one, or null. It has the same type and identifiers, or value. */
    @Nullable
    TreeNode present(TreeNode earlier) {
        return present.get(earlier);
    }

    /** Returns whether a descendant of an earlier node has a present one. */
    boolean hasMatchInside(TreeNode earlier) {
        return withMatches.contains(earlier);
    }

    /** Returns the value of an earlier leaf, with a handle that is valid now. */
    JsonValue value(TreeNode leaf) {
        return Objects.requireNonNull(leaves.get(leaf));
    }

    private static ValuePart<TreeNode> holder(ValuePart<TreeNode> root) {
        ValuePart<TreeNode> holder = new ValuePart<>(Kind.MAP, "", new Object(), root.stored);
        holder.members.put("", root);
        return holder;
    }

    private ValuePart<TreeNode> describe(TreeNode node, Function<TreeNode, JsonValue> values) {
        if (node.kind() == TreeNode.Kind.LEAF) {
            JsonValue value = values.apply(node);
            leaves.put(node, value);
            return new ValuePart<>(Kind.LEAF, node.type(), switch (value) {
                case JsonString text -> text.value();
                case JsonBoolean flag -> flag.value();
                default -> value;
            }, node);
        }
        if (node.kind() == TreeNode.Kind.ARRAY) {
            List<@Nullable Object> content = new ArrayList<>();
            ValuePart<TreeNode> list = new ValuePart<>(Kind.LIST, node.type(), content, node);
            node.children().forEach(child -> list.elements.add(describe(child, values)));
            list.elements.forEach(element -> content.add(element.value));
            return list;
        }
        Map<String, @Nullable Object> content = new HashMap<>();
        ValuePart<TreeNode> record = new ValuePart<>(Kind.RECORD, node.type(), content, node);
        node.children().forEach(child -> record.members.put(String.valueOf(child.key()), describe(child, values)));
        record.members.forEach((key, member) -> content.put(key, member.value));
        List<String> identifiers = identifiers(node);
        record.identifier = identifiers.isEmpty() ? null : identifiers.get(0);
        return record;
    }

    private List<String> identifiers(TreeNode node) {
        List<String> keys = new ArrayList<>(0);
        if (schema.nodes().get(node.type()) instanceof NodeSchema.ObjectNode object) {
            object.fields().forEach((key, field) -> {
                if (field.kind() == FieldSchema.Kind.IDENTIFIER) {
                    keys.add(key);
                }
            });
        }
        return keys;
    }

    /* With a log, an element that merely looks like an earlier one is known to be another. */
    private void keepSimilar(ValuePart<TreeNode> earlier, boolean guess) {
        ValuePart<TreeNode> found = earlier.counterpart;
        if (found != null && earlier.unchanged) {
            Lineage.pair(earlier.stored, found.stored, this::keep);
            return;
        }
        if (found != null && (guess || earlier.identifier != null || earlier.stored.index() < 0)) {
            keep(earlier.stored, found.stored);
        }
        earlier.children().forEach(child -> keepSimilar(child, guess));
    }

    private void keep(TreeNode earlier, TreeNode node) {
        if (!present.containsKey(earlier) && !taken.contains(node) && canBecome(node, earlier)) {
            present.put(earlier, node);
            taken.add(node);
            TreeNode above = earlier.parent();
            while (above != null && withMatches.add(above)) {
                above = above.parent();
            }
        }
    }

    /** Returns whether edits can give a node the content of an earlier one. */
    boolean canBecome(TreeNode node, TreeNode earlier) {
        if (earlier.kind() == TreeNode.Kind.LEAF) {
            return node.kind() == TreeNode.Kind.LEAF && node.value().equals(value(earlier));
        }
        return node.type().equals(earlier.type()) && node.kind() == earlier.kind()
                && identifiers(node).stream().allMatch(key -> Objects.equals(node.value(key), earlier.value(key)));
    }
}
