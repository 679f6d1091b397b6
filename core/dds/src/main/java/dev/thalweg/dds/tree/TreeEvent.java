package dev.thalweg.dds.tree;

import dev.thalweg.dds.ChannelEvent;
import java.util.List;

/**
 * A change of a tree. Listeners are notified after an edit, after the outermost transaction, and after a whole message
 * of another client. If many edits are concurrent, as after a time offline, they are notified once for the messages that
 * arrive together. They may edit the tree.
 */
public sealed interface TreeEvent extends ChannelEvent {
    /**
     * The stored schema has changed.
     *
     * @param local whether this client caused it
     */
    record SchemaChanged(boolean local) implements TreeEvent {}

    /**
     * The tree has another root, or none.
     *
     * @param local whether this client caused it
     */
    record RootChanged(boolean local) implements TreeEvent {}

    /**
     * A node has other children. Changes inside its children do not count.
     *
     * @param node  the node
     * @param keys  the changed keys of an object or map, sorted; empty for an array
     * @param local whether this client caused it
     */
    record NodeChanged(TreeNode node, List<String> keys, boolean local) implements TreeEvent {}

    /**
     * A node or some of its descendants have other children. Only for {@link TreeNode#onSubtreeChanged}.
     *
     * @param node  the node
     * @param local whether this client caused it
     */
    record SubtreeChanged(TreeNode node, boolean local) implements TreeEvent {}

    /**
     * This client has made an edit or a transaction that can be undone. It precedes the other events of the edit.
     * In a transaction of the container, the edits of the tree that follow it directly belong to the same commit.
     *
     * @param commit the edit
     */
    record Committed(TreeCommit commit) implements TreeEvent {
        @Override
        public boolean local() {
            return true;
        }
    }
}
