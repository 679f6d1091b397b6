package dev.thalweg.dds.tree.internal;

import dev.thalweg.dds.internal.RepeatedContent;
import dev.thalweg.dds.tree.TreeNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** An operation that edits a removed tree, or moves something out of it, contains a copy of that whole tree. */
final class RepeatedTrees implements RepeatedContent, Forest.Reading {
    private final TreeKernel kernel;
    /* The commits behind the point. Their revisions can be freed and created again. */
    private final Set<String> later = new HashSet<>();
    private final List<Node> inMessage = new ArrayList<>();
    /* The trees that are still removed, with the last message that has repeated each. */
    private final Map<Node, Integer> repeated = new HashMap<>();
    /* The nodes in their copies. A tree returns without those that were replaced or removed in it meanwhile. */
    private final Map<Node, Set<Node>> contents = new HashMap<>();

    RepeatedTrees(TreeKernel kernel) {
        this.kernel = kernel;
    }

    private static String id(Revision revision) {
        return revision.session.uuid + " " + revision.number;
    }

    @Override
    public void commit(Revision revision) {
        later.add(id(revision));
    }

    @Override
    public void copy(Name name, Node tree) {
        if (!later.contains(id(name.revision))) {
            inMessage.add(tree);
            Set<Node> nodes = contents.computeIfAbsent(tree, absent -> new HashSet<>());
            for (List<Node> open = new ArrayList<>(List.of(tree)); !open.isEmpty();) {
                Node node = open.remove(open.size() - 1);
                nodes.add(node);
                open.addAll(node.value() == null ? node.children() : List.of());
            }
        }
    }

    @Override
    public void applied(int sequenceNumber) {
        inMessage.forEach(tree -> repeated.put(tree, sequenceNumber));
        inMessage.clear();
        for (Node tree : new ArrayList<>(repeated.keySet())) {
            if (isShown(tree)) {
                int last = Objects.requireNonNull(repeated.remove(tree));
                for (Node node : contents.getOrDefault(tree, Set.of())) {
                    if (!isShown(node)) {
                        repeated.merge(node, last, Math::max);
                    }
                }
                contents.remove(tree);
            }
        }
    }

    private boolean isShown(Node node) {
        return kernel.status(node) == TreeNode.Status.IN_DOCUMENT;
    }

    @Override
    public int last() {
        int last = 0;
        for (int sequenceNumber : repeated.values()) {
            last = Math.max(last, sequenceNumber);
        }
        return last;
    }
}
