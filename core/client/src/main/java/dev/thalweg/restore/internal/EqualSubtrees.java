package dev.thalweg.restore.internal;

import dev.thalweg.dds.tree.TreeNode;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds the subtrees that both states of a tree have unchanged, and adds them to a {@link TreeMatch}. That then only needs
 * to describe and compare the rest.
 */
final class EqualSubtrees {
    private final TreeMatch match;
    private final TreeNode presentRoot;
    /* The tops of the subtrees of both states, each by the other one. */
    private final IdentityHashMap<TreeNode, TreeNode> tops = new IdentityHashMap<>();
    /* The present nodes without a match, by type and identifier. Null for an identifier that several have. */
    private @Nullable Map<Object, @Nullable TreeNode> identified;

    EqualSubtrees(TreeMatch match, TreeNode earlierRoot, TreeNode presentRoot) {
        this.match = match;
        this.presentRoot = presentRoot;
        search(earlierRoot, presentRoot);
    }

    /** Returns the top of the same subtree in the other state, or null if a node is no such top. */
    @Nullable
    TreeNode counterpart(TreeNode node) {
        return tops.get(node);
    }

    /** Returns whether two neighbours in an array are such tops, and are also neighbours in the other state. */
    boolean areRun(TreeNode first, TreeNode second) {
        TreeNode one = tops.get(first);
        TreeNode other = tops.get(second);
        return one != null && other != null && one.parent() == other.parent() && one.index() + 1 == other.index();
    }

    /** @param inPlace the present node in the same field, if that is known */
    private void search(TreeNode earlier, @Nullable TreeNode inPlace) {
        if (earlier.kind() == TreeNode.Kind.LEAF || tops.containsKey(earlier)) {
            return;
        }
        TreeNode node = match.present(earlier);
        if (node == null) {
            node = inPlace != null && match.mayKeep(earlier, inPlace) ? inPlace : withSameIdentifier(earlier);
        }
        if (node != null && add(earlier, node)) {
            return;
        }
        List<TreeNode> children = earlier.children();
        boolean isArray = earlier.kind() == TreeNode.Kind.ARRAY;
        if (node != null && isArray) {
            addElements(children, node.children());
        }
        for (TreeNode child : children) {
            search(child, node == null || isArray ? null : node.get(String.valueOf(child.key())));
        }
    }

    /* Of several equal elements, those at the ends keep their places, and the others their order. */
    private void addElements(List<TreeNode> earlier, List<TreeNode> present) {
        int shorter = Math.min(earlier.size(), present.size());
        int start = 0;
        while (start < shorter && add(earlier.get(start), present.get(start))) {
            start++;
        }
        int end = 0;
        while (start + end < shorter
                && add(earlier.get(earlier.size() - 1 - end), present.get(present.size() - 1 - end))) {
            end++;
        }
        Map<Integer, ArrayDeque<TreeNode>> free = new HashMap<>();
        for (TreeNode node : present.subList(start, present.size() - end)) {
            if (!match.isTaken(node) && match.identifierKey(node) == null) {
                free.computeIfAbsent(hash(node), _ -> new ArrayDeque<>(1)).add(node);
            }
        }
        for (TreeNode element : earlier.subList(start, earlier.size() - end)) {
            TreeNode node = match.present(element);
            ArrayDeque<TreeNode> similar = node != null || free.isEmpty() ? null : free.get(hash(element));
            node = similar == null ? node : similar.poll();
            if (node != null) {
                add(element, node);
            }
        }
    }

    private boolean add(TreeNode earlier, TreeNode node) {
        if (!isEqual(earlier, node)) {
            return false;
        }
        Lineage.pair(earlier, node, match::keep);
        tops.put(earlier, node);
        tops.put(node, earlier);
        return true;
    }

    /* An element that the log knows to be another one counts as a difference. */
    private boolean isEqual(TreeNode earlier, TreeNode node) {
        if (!match.mayKeep(earlier, node)) {
            return false;
        } else if (earlier.kind() == TreeNode.Kind.LEAF) {
            return true;
        } else if (earlier.size() != node.size()) {
            return false;
        }
        List<TreeNode> children = earlier.children();
        for (int i = 0; i < children.size(); i++) {
            String key = children.get(i).key();
            TreeNode other = key == null ? node.get(i) : node.get(key);
            if (other == null || !isEqual(children.get(i), other)) {
                return false;
            }
        }
        return true;
    }

    private int hash(TreeNode node) {
        if (node.kind() == TreeNode.Kind.LEAF) {
            return match.value(node).hashCode();
        }
        int hash = node.type().hashCode();
        for (TreeNode child : node.children()) {
            hash = 31 * (31 * hash + String.valueOf(child.key()).hashCode()) + hash(child);
        }
        return hash;
    }

    private @Nullable TreeNode withSameIdentifier(TreeNode earlier) {
        Object identity = identity(earlier);
        if (identity == null) {
            return null;
        }
        if (identified == null) {
            identified = new HashMap<>();
            index(presentRoot, identified);
        }
        TreeNode node = identified.get(identity);
        return node != null && match.mayKeep(earlier, node) ? node : null;
    }

    private void index(TreeNode node, Map<Object, @Nullable TreeNode> found) {
        if (node.kind() != TreeNode.Kind.LEAF && !tops.containsKey(node)) {
            Object identity = match.isTaken(node) ? null : identity(node);
            if (identity != null) {
                found.put(identity, found.containsKey(identity) ? null : node);
            }
            node.children().forEach(child -> index(child, found));
        }
    }

    private @Nullable Object identity(TreeNode node) {
        String key = match.identifierKey(node);
        return key == null ? null : Arrays.asList(node.type(), node.value(key));
    }
}
