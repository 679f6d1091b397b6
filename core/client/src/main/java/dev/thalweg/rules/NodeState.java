package dev.thalweg.rules;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A node of a typed tree before or after an edit. Its methods throw an {@link IllegalStateException} when the rule has
 * returned. Applications do not implement this interface, which may get more methods.
 *
 * @param <N> the value of the node
 */
public interface NodeState<N> {
    /** Returns the identifier, or null if the node has no identifier field. */
    @Nullable
    String id();

    /** Returns the keys and indexes that lead from the root to the node. */
    List<String> path();

    /**
     * Returns a copy of the node and all its descendants. {@link #get} is faster for large nodes.
     *
     * @throws IllegalStateException if the type cannot read one of them. Unless the rule catches that, the edit is rejected
     */
    N value();

    /**
     * Returns the value of one field, or null if it is empty or has an older value that the type cannot read.
     *
     * @param field  its stored key, or else the name of the record's component
     * @param values the class that the type declares for it; for a primitive type, its wrapper
     * @throws IllegalArgumentException if the type has no such field
     */
    <V> @Nullable V get(String field, Class<V> values);

    /**
     * Returns the number of elements or entries of the list or map in a field, without reading them; 0 if it is empty.
     *
     * @throws IllegalArgumentException if the type has no such field
     */
    int size(String field);

    /** Returns the nearest node of a class above this one, in the same state; null if there is none. */
    <A> @Nullable NodeState<A> ancestor(Class<A> nodes);
}
