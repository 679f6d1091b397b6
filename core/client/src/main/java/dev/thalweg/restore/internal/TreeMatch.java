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
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Chooses for the nodes of an earlier tree the present nodes that can be kept. */
final class TreeMatch {
    /* The estimated bytes for the description of a node, or for its edit. */
    private static final int PER_DESCRIBED_NODE = 400;

    private final TreeSchema schema;
    private final Map<String, List<String>> identifiersByType = new HashMap<>();
    /* The earlier leaves that get another value, because the target of their handle has been removed. */
    private final IdentityHashMap<TreeNode, JsonValue> replaced = new IdentityHashMap<>();
    private final IdentityHashMap<TreeNode, TreeNode> present = new IdentityHashMap<>();
    private final IdentityHashMap<TreeNode, Boolean> taken = new IdentityHashMap<>();
    private final IdentityHashMap<TreeNode, Boolean> withMatches = new IdentityHashMap<>();

    /**
     * @param known  the present nodes by the earlier ones according to the log, or null without one
     * @param values returns the value that an earlier leaf is to get. It is called for each, also in subtrees that are
     *               equal, because what a handle refers to may have changed
     */
    TreeMatch(TreeNode earlierRoot, SharedTree tree, @Nullable Map<TreeNode, TreeNode> known,
            Function<TreeNode, JsonValue> values, RestoreMemory memory) {
        schema = tree.schema();
        readLeaves(earlierRoot, values);
        TreeNode root = tree.root();
        if (root == null) {
            return;
        }
        if (known != null) {
            known.forEach(this::keep);
        }
        EqualSubtrees equal = new EqualSubtrees(this, earlierRoot, root);
        try (RestoreMemory.Item descriptions = memory.item()) {
            ValuePart<TreeNode> earlier = describe(earlierRoot, equal, descriptions);
            // The log does not know a node that was copied, for example by an earlier restore.
            Matching.link(holder(describe(root, equal, descriptions)), holder(earlier));
            keepSimilar(earlier, known == null);
        }
    }

    /**
     * Returns the present node for an earlier one, or null. It has the same type and identifiers, or value. A leaf in a
     * field has none, because it cannot move.
     */
    @Nullable
    TreeNode present(TreeNode earlier) {
        return present.get(earlier);
    }

    /** Returns whether a descendant of an earlier node has a present one. */
    boolean hasMatchInside(TreeNode earlier) {
        return withMatches.containsKey(earlier);
    }

    /** Returns the value of an earlier leaf, with a handle that is valid now. */
    JsonValue value(TreeNode leaf) {
        return replaced.getOrDefault(leaf, leaf.value());
    }

    private void readLeaves(TreeNode node, Function<TreeNode, JsonValue> values) {
        if (node.kind() != TreeNode.Kind.LEAF) {
            node.children().forEach(child -> readLeaves(child, values));
            return;
        }
        JsonValue value = values.apply(node);
        if (!value.equals(node.value())) {
            replaced.put(node, value);
        }
    }

    private static ValuePart<TreeNode> holder(ValuePart<TreeNode> root) {
        ValuePart<TreeNode> holder = new ValuePart<>(Kind.MAP, "", new Object(), root.stored);
        holder.members.put("", root);
        return holder;
    }

    /* An equal subtree, or a run of them in an array, is one leaf that equals only its counterpart. */
    private ValuePart<TreeNode> describe(TreeNode node, EqualSubtrees equal, RestoreMemory.Item memory) {
        memory.add(PER_DESCRIBED_NODE);
        TreeNode counterpart = equal.counterpart(node);
        if (counterpart != null) {
            return new ValuePart<>(Kind.LEAF, node.type(), isTaken(node) ? node : counterpart, node);
        }
        if (node.kind() == TreeNode.Kind.LEAF) {
            JsonValue value = value(node);
            return new ValuePart<>(Kind.LEAF, node.type(), switch (value) {
                case JsonString text -> text.value();
                case JsonBoolean flag -> flag.value();
                default -> value;
            }, node);
        }
        if (node.kind() == TreeNode.Kind.ARRAY) {
            List<@Nullable Object> content = new ArrayList<>();
            ValuePart<TreeNode> list = new ValuePart<>(Kind.LIST, node.type(), content, node);
            TreeNode previous = null;
            for (TreeNode child : node.children()) {
                if (previous == null || !equal.areRun(previous, child)) {
                    list.elements.add(describe(child, equal, memory));
                }
                previous = child;
            }
            list.elements.forEach(element -> content.add(element.value));
            return list;
        }
        Map<String, @Nullable Object> content = new HashMap<>();
        ValuePart<TreeNode> record = new ValuePart<>(Kind.RECORD, node.type(), content, node);
        for (TreeNode child : node.children()) {
            record.members.put(String.valueOf(child.key()), describe(child, equal, memory));
        }
        record.members.forEach((key, member) -> content.put(key, member.value));
        record.identifier = identifierKey(node);
        return record;
    }

    /** Returns the key of the first identifier that the type of a node has, or null. */
    @Nullable
    String identifierKey(TreeNode node) {
        List<String> identifiers = identifiers(node);
        return identifiers.isEmpty() || node.kind() != TreeNode.Kind.OBJECT ? null : identifiers.get(0);
    }

    private List<String> identifiers(TreeNode node) {
        return identifiersByType.computeIfAbsent(node.type(), this::identifiersOf);
    }

    private List<String> identifiersOf(String type) {
        List<String> keys = new ArrayList<>(0);
        if (schema.nodes().get(type) instanceof NodeSchema.ObjectNode object) {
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

    /** Returns whether a present node has been chosen for an earlier one. */
    boolean isTaken(TreeNode node) {
        return taken.containsKey(node);
    }

    /** Returns whether two nodes are matched with each other, or could still be. */
    boolean mayKeep(TreeNode earlier, TreeNode node) {
        TreeNode chosen = present.get(earlier);
        return chosen == null ? !isTaken(node) && canBecome(node, earlier) : chosen == node;
    }

    /** Matches two nodes if that is possible. */
    void keep(TreeNode earlier, TreeNode node) {
        boolean isFieldValue = earlier.kind() == TreeNode.Kind.LEAF && earlier.key() != null;
        if (!isFieldValue && !present.containsKey(earlier) && mayKeep(earlier, node)) {
            present.put(earlier, node);
            taken.put(node, true);
            TreeNode above = earlier.parent();
            while (above != null && withMatches.put(above, true) == null) {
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
