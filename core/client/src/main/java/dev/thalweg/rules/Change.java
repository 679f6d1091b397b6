package dev.thalweg.rules;

import dev.thalweg.dds.Handle;
import dev.thalweg.json.JsonValue;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One effect of an edit on a document. The manual's page on rules lists the changes of each data structure. Applications
 * do not implement this interface, which may get more methods.
 *
 * <p>These cases complete that list:
 *
 * <ul>
 * <li>The {@code properties} of text and markers lack a well-formed {@code $cell} (see
 *     docs/specifications/rich-text.md) of up to 1,000 characters, because it is no format. A change of only that key
 *     is a {@code FORMAT} with equal values. The history and the document in {@code edit.after()} have the key.
 * <li>Clearing a map and removing a subdirectory, a row or a column is also a {@code REMOVE} for each value in it.
 * <li>When a tree gets a new object as a field or as its root, each field that differs is also a change. So comparing a
 *     path of keys with {@code equals} finds every new value of that field. An element of an array, and a JSON object
 *     in a map or cell, are one value.
 * <li>When nodes of a tree move, the elements that leave come first, with the paths that they had.
 * <li>An edit of a node that was removed is {@code OTHER} at the node's last path, because an undo can bring it back.
 * <li>When the handle of a data structure is stored, its whole content is listed at the new place, and {@code OTHER} at
 *     its places in other parts.
 * <li>The changes of a new data structure to which nothing refers are not listed.
 * </ul>
 */
public interface Change {
    /** What has happened. */
    enum Kind {
        /** A key, field, cell or counter has a new value. */
        SET,
        /** Text, an element, a subdirectory, rows or columns were added. */
        INSERT,
        /** A value, text, an element, a subdirectory, rows or columns were removed. */
        REMOVE,
        /**
         * A node of a tree was moved. That is two changes: one with the old path and {@link #before}, and one with the
         * new path and {@link #after}.
         */
        MOVE,
        /** Text or a marker has other properties. */
        FORMAT,
        /** An interval of a string was added, changed or deleted. */
        INTERVAL,
        /** A tree has a new schema, or a part was added to an existing document. */
        SCHEMA,
        /**
         * A data structure whose changes are not described was edited, a removed node was edited, or the handle of the
         * data structure at this path was stored in another part.
         */
        OTHER
    }

    /**
     * Returns the name of the part in the document's type or schema. A data structure behind a handle belongs to each
     * part that refers to it, and its changes are listed once for each such place.
     *
     * <p>If nothing refers to a data structure any more, its changes are listed at its last place. The name is empty if
     * that place is unknown. For rules, the service notes these places and keeps them in its summaries, so the name is
     * empty only if the handle was removed where the service has not noted that, for example before the document was
     * imported. The history does not read the places from summaries, so there it can be empty for any such structure.
     *
     * <p>The intervals of a collection with the label {@code part:NAME} belong to the part {@code NAME}, if the document
     * has it. Their path then begins with the part and the path of their string, like
     * {@code ["body", "part:comments", "t1"]}.
     */
    String part();

    /** Returns the keys and indexes below the part, also through handles, like {@code ["cards", "3", "description"]}. */
    List<String> path();

    /**
     * Returns the identifiers of the tree nodes on the path that have one, the outermost first and also through handles.
     * A node that the change adds, removes or moves is included. Unlike indexes, they stay the same when nodes move.
     */
    default List<String> identifiers() {
        return List.of();
    }

    /** Returns where a moved node was, in both changes of a {@link Kind#MOVE}; otherwise null. */
    default @Nullable Parent oldParent() {
        return null;
    }

    /** Returns where a moved node is now, in both changes of a {@link Kind#MOVE}; otherwise null. */
    default @Nullable Parent newParent() {
        return null;
    }

    /** Returns the handle of the data structure, which stays the same when its path changes; null if it is unknown. */
    default @Nullable Handle structure() {
        return null;
    }

    /**
     * Returns whether this lists content of a data structure that the edit has given a new place, by storing its handle
     * or by creating the part. That content may be older than the edit.
     */
    default boolean listsContent() {
        return false;
    }

    /** Returns what has happened. */
    Kind kind();

    /**
     * Returns the position of changed text, or of the first inserted or removed row or column; otherwise -1. Like the
     * indexes in the path, it refers to the state after the previous changes of the same data structure.
     */
    int position();

    /**
     * Returns what was replaced, removed or formatted, or null if there was nothing.
     *
     * @throws IllegalStateException if it is first called after the rule has returned, except for a string
     */
    @Nullable
    JsonValue before();

    /**
     * Returns what was set, inserted or formatted, or null if there is nothing.
     *
     * @throws IllegalStateException if it is first called after the rule has returned, except for a string
     */
    @Nullable
    JsonValue after();
}
