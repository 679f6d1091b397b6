package dev.thalweg.dds.tree.internal;

import dev.thalweg.dds.internal.RepeatedContent;
import dev.thalweg.dds.tree.TreeNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** An operation that edits a removed tree, or moves something out of it, contains a copy of that whole tree. */
final class RepeatedTrees implements RepeatedContent, Forest.Reading {
    private final TreeKernel kernel;
    /* The commits behind the point. Their revisions can be freed and created again. */
    private final Set<String> later = new HashSet<>();
    private final List<Node> inMessage = new ArrayList<>();
    /* The nodes that are still removed, with the last message that has repeated each. */
    private final Map<Node, Integer> repeated = new HashMap<>();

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
            // A tree can return without the nodes that were replaced or removed in it meanwhile.
            int next = inMessage.size();
            inMessage.add(tree);
            for (; next < inMessage.size(); next++) {
                if (inMessage.get(next).value() == null) {
                    inMessage.addAll(inMessage.get(next).children());
                }
            }
        }
    }

    @Override
    public void applied(int sequenceNumber) {
        inMessage.forEach(tree -> repeated.put(tree, sequenceNumber));
        inMessage.clear();
        repeated.keySet().removeIf(tree -> kernel.status(tree) == TreeNode.Status.IN_DOCUMENT);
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
