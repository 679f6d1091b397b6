package dev.thalweg.rules;

import org.jspecify.annotations.Nullable;

/**
 * A node of a typed tree that an edit has added, removed, moved or edited. See {@link Edit#changed(Class)}. Applications
 * do not implement this interface, which may get more methods.
 *
 * @param <N> the value of the node
 */
public interface NodeChange<N> {
    /** Returns the name of the tree's part. */
    String part();

    /** Returns the identifier that the node has, or had if it was removed; null if it has no identifier field. */
    @Nullable
    String id();

    /** Returns the node as it was before the edit, or null if it was added. */
    @Nullable
    NodeState<N> before();

    /** Returns the node as it is after the edit, or null if it was removed. */
    @Nullable
    NodeState<N> after();

    /** Returns whether the node itself was put into another place, which may be in the same list. */
    boolean moved();
}
