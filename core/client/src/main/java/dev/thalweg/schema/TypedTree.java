package dev.thalweg.schema;

import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeEvent;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.dds.tree.TreeSchema;
import dev.thalweg.dds.tree.internal.UnnamedTypes;
import dev.thalweg.platform.EventSource;
import dev.thalweg.platform.Subscription;
import java.util.function.Consumer;

/**
 * A {@link SharedTree} whose root has a {@link TreeType}. The type need not match the whole stored schema: each node is
 * checked when it is read, and each edit is checked against the stored schema.
 *
 * <p>In a call of {@code edit} of the document, consecutive edits of a tree are one commit, which is much faster than
 * one for each. Listeners still run after each edit. {@code transaction} makes a commit of its own, which can have
 * constraints. Its listeners run once, at its end.
 *
 * @param <T> the value of the root
 */
public final class TypedTree<T> implements EventSource<TreeEvent> {
    private final SharedTree tree;
    private final TreeType<T> type;

    private TypedTree(SharedTree tree, TreeType<T> type) {
        this.tree = tree;
        this.type = type;
    }

    /** Returns a typed view of a tree. */
    public static <T> TypedTree<T> over(SharedTree tree, TreeType<T> type) {
        return new TypedTree<>(tree, type);
    }

    /** Returns the tree, for transactions. */
    public SharedTree tree() {
        return tree;
    }

    @Override
    public Subscription listen(Consumer<? super TreeEvent> listener) {
        return tree.listen(listener);
    }

    /**
     * Stores the schema of the type and the first value, as {@link SharedTree#initialize} does.
     *
     * @throws IllegalStateException if the tree is initialized
     */
    public void initialize(T root) {
        tree.initialize(type.schema(), type.content(root));
    }

    /**
     * Stores the schema of the type if it allows more than the stored one, as {@link SharedTree#upgradeSchema} does.
     * Unnamed arrays and maps keep the names that they have in the document. It does nothing if the stored schema allows
     * all that the type does, as that of a later release can.
     *
     * @throws IllegalArgumentException if each of the two schemas allows something that the other does not
     */
    public void upgradeSchema() {
        TreeSchema own = UnnamedTypes.rename(type.schema(), tree.schema());
        if (tree.schema().missingFrom(own) != null) {
            tree.upgradeSchema(own);
        }
    }

    /**
     * Returns the root.
     *
     * @throws IllegalStateException if there is none, or it has another type
     */
    public TypedNode<T> root() {
        TreeNode root = tree.root();
        if (root == null) {
            throw new IllegalStateException(
                    "tree " + ChannelDriver.name(tree) + (tree.initialized() ? " has no root" : " is not initialized"));
        }
        return TypedNode.over(root, type);
    }
}
