package dev.thalweg.dds.internal;

import dev.thalweg.json.JsonValue;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Receives the changes of one data structure. Paths begin inside it. */
public interface ChangeSink {
    /** The kinds of changes, as in {@code dev.thalweg.rules.Change}. */
    enum Kind {
        SET, INSERT, REMOVE, MOVE, FORMAT, INTERVAL, SCHEMA, OTHER
    }

    /** A value that is computed on request, before the next operation is applied. */
    @FunctionalInterface
    interface Value {
        /** No value. */
        Value NONE = () -> null;

        /** Returns a value that is known already. */
        static Value of(@Nullable JsonValue value) {
            return () -> value;
        }

        /** Returns the value, or null if there is none. */
        @Nullable
        JsonValue get();
    }

    /** A path in a tree, with the identifiers of the nodes on it that have one, the outermost first. */
    record Position(List<String> path, List<String> identifiers) {}

    /** The old and the new parent of a moved node. */
    record Move(Position from, Position to) {}

    /**
     * Receives a change.
     *
     * @param position in a string, or among the rows or columns of a matrix; otherwise -1
     */
    default void changed(Kind kind, List<String> path, int position, Value before, Value after) {}

    /**
     * Receives a change of a tree.
     *
     * @param repeated whether it is that of a field, and only repeats a part of an earlier one that has replaced a node
     */
    default void changedNode(Kind kind, Position at, Value before, Value after, @Nullable Move move,
            boolean repeated) {
        changed(kind, at.path(), -1, before, after);
    }

    /**
     * Receives a value that may contain handles, when it is stored or erased. A new value is stored before the one that
     * it replaces is erased.
     *
     * @param place equal in all calls for one place in the structure, wherever that moves
     * @param times how often the value is added to the place; negative if it is erased
     * @param path  returns the path of the place: the current one, or the last one if the value is erased
     */
    default void stored(Object place, JsonValue value, int times, Supplier<List<String>> path) {}

    /**
     * Receives the current path of a node of a tree that must be checked against a type.
     *
     * @param whole true if the node is new there or is missing; false if it is an array that has lost or moved elements
     */
    default void placed(List<String> path, boolean whole) {}

    /** Receives the reason why the effect of an operation cannot be described completely. */
    default void refused(String reason) {}

    /** Reports that a key, field or cell has a new value or none. */
    default void replaced(Object place, List<String> path, @Nullable JsonValue before, @Nullable JsonValue after) {
        if (before != null || after != null) {
            changed(after == null ? Kind.REMOVE : Kind.SET, path, -1, Value.of(before), Value.of(after));
        }
        if (after != null) {
            stored(place, after, 1, () -> path);
        }
        if (before != null) {
            stored(place, before, -1, () -> path);
        }
    }
}
