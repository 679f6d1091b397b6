package dev.thalweg.dds.matrix;

import dev.thalweg.dds.sequence.internal.Stamp;
import dev.thalweg.json.JsonValue;
import org.jspecify.annotations.Nullable;

/** A write of this client to a cell that has not been sequenced. */
final class Write {
    /** Why a write is made. */
    sealed interface Purpose {}

    /** An edit of the user. */
    record Edit() implements Purpose {}

    /**
     * An undo or a redo of a write. It may come from a store.
     *
     * @param yields see {@link MatrixOperation#yields}
     */
    record Revert(boolean yields) implements Purpose {}

    /**
     * Gives the copy that an undo has inserted a value of its original.
     *
     * @param axis      that of both lines
     * @param skipsCopy whether the value comes from an earlier line of their chain than the one before the copy
     */
    record Fill(Axis axis, boolean skipsCopy) implements Purpose {}

    private static final Purpose EDIT = new Edit();

    Purpose purpose = EDIT;
    Line row;
    Line column;
    /** Null if it clears the cell. */
    @Nullable
    JsonValue value;
    /** The newest pending edits of rows and of columns when it was made. */
    @Nullable
    Stamp afterRows;
    @Nullable
    Stamp afterColumns;
    /** Whether another client has written first, so that this write is no longer shown. */
    boolean lost;
    /** Whether no operation has it, because its row or column is removed. */
    boolean unsent;
    /** Whether it has been found that another client has removed its row or column. */
    boolean deleted;
    /** The value that its user has replaced. If it fills a copy, that of the line before the copy in their chain. */
    @Nullable
    JsonValue replaced;
    /** The concurrent write of another client that it replaces, if it is the oldest one of its cell or yields. */
    @Nullable
    ShownValue hidden;
    /** Whether it is over: acknowledged, taken back, or dropped with the copy that it has filled. */
    boolean done;
    /** The reference sequence number with which it was sent last. */
    int reference;
    /** The neighbours among the writes to its cell. */
    @Nullable
    Write older;
    @Nullable
    Write newer;
    /** If it is a part of an undo, the value that it brings back. */
    @Nullable
    ShownValue restores;
    /** Once it has been withdrawn, what the cell would have shown without it. */
    @Nullable
    ShownValue withdrawnFor;

    Write(Line row, Line column, @Nullable JsonValue value) {
        this.row = row;
        this.column = column;
        this.value = value;
        afterRows = row.lines.axis.sequence.newestPending();
        afterColumns = column.lines.axis.sequence.newestPending();
    }

    boolean isEdit() {
        return purpose instanceof Edit;
    }

    boolean yields() {
        return purpose instanceof Revert revert && revert.yields;
    }

    /** Returns the axis of the copy that it fills, or null. */
    @Nullable
    Axis fills() {
        return purpose instanceof Fill fill ? fill.axis : null;
    }

    /** Returns whether its cell is gone for good. */
    boolean forgotten() {
        return row.forgotten() || column.forgotten();
    }

    /** Takes it out of its cell, and returns the value that is shown afterwards. */
    @Nullable
    JsonValue remove() {
        Cell cell = Cells.open(row, column);
        cell.remove(this);
        Cells.close(row, column, cell);
        return cell.shown();
    }
}
