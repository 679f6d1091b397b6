package dev.thalweg.dds.matrix;

import dev.thalweg.dds.ChannelEvent;
import dev.thalweg.json.JsonValue;
import org.jspecify.annotations.Nullable;

/**
 * A change of a {@link SharedMatrix}. Positions refer to the state after the previous event. All listeners receive the
 * events in that order, also if one of them edits the matrix; the matrix can then be ahead of the event. A value of
 * null stands for an empty cell.
 */
public sealed interface MatrixEvent extends ChannelEvent {
    /**
     * Rows were removed or inserted at a position. One of the two counts is 0. Inserted rows are empty. If they
     * return with values, a {@link CellChanged} follows for each.
     */
    record RowsChanged(int start, int removed, int inserted, boolean local) implements MatrixEvent {}

    /** Columns were removed or inserted, like the rows of {@link RowsChanged}. */
    record ColsChanged(int start, int removed, int inserted, boolean local) implements MatrixEvent {}

    /** A cell was written, possibly with the value that it had. */
    record CellChanged(int row, int col, @Nullable JsonValue value, boolean local) implements MatrixEvent {}

    /**
     * The first writer wins, and another client's write to a cell was sequenced before this client's pending ones. It
     * follows the {@link CellChanged}.
     *
     * @param conflictingValue what this client showed before
     */
    record Conflict(int row, int col, @Nullable JsonValue currentValue, @Nullable JsonValue conflictingValue)
            implements
                MatrixEvent {
        @Override
        public boolean local() {
            return false;
        }
    }
}
