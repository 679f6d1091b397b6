package dev.thalweg.dds.matrix;

import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.internal.Original;
import dev.thalweg.dds.sequence.internal.SequenceEdit;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonLimits;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.internal.JsonDepth;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A table whose rows and columns can be inserted and removed while others write to its cells. Local edits apply
 * optimistically. A write stays with its row and column wherever these move, and is lost if one of them is removed.
 * Of concurrent writes to a cell the last one wins, or the first one after {@link #switchSetCellPolicy}.
 *
 * <p>Positions start at 0. A cell is empty or has any JSON value except null. Empty cells take no memory.
 *
 * <p>An edit throws an {@link IllegalArgumentException} if it is outside the matrix, invalid or too large, and an
 * {@link IllegalStateException} if the channel does not accept edits. Nothing is changed or sent then. An empty edit
 * does nothing.
 *
 * <p>Compatible with Fluid's SharedMatrix.
 *
 * <p>An undo or a restore is one batch, which can have 32 MiB. Each filled cell that it restores takes 200 to 280 bytes
 * in addition to its value. A larger undo throws an error with the size and the limit, changes nothing, and stays on
 * the stack.
 *
 * <p>The undo of a write puts the previous value back, unless the cell has got another value since, or its row or
 * column is gone. The undo of an insertion removes the inserted rows or columns that still exist. The undo of a removal
 * inserts new rows or columns with the latest values of the removed ones. If two users have removed the same row, only
 * the first removal can be undone.
 *
 * <p>The command {@code export --values} and the console show a matrix as {@code rowCount}, {@code colCount} and the
 * filled {@code cells} as {@code [row, col, value]}.
 */
public final class SharedMatrix extends SharedObject<MatrixOperation, MatrixEvent> {
    /** The channel type. */
    public static final ChannelType<SharedMatrix> TYPE = ChannelType.of(
            "https://graph.microsoft.com/types/sharedmatrix", "0.1",
            (id, replica) -> new SharedMatrix(id, new MatrixKernel()),
            (id, replica, summary) -> new SharedMatrix(id, MatrixSummary.read(summary)));

    /* A summary nests each value in six arrays. */
    private static final int MAX_DEPTH = JsonLimits.DEFAULT.maxDepth() - 6;

    private final MatrixKernel kernel;
    private final List<MatrixOperation> deferred = new ArrayList<>();

    SharedMatrix(String id, MatrixKernel kernel) {
        super(id, kernel);
        this.kernel = kernel;
        kernel.matrix = this;
    }

    @Override
    public ChannelType<SharedMatrix> type() {
        return TYPE;
    }

    /** Returns the number of rows. */
    public int rowCount() {
        return kernel.rows.sequence.length();
    }

    /** Returns the number of columns. */
    public int colCount() {
        return kernel.columns.sequence.length();
    }

    /**
     * Returns the value of a cell, or null if it is empty.
     *
     * @throws IllegalArgumentException if it is outside the matrix
     */
    public @Nullable JsonValue getCell(int row, int col) {
        requireCell(row, col);
        Line line = kernel.rows.find(row);
        Line column = line == null ? null : kernel.columns.find(col);
        return line == null || column == null ? null : Cells.shown(Cells.get(line, column));
    }

    /** Sets the value of a cell, or clears it for null. */
    public void setCell(int row, int col, @Nullable JsonValue value) {
        requireCell(row, col);
        requireValue(value);
        write(row, col, value);
    }

    private void write(int row, int col, @Nullable JsonValue value) {
        // An import into a new matrix needs neither operations nor events.
        if (attached() || hasListeners() || hasObserver()) {
            send(writing(row, col, value));
        } else {
            Cells.put(kernel.rows.open(row), kernel.columns.open(col), value);
        }
    }

    /**
     * Sets a rectangle of cells, row by row. Its last row may be incomplete. Each cell is an operation of its own;
     * they are one undo step, and listeners are notified after all of them. If a value is too large to be sent, those
     * before it have been set, unless the call is in a transaction.
     *
     * @param width  the number of its columns
     * @param values null clears a cell
     */
    public void setCells(int rowStart, int colStart, int width, List<? extends @Nullable JsonValue> values) {
        if (values.isEmpty()) {
            return;
        }
        if (width < 1) {
            throw new IllegalArgumentException("the width must be at least 1, was " + width);
        }
        requireRange(kernel.rows, rowStart, (values.size() - 1) / width + 1);
        requireRange(kernel.columns, colStart, width);
        values.forEach(SharedMatrix::requireValue);
        withoutListeners(() -> {
            int index = 0;
            for (JsonValue value : values) {
                write(rowStart + index / width, colStart + index % width, value);
                index++;
            }
        });
    }

    /** Inserts empty rows before a position, which may be {@link #rowCount}. */
    public void insertRows(int start, int count) {
        insert(kernel.rows, start, count);
    }

    /** Removes rows with their cells. Rows that others insert among them concurrently stay. */
    public void removeRows(int start, int count) {
        remove(kernel.rows, start, count);
    }

    /** Inserts empty columns before a position, which may be {@link #colCount}. */
    public void insertCols(int start, int count) {
        insert(kernel.columns, start, count);
    }

    /** Removes columns with their cells. Columns that others insert among them concurrently stay. */
    public void removeCols(int start, int count) {
        remove(kernel.columns, start, count);
    }

    /**
     * Lets the first of concurrent writes to a cell win. The authors of the others get a {@link MatrixEvent.Conflict}.
     * It sends nothing: the policy changes for all clients, and for good, when this client's next write is sequenced.
     *
     * <p>A write is then accepted only if its author had seen the cell's latest write, or made it. Writes from before
     * the change protect no cell.
     */
    public void switchSetCellPolicy() {
        kernel.switching = true;
        if (!attached() && kernel.switchedAt == MatrixKernel.NEVER) {
            kernel.switchedAt = 0;
        }
    }

    /** Returns whether the first writer wins, or will after this client's next write. */
    public boolean firstWriterWins() {
        return kernel.firstWriterWins();
    }

    @Override
    protected void bound() {
        kernel.resend = write -> afterMessage(() -> resend(write));
        kernel.reference = this::reference;
    }

    /** {@inheritDoc} Notifies listeners of the edits of a group that were applied before an invalid one. */
    @Override
    protected void closed(String reason) {
        tell(kernel.events.take());
    }

    private void insert(Axis axis, int start, int count) {
        requireRange(axis, start, 0);
        if (count < 0) {
            throw new IllegalArgumentException("the count must be at least 0, was " + count);
        }
        axis.requireRoom(count);
        if (count > 0) {
            Original name = ChannelDriver.currentEdit(this).context().names().apply(start);
            send(new MatrixOperation(axis, List.of(axis.insertion(start, count, name))));
        }
    }

    private void remove(Axis axis, int start, int count) {
        requireRange(axis, start, count);
        if (count > 0) {
            send(new MatrixOperation(axis, List.of(new SequenceEdit.Remove(start, start + count))));
        }
    }

    MatrixOperation writing(int row, int col, @Nullable JsonValue value) {
        return new MatrixOperation(row, col, value, kernel.firstWriterWins());
    }

    /** Runs edits as one undo step, and notifies listeners afterwards. */
    void withoutListeners(Runnable edits) {
        kernel.events.hold();
        try {
            ChannelDriver.currentEdit(this).inOneStep(edits);
        } finally {
            kernel.events.release();
            tell(kernel.events.take());
        }
    }

    /**
     * Submits an operation.
     *
     * <p>While a batch of another client is applied, new operations refer to the state before it, in which their
     * positions would be wrong. An empty operation then holds the place, and the edit follows after the batch.
     */
    void send(MatrixOperation operation) {
        operation.matrix = this;
        if (deferred.isEmpty() && (reference() >= kernel.lastRemote || !attached())) {
            submit(operation);
            return;
        }
        operation.deferred = true;
        try {
            submit(operation, () -> deferred.add(operation));
        } finally {
            if (!deferred.isEmpty() && deferred.get(0) == operation) {
                afterMessage(this::sendDeferred);
            }
        }
    }

    private void resend(Write write) {
        int row = write.row.position();
        int column = write.column.position();
        if (writable() && row >= 0 && column >= 0) {
            MatrixOperation operation = writing(row, column, write.value);
            operation.fills = write.fills();
            // It is no new step for undo.
            operation.reverts = true;
            send(operation);
        }
    }

    private void sendDeferred() {
        for (MatrixOperation placeholder : deferred) {
            boolean rolledBack = placeholder.write == null && placeholder.stamps.isEmpty();
            MatrixOperation operation = placeholder.takeOver(kernel.rows);
            if (!rolledBack) {
                ChannelDriver.of(this).resubmit(operation);
            }
        }
        deferred.clear();
    }

    private void requireCell(int row, int col) {
        if (row < 0 || row >= rowCount() || col < 0 || col >= colCount()) {
            throw new IllegalArgumentException("the cell in row " + row + " and column " + col
                    + " is outside the matrix of " + rowCount() + " rows and " + colCount() + " columns");
        }
    }

    private static void requireRange(Axis axis, int start, int count) {
        int length = axis.sequence.length();
        if (start < 0 || start > length) {
            throw new IllegalArgumentException(
                    "the first " + axis.noun() + " must be from 0 to " + length + ", was " + start);
        }
        if (count < 0 || count > length - start) {
            throw new IllegalArgumentException("the number of " + axis.noun() + "s from " + start
                    + " on must be from 0 to " + (length - start) + ", was " + count);
        }
    }

    private static void requireValue(@Nullable JsonValue value) {
        if (value == JsonNull.NULL) {
            throw new IllegalArgumentException("a cell cannot have the value null, which summaries read as empty");
        }
        if (value instanceof JsonArray || value instanceof JsonObject) {
            JsonDepth.require(value, MAX_DEPTH);
        }
    }
}
