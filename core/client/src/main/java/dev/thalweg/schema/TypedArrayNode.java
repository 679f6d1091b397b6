package dev.thalweg.schema;

import dev.thalweg.dds.tree.TreeNode;
import java.util.ArrayList;
import java.util.List;

/**
 * An array of a tree whose elements have a {@link TreeType}; see {@link TypedNode#array}. Its edits fail like those of
 * {@link TreeNode}.
 *
 * @param <E> the values of the elements
 */
public final class TypedArrayNode<E> {
    private final TreeNode node;
    private final TreeType<E> type;

    TypedArrayNode(TreeNode node, TreeType<E> type) {
        this.node = node;
        this.type = type;
    }

    /** Returns the node, for ranges and events. */
    public TreeNode node() {
        return node;
    }

    /** Returns whether the array or an element {@linkplain TypedNode#hasPendingEdits() has edits} that the service has not acknowledged. */
    public boolean hasPendingEdits() {
        return node.hasPendingEdits();
    }

    /** Returns the number of elements. */
    public int size() {
        return node.size();
    }

    /** Returns an element. */
    public TypedNode<E> get(int index) {
        return new TypedNode<>(node.get(index), type);
    }

    /** Returns the elements whose values are instances of a class, in their current order. */
    public <S extends E> List<TypedNode<S>> nodes(Class<S> values) {
        List<TypedNode<S>> found = new ArrayList<>();
        for (TreeNode child : node.children()) {
            TypedNode<E> element = new TypedNode<>(child, type);
            if (element.is(values)) {
                found.add(element.as(values));
            }
        }
        return found;
    }

    /** Returns a copy of all elements, as {@link TypedNode#value} does. */
    public List<E> values() {
        return ArrayTreeType.values(type, node);
    }

    /** Appends a new node and returns it. */
    public TypedNode<E> add(E value) {
        return add(size(), value);
    }

    /** Inserts a new node and returns it. */
    public TypedNode<E> add(int index, E value) {
        return new TypedNode<>(node.insert(index, List.of(type.content(value))).get(0), type);
    }

    /** Removes an element. */
    public void remove(int index) {
        node.remove(index, index + 1);
    }

    /**
     * Moves an element of any array of the tree into this one. It stays the same node, so concurrent edits of it stay.
     *
     * @param index where it goes, counted before it leaves its place
     * @throws IllegalArgumentException if the node is not in an array, or contains this one
     */
    public void move(int index, TypedNode<? extends E> element) {
        TreeNode source = element.node().parent();
        int start = element.node().index();
        if (source == null || start < 0) {
            throw new IllegalArgumentException("the node of type " + element.node().type() + " is not in an array");
        }
        node.move(index, source, start, start + 1);
    }

    @Override
    public String toString() {
        return node.toString();
    }
}
