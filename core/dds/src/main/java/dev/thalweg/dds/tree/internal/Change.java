package dev.thalweg.dds.tree.internal;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A part of a commit: a new schema, or edits of the data. Edits contain no positions, so they can be applied to any
 * state, and are never rebased.
 */
final class Change {
    /** A new cell, directly after the anchor or at the start of its array. */
    record NewCell(Cell cell, @Nullable Cell anchor, Name name) {
        static NewCell of(Node array, @Nullable Cell anchor, Name name) {
            Cell cell = new Cell(array);
            name.created = cell;
            return new NewCell(cell, anchor, name);
        }
    }

    /** The names of new trees; see {@link Name#built}. */
    final List<Name> builds = new ArrayList<>(1);
    final List<NewCell> cells = new ArrayList<>(1);
    final List<Step> steps = new ArrayList<>(1);
    /** The nodes that must be in the document. Otherwise the trees and cells are created, and nothing else happens. */
    List<Node> required = List.of();
    /** Whether any concurrent commit violates the change, and whether its sender already knew of one. */
    boolean exclusive;
    boolean violated;
    /** The new schema, or null for edits of the data. */
    @Nullable
    StoredSchema schema;

    static Change of(StoredSchema schema) {
        Change change = new Change();
        change.schema = schema;
        return change;
    }

    void require(Node node) {
        if (required.isEmpty()) {
            required = new ArrayList<>();
        }
        required.add(node);
    }
}
