package dev.thalweg.rules;

import dev.thalweg.json.JsonObject;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What a user wants to change at once: the edits of one transaction or turn of a client, or the content of a new document.
 * It is accepted or rejected as a whole, and can be used only while the {@link EditRule} runs. Applications do not
 * implement this interface, which may get more methods.
 *
 * @param <T> the objects of the document
 */
public interface Edit<T> {
    /** Returns the id of the document's tenant. It is empty in the in-memory service, which has no tenants. */
    default String tenantId() {
        return "";
    }

    /** Returns the id of the document. */
    String documentId();

    /** Returns the {@code id} of the {@link #user}, or an empty string if the token has none. */
    String userId();

    /** Returns the user in the author's token. */
    JsonObject user();

    /**
     * Returns the authorities of the author, such as {@code ROLE_APPROVER}, as they were when the token was issued. The
     * Spring Boot starter takes them from the login. Other tokens list them as scopes like {@code authority:NAME}.
     *
     * @throws IllegalStateException if the user has too many for a token
     */
    default Set<String> authorities() {
        return Set.of();
    }

    /**
     * Returns whether other clients had edited any part of the document in a way that the author's client had not received
     * when the edit was made. That also holds for an edit that was made offline and is sent later. It is false if the edit
     * {@link #creates} the document.
     *
     * <p>Every batch counts, also one that adds a part or has no effect, and one of another tab of the same user. In
     * doubt the result is true: for the edits of a container that has replaced another one, and for edits that were
     * made again after a concurrent change of a schema. The edits that Fluid's clients resubmit count as made when they
     * were sent again.
     */
    default boolean concurrent() {
        throw new UnsupportedOperationException();
    }

    /** Returns whether the edit creates the document, also as a copy. Its whole content is then in the changes. */
    boolean creates();

    /** Returns the changes. There are none if concurrent edits have left nothing to change. */
    List<Change> changes();

    /**
     * Returns the nodes of a class in the typed trees that the edit has added, removed, moved or edited. An edit of a
     * descendant counts, and so does one of a data structure behind a handle in the node.
     *
     * <p>A node that was replaced is one change if the new one has the same type and identifier. Without identifiers, that
     * holds for the nodes under the same key, while a replaced element of a list is a removal and an addition.
     *
     * <p>A node counts as edited even if its value is the same as before. A node inside a moved one has not changed,
     * and a node whose identifier was changed is a removal and an addition. Nodes with equal identifiers are one change
     * wherever they are. Keys count as the same in one parent, or in parents that are one change themselves.
     *
     * <p>Nodes that the type does not know, and those below them, are not listed, but their ancestors are. An edit of a
     * node that was removed earlier is not listed, because the node is listed as an addition if an undo brings it back.
     *
     * <p>The cost follows the changed places, their depth, and the size of the nodes that were added or removed. Values
     * are decoded when the rule asks for them.
     *
     * @param nodes a record or sealed interface of the rule's type
     * @throws IllegalArgumentException if no tree of the type has such nodes
     */
    default <N> List<NodeChange<N>> changed(Class<N> nodes) {
        throw new UnsupportedOperationException();
    }

    /**
     * Returns the changes of one field in all nodes of a class, whether the field was set or its node was added, removed
     * or {@linkplain #changed(Class) replaced}. For a field with a list, map or record, any edit inside counts. No other
     * field is read.
     *
     * <p>The two values of the field are compared. An edit inside counts by itself only if the field still has the same
     * list, map or record.
     *
     * @param field  the stored key, or else the name of the record's component
     * @param values the class that the type declares for the field; for a primitive type, its wrapper
     * @throws IllegalArgumentException if the type has no such nodes or no such field
     */
    default <V> List<ValueChange<V>> changed(Class<?> nodes, String field, Class<V> values) {
        throw new UnsupportedOperationException();
    }

    /**
     * Returns the entries of a typed map, directory or OR-map that have another value, or the change of a typed cell.
     *
     * <p>The value before the first write of the edit is compared with the one after the last.
     *
     * @param values the class of the values of the part's codec
     * @throws IllegalArgumentException if the type declares no such part
     */
    default <V> List<ValueChange<V>> changed(String part, Class<V> values) {
        throw new UnsupportedOperationException();
    }

    /**
     * Returns the document with the edit applied, for reading until the rule returns. Parts that it lacks are empty.
     *
     * @throws IllegalStateException if the rule has returned
     */
    T after();

    /**
     * Rejects the edit when the rule returns. Further calls have no effect.
     *
     * @param reason for the author, who receives its first 1,000 characters
     * @throws IllegalStateException if the rule has returned
     */
    void reject(String reason);

    /** Does the same as {@link #reject(String, String, String)} without a code. */
    default void reject(String field, String reason) {
        reject(field, null, reason);
    }

    /**
     * Does the same as {@link #reject(String)}. The author's program also receives the first 1,000 characters of the field
     * and of the code, whose meaning is up to the application.
     *
     * @param field where a page shows the reason, or null
     * @param code  for a program that translates the reason or reacts to it, or null
     */
    default void reject(@Nullable String field, @Nullable String code, String reason) {
        reject(reason);
    }
}
