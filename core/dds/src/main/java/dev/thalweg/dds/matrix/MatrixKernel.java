package dev.thalweg.dds.matrix;

import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.internal.ChangeSink;
import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.internal.ChannelOperation;
import dev.thalweg.dds.internal.DeletingKernel;
import dev.thalweg.dds.internal.Describer;
import dev.thalweg.dds.internal.EarlierView;
import dev.thalweg.dds.internal.Effects;
import dev.thalweg.dds.internal.IndependentKernel;
import dev.thalweg.dds.internal.OperationContext;
import dev.thalweg.dds.internal.PositionalKernel;
import dev.thalweg.dds.internal.RemovingKernel;
import dev.thalweg.dds.internal.UndoKernel;
import dev.thalweg.dds.internal.Undoable;
import dev.thalweg.dds.internal.Withdrawal;
import dev.thalweg.dds.sequence.internal.ConcurrentEdits;
import dev.thalweg.dds.sequence.internal.History;
import dev.thalweg.dds.sequence.internal.OrderedEvents;
import dev.thalweg.dds.sequence.internal.Reordering;
import dev.thalweg.dds.sequence.internal.Sequence;
import dev.thalweg.dds.sequence.internal.SequenceEdit;
import dev.thalweg.dds.sequence.internal.Stamp;
import dev.thalweg.dds.sequence.internal.Survivors;
import dev.thalweg.dds.sequence.internal.Tracked;
import dev.thalweg.dds.sequence.internal.View;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.storage.SummaryNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of a matrix. Rows and columns are two sequences whose lines have an identity, and a cell belongs to
 * a pair of lines. A write is read in the view of its sender, so it finds its cell wherever that has moved.
 */
/*
 * A client without a store does not resubmit a write to a row or column that one of its later pending edits removes. It
 * sends the write if that removal is rejected. The writes of an undo or redo are always resubmitted, so that they are
 * rejected together with its removals.
 */
final class MatrixKernel
        implements
        IndependentKernel<MatrixOperation, MatrixEvent>,
        UndoKernel<MatrixEvent>,
        PositionalKernel,
        DeletingKernel,
        RemovingKernel,
        EarlierView.Source,
        Describer.Source, Survivors.Source {
    /** The value of {@link #switchedAt} while the last writer wins. */
    static final int NEVER = -1;

    final OrderedEvents<MatrixEvent> events = new OrderedEvents<>();
    final Cells cells = new Cells();
    final Axis rows;
    final Axis columns;
    final PendingCells pending;
    /** The sequence number since which the first writer wins. */
    int switchedAt = NEVER;
    /** Whether this client's writes switch the policy. */
    boolean switching;
    /** Returns the reference sequence number of an operation that is sent now. */
    IntSupplier reference = () -> 0;
    /** Submits a write that no operation has. */
    Consumer<Write> resend = write -> {};
    /** The sequence number of the last operation of another client. */
    int lastRemote;
    /** Receives the row and the column of a sequenced write before it is applied. */
    @Nullable
    BiConsumer<Line, Line> writing;
    /** The matrix that has this kernel. */
    @Nullable
    SharedMatrix matrix;
    /** The view that notes what the current message erases, if there is one. */
    @Nullable
    EarlierMatrix earlier;
    /** What learns the effects of the operation that is being applied, if anything does. */
    @Nullable
    Effects effects;
    private @Nullable RecentWrites recent;
    /* Whether this client causes the current changes. */
    private boolean local;
    /* Whether writes are sent again although a later pending edit removes their line. Fluid's clients omit them. */
    private boolean stored;
    /* The sequence number of the last removal of another client. */
    private int removedAt = NEVER;

    MatrixKernel() {
        this(Sequence.NODE_CAPACITY);
    }

    MatrixKernel(int nodeCapacity) {
        rows = new Axis(this, cells, true, nodeCapacity);
        columns = new Axis(this, cells, false, nodeCapacity);
        pending = new PendingCells(this, rows, columns);
    }

    boolean firstWriterWins() {
        return switching || switchedAt != NEVER;
    }

    @Override
    public MatrixOperation read(JsonValue contents) throws ProtocolException {
        MatrixOperation operation = MatrixCodec.read(contents, rows, columns);
        // Until it is applied, it can be recorded for undo.
        operation.matrix = matrix;
        return operation;
    }

    @Override
    public MatrixOperation restore(JsonValue contents, int at) throws ProtocolException {
        MatrixOperation operation = read(contents);
        operation.restored = true;
        return operation;
    }

    @Override
    public void keepHiddenEdits() {
        stored = true;
    }

    /** {@inheritDoc} Only writes can be: an edit of a row crosses all columns. */
    @Override
    public boolean isApart(List<JsonValue> batch, String clientId, int reference) throws ProtocolException {
        ConcurrentEdits ofRows = new ConcurrentEdits(rows.sequence, clientId, reference, List.of());
        ConcurrentEdits ofColumns = new ConcurrentEdits(columns.sequence, clientId, reference, List.of());
        for (JsonValue contents : batch) {
            MatrixOperation operation = read(contents);
            if (operation.axis != null || ofRows.isNear(operation.row) || ofColumns.isNear(operation.column)) {
                return false;
            }
        }
        return true;
    }

    @Override
    public void mark() {
        Reordering.mark(rows.sequence);
        Reordering.mark(columns.sequence);
    }

    @Override
    public @Nullable Translation translationFrom(PositionalKernel original) {
        Reordering rowOrder = Reordering.of(((MatrixKernel) original).rows.sequence, rows.sequence);
        Reordering columnOrder = Reordering.of(((MatrixKernel) original).columns.sequence, columns.sequence);
        return rowOrder == null || columnOrder == null ? null : contents -> {
            MatrixOperation operation = read(contents);
            operation.edits = (operation.axis == rows ? rowOrder : columnOrder).apply(operation.edits);
            operation.row = rowOrder.unit(operation.row);
            operation.column = columnOrder.unit(operation.column);
            return operation.toJson();
        };
    }

    @Override
    public List<MatrixEvent> detached(MatrixOperation operation) {
        Axis axis = operation.axis;
        if (axis == null) {
            Line row = rows.open(operation.row);
            Line column = columns.open(operation.column);
            record(operation, row, column);
            Cells.put(row, column, operation.value);
            events.add(new MatrixEvent.CellChanged(operation.row, operation.column, operation.value, true));
        } else {
            int now = axis.sequence.positions().sequenceNumber();
            edit(operation, axis, now);
            operation.stamps.forEach(stamp -> axis.sequence.acknowledge(stamp, "", now, now));
            axis.sequence.advance(now);
        }
        return events.take();
    }

    @Override
    public List<MatrixEvent> local(MatrixOperation operation) {
        boolean undoes = matrix != null && ChannelDriver.currentEdit(matrix).context().undoes() > 0;
        Axis axis = operation.axis;
        if (axis != null) {
            edit(operation, axis, reference.getAsInt());
            operation.stamps.forEach(stamp -> stamp.undoes = undoes);
            return events.take();
        }
        Write write = new Write(rows.open(operation.row), columns.open(operation.column), operation.value);
        record(operation, write.row, write.column);
        operation.write = write;
        write.reference = reference.getAsInt();
        pending.add(write, operation, undoes);
        events.add(new MatrixEvent.CellChanged(operation.row, operation.column, operation.value, true));
        return events.take();
    }

    private static void record(MatrixOperation operation, Line row, Line column) {
        if (operation.revertible != null) {
            operation.revertible.add(row, column, ShownValue.of(Cells.get(row, column)), operation);
        }
    }

    /* Counts the lines of an edit that is about to be applied, and records it if it can be undone. */
    private static @Nullable Tracked track(MatrixOperation operation, Axis axis, SequenceEdit edit) {
        axis.count(edit);
        return operation.revertible == null ? null : operation.revertible.add(axis, edit);
    }

    private void edit(MatrixOperation operation, Axis axis, int at) {
        local = true;
        operation.stamps = new ArrayList<>(operation.edits.size());
        for (SequenceEdit edit : operation.edits) {
            operation.stamps.add(axis.sequence.local(edit, at, track(operation, axis, edit)));
        }
    }

    @Override
    public List<MatrixEvent> sequenced(MatrixOperation operation, OperationContext context, boolean own) {
        local = false;
        pending.sequencing();
        String clientId = context.clientId();
        int seen = context.referenceSequenceNumber();
        Axis axis = operation.axis;
        Write write = operation.write;
        Undoable undoable = operation.revertible == null ? null : operation.revertible.undoable();
        if (own && undoable != null) {
            undoable.sequenced(context.sequenceNumber());
        } else if (!own && matrix != null) {
            ChannelDriver.restores(matrix).received(clientId, undoable);
            operation.matrix = null;
        }
        if (axis != null && own) {
            operation.stamps
                    .forEach(stamp -> axis.sequence.acknowledge(stamp, clientId, seen, context.sequenceNumber()));
        } else if (axis != null) {
            axis.sequence.copies.restoring = matrix != null && ChannelDriver.restores(matrix).by(clientId) != null;
            for (SequenceEdit edit : operation.edits) {
                axis.sequence.remote(edit, clientId, seen, context.sequenceNumber(), track(operation, axis, edit));
                removedAt = edit instanceof SequenceEdit.Remove ? context.sequenceNumber() : removedAt;
                if (effects != null && edit instanceof SequenceEdit.Insert) {
                    effects.writes(axis, JsonObject.EMPTY);
                }
            }
        } else if (write != null) {
            write.done = true;
            written(write.row, write.column, operation, context);
        } else {
            Line row = rows.open(operation.row, rows.sequence.view(clientId, seen));
            Line column = columns.open(operation.column, columns.sequence.view(clientId, seen));
            written(row, column, operation, context);
        }
        if (axis != null && matrix != null) {
            axis.sequence.copies.report(ChannelDriver.restores(matrix), clientId, operation.edits);
        }
        effects = null;
        lastRemote = own ? lastRemote : context.sequenceNumber();
        advance(context.minimumSequenceNumber());
        return events.take();
    }

    private void advance(int minimum) {
        int needed = pending.advance(minimum);
        rows.sequence.advance(needed);
        columns.sequence.advance(needed);
        cells.advance(minimum);
    }

    @Override
    public Reconciled<MatrixEvent> reconcile() {
        local = false;
        return new Reconciled<>(pending.reconcile(), events::take);
    }

    private void written(Line row, Line column, MatrixOperation operation, OperationContext context) {
        if (operation.firstWriterWins && switchedAt == NEVER) {
            switchedAt = context.sequenceNumber();
        }
        if (recent != null) {
            recent.add(row, column, context);
        }
        if (row.forgotten() || column.forgotten()) {
            return;
        }
        if (effects != null) {
            MatrixEffects.write(row, column, operation.value, effects);
        }
        if (writing != null) {
            writing.accept(row, column);
        }
        Write own = operation.write;
        if (own == null) {
            // The undo of a restore removes its new lines with their values, and that removal can be cancelled.
            int seen = context.referenceSequenceNumber();
            if (operation.revertible != null && !row.lines.isNewer(row.index, seen)
                    && !column.lines.isNewer(column.index, seen)) {
                record(operation, row, column);
            }
            if (operation.fills == null && matrix != null
                    && ChannelDriver.restores(matrix).by(context.clientId()) == null) {
                row.written(column);
                column.written(row);
            }
            pending.remoteWrite(row, column, operation.value);
            if (earlier != null) {
                earlier.writing(row, column);
            }
        }
        if (switchedAt == NEVER && !(Cells.get(row, column) instanceof Cell)) {
            Cells.put(row, column, operation.value);
            changed(row, column, operation.value);
            return;
        }
        Cell cell = Cells.open(row, column);
        JsonValue before = cell.shown();
        if (own != null) {
            cell.acknowledge(own);
        }
        boolean accepted = cell.accepts(context.clientId(), context.referenceSequenceNumber());
        if (accepted) {
            cell.value = operation.value;
            if (own == null) {
                cell.hide(cell.value, null);
            }
        }
        if (accepted && switchedAt != NEVER) {
            cells.protect(row, column, context.clientId(), context.sequenceNumber());
            if (own == null) {
                cell.losePendingWrites();
                MatrixEvent.CellChanged event = changed(row, column, cell.value);
                if (event != null && cell.newest != null) {
                    events.add(new MatrixEvent.Conflict(event.row(), event.col(), cell.value, before));
                }
                return;
            }
        }
        if (!Objects.equals(before, cell.shown())) {
            changed(row, column, cell.shown());
        }
        Cells.close(row, column, cell);
    }

    /* Reports a change, unless the cell is not shown. */
    MatrixEvent.@Nullable CellChanged changed(Line row, Line column, @Nullable JsonValue value) {
        int rowPosition = row.position();
        int columnPosition = rowPosition < 0 ? -1 : column.position();
        if (columnPosition < 0) {
            return null;
        }
        MatrixEvent.CellChanged event = new MatrixEvent.CellChanged(rowPosition, columnPosition, value, local);
        events.add(event);
        return event;
    }

    void changed(Axis axis, int start, int removed, int inserted) {
        events.add(axis.rows ? new MatrixEvent.RowsChanged(start, removed, inserted, local)
                : new MatrixEvent.ColsChanged(start, removed, inserted, local));
    }

    @Override
    public List<MatrixEvent> rollback(MatrixOperation operation) {
        local = true;
        Write write = operation.write;
        if (write != null && !write.done) {
            write.done = true;
            if (!write.forgotten()) {
                changed(write.row, write.column, write.remove());
            }
        }
        Axis axis = operation.axis;
        for (int i = operation.stamps.size() - 1; i >= 0 && axis != null; i--) {
            axis.sequence.rollback(operation.stamps.get(i));
        }
        operation.write = null;
        operation.stamps = List.of();
        if (operation.revertible != null) {
            operation.revertible.discard();
            operation.revertible.undoable().rolledBack();
        }
        return events.take();
    }

    @Override
    public Withdrawal<MatrixOperation, MatrixEvent> withdrawal() {
        return new MatrixWithdrawal(this);
    }

    @Override
    public boolean isIndependent(MatrixOperation operation) {
        return operation.write != null;
    }

    @Override
    public List<MatrixEvent> dropOldest(MatrixOperation operation) {
        Write write = operation.write;
        if (write != null && !write.forgotten()
                && Cells.get(write.row, write.column) instanceof Cell cell) {
            write.withdrawnFor = ShownValue.of(cell, write.older);
            if (write.newer != null) {
                write.newer.replaced = write.replaced;
            }
        }
        return rollback(operation);
    }

    @Override
    public EarlierView earlierView(SharedObject<?, ?> object, int sequenceNumber) {
        earlier = new EarlierMatrix(this, sequenceNumber);
        return earlier;
    }

    @Override
    public void describe(ChannelOperation operation, Effects found) {
        Write write = ((MatrixOperation) operation).write;
        if (write == null) {
            MatrixEffects.removedBy((MatrixOperation) operation).forEach(line -> MatrixEffects.removal(line, found));
        } else if (!write.done && !write.lost && !write.forgotten()) {
            MatrixEffects.write(write.row, write.column, write.value, found);
        }
    }

    @Override
    public void receiving(ChannelOperation operation, Effects found) {
        effects = found;
    }

    @Override
    public List<Object> targets(ChannelOperation operation) {
        return MatrixEffects.targets((MatrixOperation) operation);
    }

    @Override
    public void watchOverwrites() {
        recent = recent == null ? new RecentWrites() : recent;
    }

    @Override
    public boolean hasOverwritten() {
        return recent != null && recent.overwrote;
    }

    @Override
    public boolean hasDeleted(int sequenceNumber) {
        return removedAt == sequenceNumber;
    }

    @Override
    public void findDeleted(int sequenceNumber, List<ChannelOperation> pending,
            BiConsumer<ChannelOperation, BooleanSupplier> found) {
        for (ChannelOperation operation : pending) {
            Write write = ((MatrixOperation) operation).write;
            // The view in which it was made ignores this client's later removals.
            if (write != null && write.value != null && !write.deleted && !write.done
                    && (write.row.isRemovedAfter(write.afterRows) || write.column.isRemovedAfter(write.afterColumns)
                            || write.isEdit() && (write.row.isSuperseded() || write.column.isSuperseded()))) {
                write.deleted = true;
                // It goes to the copy if the removal is undone before it is resubmitted.
                found.accept(operation, () -> write.deleted);
            }
        }
    }

    @Override
    public boolean lacksPlace(ChannelOperation operation) {
        Write write = ((MatrixOperation) operation).write;
        return write != null && write.value != null && write.isEdit()
                && (write.row.newest().position() < 0 || write.column.newest().position() < 0);
    }

    @Override
    public @Nullable MatrixOperation resubmit(MatrixOperation operation) {
        if (operation.deferred || operation.ready) {
            operation.ready = false;
            return operation;
        }
        Write write = operation.write;
        if (write == null) {
            Axis axis = Objects.requireNonNull(operation.axis);
            operation.edits = new ArrayList<>();
            for (Stamp stamp : operation.stamps) {
                addFromLeft(axis.sequence.resubmit(stamp, reference.getAsInt()), operation);
                pending.resubmitted(axis, stamp);
            }
            return pending.withAdded(operation);
        }
        if (write.done) {
            return null;
        }
        int row = rows.sequence.positions().position(write.row.lines, write.row.index, View.after(write.afterRows));
        int column = columns.sequence.positions().position(write.column.lines, write.column.index,
                View.after(write.afterColumns));
        // An undo clears the cells of a line before it removes that. If it is rejected, these writes must go with it.
        boolean keepsHidden = stored || operation.restored || operation.reverts;
        if (keepsHidden ? row < 0 || column < 0 : write.row.position() < 0 || write.column.position() < 0) {
            // The write stays in its cell, where an undo or a rejection of the removal finds it.
            write.unsent = true;
            return null;
        }
        if (write.lost) {
            write.done = true;
            write.remove();
            return null;
        }
        write.deleted &= write.row.isSuperseded() || write.column.isSuperseded();
        write.reference = reference.getAsInt();
        operation.value = write.value;
        operation.fills = write.fills();
        operation.yields = write.yields();
        operation.row = row;
        operation.column = column;
        operation.firstWriterWins |= firstWriterWins();
        return operation;
    }

    /* The sequence lists the parts of a removal from the right. Fluid's clients send and report them from the left. */
    private static void addFromLeft(List<SequenceEdit> edits, MatrixOperation operation) {
        int removed = 0;
        for (int i = edits.size() - 1; i >= 0; i--) {
            if (edits.get(i) instanceof SequenceEdit.Remove part) {
                operation.edits.add(new SequenceEdit.Remove(part.start() - removed, part.end() - removed));
                removed += part.end() - part.start();
            } else {
                operation.edits.add(edits.get(edits.size() - 1 - i));
            }
        }
    }

    @Override
    public SummaryNode.Tree summarize() {
        return MatrixSummary.write(this);
    }

    @Override
    public boolean forgetEdits(int minimumSequenceNumber) {
        boolean hadRows = rows.sequence.forgetEdits(minimumSequenceNumber);
        return columns.sequence.forgetEdits(minimumSequenceNumber) || hadRows;
    }

    @Override
    public void forgetEditsUntil(int sequenceNumber) {
        advance(sequenceNumber);
    }

    @Override
    public void restart() {
        new History(rows.sequence).restart();
        new History(columns.sequence).restart();
        cells.advance(Integer.MAX_VALUE);
        switchedAt = Math.min(switchedAt, 0);
        lastRemote = 0;
    }

    @Override
    public Describer describe(SharedObject<?, ?> object, ChangeSink sink) {
        return new MatrixChanges(this, (SharedMatrix) object, sink);
    }

    @Override
    public List<Sequence> sequences() {
        return List.of(rows.sequence, columns.sequence);
    }

    @Override
    public JsonValue snapshot() {
        int[] positions = new int[cells.columnNumbers()];
        columns.forEachShown((column, position) -> positions[column.number] = position + 1);
        List<JsonValue> filled = new ArrayList<>();
        rows.forEachShown((row, position) -> {
            TreeMap<Integer, JsonValue> values = new TreeMap<>();
            cells.forEach(row, (column, content) -> {
                JsonValue value = Cells.shown(content);
                if (value != null && positions[column.number] > 0) {
                    values.put(positions[column.number] - 1, value);
                }
            });
            values.forEach(
                    (column, value) -> filled.add(JsonArray.of(JsonValue.of(position), JsonValue.of(column), value)));
        });
        return JsonObject.builder().put("rowCount", rows.sequence.length()).put("colCount", columns.sequence.length())
                .put("cells", new JsonArray(filled)).build();
    }

    @Override
    public void check() {
        rows.sequence.check();
        columns.sequence.check();
        cells.check();
    }
}
