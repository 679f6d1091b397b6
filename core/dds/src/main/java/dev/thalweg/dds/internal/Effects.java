package dev.thalweg.dds.internal;

import dev.thalweg.json.JsonValue;
import org.jspecify.annotations.Nullable;

/**
 * Learns what one operation writes and destroys. A place is a key, a field, a cell or a subdirectory, and is named by
 * equal objects in all calls of one kernel. A place that holds a node or a subdirectory has an empty object as its value.
 */
public interface Effects {
    /** Returns whether the operation can have missed an edit. If not, only {@link #writes} has to be called. */
    boolean isLate();

    /** Returns whether another client has put a value into a place that the operation's author has not seen. */
    boolean isUnseen(Object place);

    /** Returns whether the operation may replace an unseen object that has only been assigned, as it may a number. */
    boolean lastAssignmentWins();

    /** The operation gives a place a value, or empties it. */
    void writes(Object place, @Nullable JsonValue value);

    /** The operation adds or changes content that no other operation can replace unseen. */
    default void adds() {
        writes(true, JsonValue.of(true));
    }

    /** The operation takes a node out of its array. That is no write, but tells who has done it. */
    default void detaches(Object node) {}

    /** The following removals are those of one node, or of the content of one field. */
    default void at(Object nodeOrField) {}

    /** The step for a node or a field is late because of the last write of a place, or the removal of a node. */
    default void meets(Object nodeOrField, Object place) {}

    /** The operation replaces a plain value. The last write wins, so only the structures behind its handles can be lost. */
    void replaces(Object place, @Nullable JsonValue value);

    /** The operation removes a place, with its value. */
    void removes(Object place, @Nullable JsonValue value);

    /** The operation removes a node with an identifier, which edits in other places can be about. */
    void removesNode(String identifier);

    /**
     * The operation does not have the effect that its author has seen. It moves a node out of the document, because the
     * destination is removed or is now inside that node. Or it is an obliterate that shifts its author's next edits.
     */
    void strands();

    /**
     * The operation moves or removes a node that another client has moved elsewhere, or has removed.
     *
     * @param removes whether the node is removed after all pending operations
     */
    void overrides(boolean removes);

    /**
     * A pending operation, and what learns its effects.
     */
    record Of(ChannelOperation operation, Effects effects) {}
}
