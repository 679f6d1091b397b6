package dev.thalweg.dds.matrix;

import dev.thalweg.dds.internal.ChannelOperation;
import dev.thalweg.dds.sequence.internal.SequenceEdit;
import dev.thalweg.dds.sequence.internal.Stamp;
import dev.thalweg.json.JsonValue;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An operation on a {@link SharedMatrix}: edits of its rows or of its columns, or a write to one cell. */
public final class MatrixOperation implements ChannelOperation {
    /** What it edits, or null if it writes to a cell. */
    @Nullable
    Axis axis;
    /** The edits of the axis. After a reconnect, those that replace them. */
    List<SequenceEdit> edits = List.of();
    int row;
    int column;
    /** Null if it clears the cell. */
    @Nullable
    JsonValue value;
    boolean firstWriterWins;

    /** The matrix of a local operation. */
    @Nullable
    SharedMatrix matrix;
    /** The effects of a local operation once it has been applied. */
    List<Stamp> stamps = List.of();
    @Nullable
    Write write;
    /** Whether an empty group is sent for now; see {@link SharedMatrix#send}. */
    boolean deferred;
    /** Whether it has been rewritten for the resubmission that follows. */
    boolean ready;
    boolean reverts;
    /** For a write that reverts, the value that it brings back. */
    @Nullable
    ShownValue restores;
    /** If it writes a value of an original to the copy that an undo has inserted: the axis of these lines. */
    @Nullable
    Axis fills;
    /** Whether it is a write of an undo that is not resubmitted over a concurrent write of another client. */
    boolean yields;
    /** Whether it comes from a store, which does not say whether it reverts another one. */
    boolean restored;
    @Nullable
    Revertible revertible;

    MatrixOperation(Axis axis, List<SequenceEdit> edits) {
        this.axis = axis;
        this.edits = edits;
    }

    MatrixOperation(int row, int column, @Nullable JsonValue value, boolean firstWriterWins) {
        this.row = row;
        this.column = column;
        this.value = value;
        this.firstWriterWins = firstWriterWins;
    }

    /** Returns an operation that takes over the effects of this one, which then has none. */
    MatrixOperation takeOver(Axis any) {
        MatrixOperation successor = new MatrixOperation(row, column, value, firstWriterWins);
        successor.axis = axis;
        successor.fills = fills;
        successor.yields = yields;
        successor.stamps = stamps;
        successor.write = write;
        successor.revertible = revertible;
        axis = any;
        edits = List.of();
        stamps = List.of();
        write = null;
        deferred = false;
        return successor;
    }

    @Override
    public JsonValue toJson() {
        return MatrixCodec.write(this);
    }

    /** Returns false, because positions mean something else in another state. */
    @Override
    public boolean repeatable(boolean sent) {
        return false;
    }

    /** Returns whether the operation is one of those that {@link Revertible#revert} submits. */
    public boolean reverts() {
        return reverts;
    }

    /**
     * Returns the means to revert this operation. For undo managers, which must call it first during
     * {@link dev.thalweg.dds.internal.OperationObserver#making}.
     *
     * @throws IllegalStateException if the operation is that of another client, or has been applied without it
     */
    public Revertible revertible() {
        if (revertible == null) {
            if (matrix == null || !stamps.isEmpty() || write != null) {
                throw new IllegalStateException("only a local operation can be recorded, before it is applied");
            }
            revertible = new Revertible(matrix);
        }
        return revertible;
    }
}
