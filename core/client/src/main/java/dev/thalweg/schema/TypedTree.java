package dev.thalweg.schema;

import dev.thalweg.dds.ChannelDriver;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.dds.tree.TreeSchema;
import dev.thalweg.dds.tree.internal.UnnamedTypes;

/**
 * A {@link SharedTree} whose root has a {@link TreeType}. The type need not match the whole stored schema: each node is
 * checked when it is read, and each edit is checked against the stored schema.
 *
 * @param <T> the value of the root
 */
public final class TypedTree<T> {
    private final SharedTree tree;
    private final TreeType<T> type;
    private final boolean numbered;

    /** @param numbered whether the type belongs to a numbered release, and so expects the schemas of later ones */
    TypedTree(SharedTree tree, TreeType<T> type, boolean numbered) {
        this.numbered = numbered;
        this.tree = tree;
        this.type = type;
    }

    /** Returns a typed view of a tree. */
    public static <T> TypedTree<T> over(SharedTree tree, TreeType<T> type) {
        return new TypedTree<>(tree, type, false);
    }

    /** Returns the tree, for transactions and events. */
    public SharedTree tree() {
        return tree;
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
     * Unnamed arrays and maps keep the names that they have in the document. In a document whose type has a
     * {@linkplain DocumentType#release release}, it does nothing if the stored schema allows all that the type does.
     *
     * @throws IllegalArgumentException if the stored schema allows something that the type does not
     */
    public void upgradeSchema() {
        TreeSchema own = UnnamedTypes.rename(type.schema(), tree.schema());
        if (!numbered || tree.schema().missingFrom(own) != null) {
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
