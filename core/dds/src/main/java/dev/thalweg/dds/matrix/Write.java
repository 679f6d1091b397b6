package dev.thalweg.dds.matrix;

import dev.thalweg.dds.sequence.internal.Stamp;
import dev.thalweg.json.JsonValue;
import org.jspecify.annotations.Nullable;

/** A write of this client to a cell that has not been sequenced. */
final class Write {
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
    /** Whether it is a part of an undo, which may come from a store. */
    boolean copies;
    /** See {@link MatrixOperation#yields}. */
    boolean yields;
    /** The value that its user has replaced. If it fills a copy, that of the line before the copy in their chain. */
    @Nullable
    JsonValue replaced;
    /** Whether it fills a copy from an earlier line of the chain than that one. */
    boolean skipsCopy;
    /** The concurrent write of another client that it replaces, if it is the oldest one of its cell or yields. */
    @Nullable
    ShownValue hidden;
    /** See {@link MatrixOperation#fills}. */
    @Nullable
    Axis fills;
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
}
