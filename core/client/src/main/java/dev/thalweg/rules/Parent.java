package dev.thalweg.rules;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The list or other node of a tree that a moved node has left or entered. See {@link Change#oldParent}. */
public final class Parent {
    private final List<String> path;
    private final @Nullable String id;

    /** Creates a parent; see {@link #path} and {@link #id}. */
    public Parent(List<String> path, @Nullable String id) {
        this.path = List.copyOf(path);
        this.id = id;
    }

    /** Returns its keys and indexes below the part: before the edit for an old parent, and after it for a new one. */
    public List<String> path() {
        return path;
    }

    /**
     * Returns the nearest identifier: for the list of a column's cards, that of the column. Null if no node on the path
     * has one.
     */
    public @Nullable String id() {
        return id;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Parent parent && path.equals(parent.path) && Objects.equals(id, parent.id);
    }

    @Override
    public int hashCode() {
        return 31 * path.hashCode() + Objects.hashCode(id);
    }

    @Override
    public String toString() {
        return id == null ? path.toString() : path + " " + id;
    }
}
