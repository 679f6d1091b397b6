package dev.thalweg.schema;

import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.dds.tree.internal.SchemaRules;
import dev.thalweg.dds.tree.internal.TreeKernel;
import dev.thalweg.schema.internal.NodeCopy;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A {@link TreeNode} whose value has a {@link TreeType}. It follows the node wherever that is moved, and always shows
 * its current state. Views of the same node are equal.
 *
 * <p>The key of a field is its stored key or, if no field is stored under it, the name of the record's component.
 *
 * <p>If a later release of the application has added a type, {@code is} returns false for a node of that type, and
 * {@code value} throws.
 *
 * @param <T> the value
 */
public final class TypedNode<T> {
    private final TreeNode node;
    private final TreeType<T> type;

    TypedNode(TreeNode node, TreeType<T> type) {
        this.node = node;
        this.type = type;
    }

    /**
     * Returns a typed view of a node.
     *
     * @throws IllegalStateException if the node has another type
     */
    public static <T> TypedNode<T> over(TreeNode node, TreeType<T> type) {
        type.requireFits(node);
        return new TypedNode<>(node, type);
    }

    /** Returns the node, for its parent, status and events. */
    public TreeNode node() {
        return node;
    }

    /**
     * Returns a copy of the node and all its descendants.
     *
     * @throws IllegalStateException if one of them has a type that the program does not know
     */
    public T value() {
        return type.read(node);
    }

    /**
     * Edits the parts in which a new value differs from the current one, as one transaction. Concurrent edits of other
     * parts stay, and so do fields that the type does not declare.
     *
     * <p>Elements of lists keep their nodes, also if they are reordered or moved to another list. They are recognized by
     * their identifier, or else by equality. An edited element without an identifier is recognized by a field whose value
     * no other element has, or else by its position. A value that moves into or out of a field or a map gets a new
     * node.
     *
     * @param change gets the current value and returns the new one
     * @throws IllegalArgumentException if this is a leaf, if the new value has another type or identifier, or if it
     *                                  violates the stored schema
     */
    public void update(UnaryOperator<T> change) {
        T before = value();
        T after = change.apply(before);
        if (before.equals(after)) {
            return;
        }
        TreeKernel.asOneEdit(node.tree(), () -> {
            if (!type.valueClass.isInstance(after) || !TreeUpdate.apply(type, node, before, after)) {
                throw new IllegalArgumentException("a node of type " + typeName() + " cannot become " + after
                        + ": replace it in its parent");
            }
        });
    }

    /**
     * Returns whether an edit of this client that the service has not acknowledged has inserted, moved or removed this node, or has
     * changed anything inside it. All nodes inside a new node count as inserted. Structures behind handles do not count.
     *
     * <p>The listeners of {@code SharedDocument.subscribe} are called when such an edit is acknowledged or returned.
     */
    public boolean hasPendingEdits() {
        return node.hasPendingEdits();
    }

    /**
     * Returns whether such an edit has set or removed the child under a key of an object or a map, or has changed anything inside it.
     *
     * @throws IllegalArgumentException if the type has no such field
     */
    public boolean hasPendingEdits(String key) {
        var _ = childType(key);
        return node.hasPendingEdits(variant().key(key));
    }

    /** Returns whether the value is an instance of a class. It is false for types that the program does not know. */
    public boolean is(Class<?> values) {
        TreeType<? extends T> variant = type.variant(node);
        return variant != null && values.isAssignableFrom(variant.valueClass);
    }

    /**
     * Returns this node with a more specific type.
     *
     * @throws IllegalStateException unless it {@link #is} of that class
     */
    @SuppressWarnings("unchecked") // Values that are written are checked by their class.
    public <S> TypedNode<S> as(Class<S> values) {
        if (!is(values)) {
            throw new IllegalStateException("the node of type " + typeName() + " is no " + values.getName());
        }
        return new TypedNode<>(node, (TreeType<S>) variant());
    }

    /**
     * Returns the child under a key of an object or a map, or null if there is none.
     *
     * @throws IllegalArgumentException if the type has no such field
     * @throws IllegalStateException    if the child is not of that class
     */
    public <V> @Nullable TypedNode<V> get(String key, Class<V> values) {
        TypedNode<?> child = child(key);
        return child == null ? null : child.as(values);
    }

    /**
     * Returns the node of a class that has an identifier, among this node and its descendants. See {@link TreeNode#find}
     * for the cost.
     */
    public <V> Optional<TypedNode<V>> find(String identifier, Class<V> values) {
        TreeNode found = node.find(identifier, each -> {
            TypedNode<?> typed = descendant(each);
            return typed != null && typed.is(values);
        });
        return Optional.ofNullable(found == null ? null : descendant(found)).map(typed -> typed.as(values));
    }

    /**
     * Removes this node from its array, its map or its optional field, wherever it is now.
     *
     * @throws IllegalArgumentException if its field is required
     * @throws IllegalStateException    if it has been removed already
     */
    public void remove() {
        node.remove();
    }

    /**
     * Puts a new node under a key of an object or a map. Of concurrent edits of a key, the last one wins.
     *
     * @param value null to clear an optional field or remove an entry
     * @throws IllegalArgumentException if the type has no such field, or the field cannot have the value
     */
    public void set(String key, @Nullable Object value) {
        TreeType<?> child = childType(key);
        if (value == null) {
            node.remove(variant().key(key));
        } else {
            node.set(variant().key(key), child.checkedContent(value));
        }
    }

    /**
     * Inserts a copy behind this element of an array, as one edit, and returns it. {@link DocumentObjects#copy} says what it has.
     *
     * @throws IllegalArgumentException if this is not in an array, or has a handle whose structure cannot be copied
     */
    public TypedNode<T> copy() {
        return new TypedNode<>(new NodeCopy(node).beside(), type);
    }

    /** Does the same as {@link #copy}, but inserts the copy into any array of the document. */
    public TypedNode<T> copyTo(TypedArrayNode<? super T> array, int index) {
        return new TypedNode<>(new NodeCopy(node).into(array.node(), index), type);
    }

    /** Does the same as {@link #copy}, but puts the copy under a key of any object or map of the document. */
    public TypedNode<T> copyTo(TypedNode<?> parent, String key) {
        return new TypedNode<>(new NodeCopy(node).into(parent.node, parent.variant().key(key)), type);
    }

    /**
     * Returns this node as an array.
     *
     * @param elements the class that the type declares for the elements
     * @throws IllegalArgumentException if this is no array of that class
     */
    @SuppressWarnings("unchecked") // The class is that of the type.
    public <E> TypedArrayNode<E> array(Class<E> elements) {
        TreeType<?> child = variant().child(null);
        if (child == null || child.valueClass != elements) {
            throw new IllegalArgumentException(typeName() + " is no array of " + elements.getName());
        }
        return new TypedArrayNode<>(node, (TreeType<E>) child);
    }

    /**
     * Returns the array under a key of an object or a map.
     *
     * @param elements the class that the type declares for the elements
     * @throws IllegalArgumentException if the key has no array of that class
     */
    public <E> TypedArrayNode<E> array(String key, Class<E> elements) {
        TypedNode<?> child = child(key);
        if (child == null) {
            throw new IllegalArgumentException("the node of type " + typeName() + " has no \"" + key + "\"");
        }
        return child.array(elements);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof TypedNode<?> typed && typed.node == node;
    }

    @Override
    public int hashCode() {
        return node.hashCode();
    }

    @Override
    public String toString() {
        return node.toString();
    }

    private TreeType<?> variant() {
        type.requireFits(node);
        return Objects.requireNonNull(type.variant(node));
    }

    private TreeType<?> childType(String key) {
        TreeType<?> child = variant().child(variant().key(key));
        if (child == null) {
            throw new IllegalArgumentException(typeName() + " has no field \"" + key + "\"");
        }
        return child;
    }

    private @Nullable TypedNode<?> child(String key) {
        TreeType<?> childType = childType(key);
        TreeNode child = node.get(variant().key(key));
        return child == null ? null : new TypedNode<>(child, childType);
    }

    /* Returns null if the program does not know a type or a field on the way to it. */
    private @Nullable TypedNode<?> descendant(TreeNode below) {
        if (below == node) {
            return this;
        }
        TypedNode<?> parent = descendant(Objects.requireNonNull(below.parent()));
        TreeType<?> variant = parent == null ? null : parent.type.variant(parent.node);
        TreeType<?> child = variant == null ? null : variant.child(below.key());
        return child == null ? null : new TypedNode<>(below, child);
    }

    private String typeName() {
        return SchemaRules.readable(node.type());
    }
}
