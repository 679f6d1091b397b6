package dev.thalweg.dds.matrix;

import dev.thalweg.json.JsonValue;
import org.jspecify.annotations.Nullable;

/**
 * What a cell has shown, kept for an undo.
 *
 * @param value null for an empty cell
 * @param write the pending write that has the value, or null if that is sequenced
 */
record ShownValue(@Nullable JsonValue value, @Nullable Write write) {
    /** Returns what a cell shows, given its content in {@link Cells}. */
    static ShownValue of(@Nullable Object content) {
        return content instanceof Cell cell ? of(cell, cell.newest) : new ShownValue(Cells.shown(content), null);
    }

    /** Returns what a cell would show if a write were its newest one. */
    static ShownValue of(Cell cell, @Nullable Write newest) {
        return newest == null || newest.lost ? new ShownValue(cell.value, null) : new ShownValue(newest.value, newest);
    }

    /** Returns what the cell would have shown without the writes that have been withdrawn since. */
    ShownValue remaining() {
        ShownValue shown = this;
        while (shown.write != null && shown.write.withdrawnFor != null) {
            shown = shown.write.withdrawnFor;
        }
        return shown.write == null ? shown : new ShownValue(shown.write.value, shown.write);
    }
}
