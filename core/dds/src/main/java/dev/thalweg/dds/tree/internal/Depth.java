package dev.thalweg.dds.tree.internal;

import dev.thalweg.dds.internal.TreeChannelType;
import java.util.ArrayList;
import java.util.List;

/** Keeps all nodes with children where an operation can reach them. */
final class Depth {
    /** The levels below the root: the path to the root takes 10 levels of JSON, each further node 5, and a mark up to 8. */
    static final int MAX = (TreeChannelType.MAX_DEPTH - 18) / 5;

    private Depth() {}

    /** Returns the number of levels between a node and the root or the top of its detached tree, but at most one too many. */
    static int of(Node node) {
        int depth = node.type().isEmpty() ? -1 : 0;
        for (Node above = node.parent(); above != null && depth <= MAX; above = above.parent()) {
            depth++;
        }
        return depth;
    }

    /** Throws an {@link IllegalArgumentException} if a node cannot become a child of another one. */
    static void require(Node owner, Node node) {
        if (node.value() != null) {
            return;
        }
        int depth = of(owner);
        // Content that is too deep already may stay so.
        if (node.placed() && depth < of(node)) {
            return;
        }
        for (List<Node> level = List.of(node); !level.isEmpty(); depth++) {
            List<Node> next = new ArrayList<>();
            level.forEach(each -> next.addAll(each.children()));
            next.removeIf(child -> child.value() != null);
            level = next;
        }
        if (depth > MAX) {
            throw new IllegalArgumentException(
                    "the edit would put a node " + depth + " levels below the root, the limit is " + MAX);
        }
    }
}
