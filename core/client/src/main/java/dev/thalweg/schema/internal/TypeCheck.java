package dev.thalweg.schema.internal;

import dev.thalweg.container.Container;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.json.JsonValue;
import dev.thalweg.protocol.internal.Rejection;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks single values of documents against a {@code DocumentType}. The checks return a rejection for the author of the
 * value, or null if the type can read it or does not declare it. All threads may use it.
 *
 * @param <T> what the application uses
 */
public interface TypeCheck<T> {
    /** Returns the objects of a document. A part that is missing or of another type is empty in the result. */
    T in(Container container);

    /** Checks that a new document has one of the parts, so that opening it would add the others. */
    @Nullable
    Rejection missing(Set<String> parts);

    /** Checks the type of a part's data structure. */
    @Nullable
    Rejection structure(String part, SharedObject<?, ?> object);

    /** Checks the value of a key, or that of a cell, whose path is empty. */
    @Nullable
    Rejection value(String part, List<String> path, JsonValue value);

    /**
     * Checks the node at a path, and the constructors of the small objects around it.
     *
     * @param whole   false to check only those constructors
     * @param checked the objects whose constructors need not run again; receives more of them
     */
    @Nullable
    Rejection node(String part, SharedTree tree, List<String> path, boolean whole, Set<Object> checked);
}
