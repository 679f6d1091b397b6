package dev.thalweg.dds.cell;

import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.cell.internal.CellKernel;
import dev.thalweg.dds.cell.internal.CellOperation;
import dev.thalweg.dds.cell.internal.CellSummary;
import dev.thalweg.dds.internal.LazyChannelType;
import dev.thalweg.json.JsonValue;
import org.jspecify.annotations.Nullable;

/**
 * A collaborative cell with one value or none. It is last-writer-wins in the total order. Local changes apply
 * optimistically, and remote ones do not override them until they are acknowledged.
 *
 * <p>Compatible with Fluid's SharedCell.
 *
 * <p>As in Fluid, deleting an empty cell sends an operation and notifies listeners. After a rollback, this cell applies
 * remote changes immediately. Fluid's cell still waits for the acknowledgement of the rolled back operation, and
 * ignores all other clients until it writes again.
 */
public final class SharedCell extends SharedObject<CellOperation, CellEvent> {
    /** The channel type. */
    public static final ChannelType<SharedCell> TYPE = new LazyChannelType<>(ChannelType.of(
            "https://graph.microsoft.com/types/cell", "0.1",
            (id, replica) -> new SharedCell(id, new CellKernel(null)),
            (id, replica, summary) -> new SharedCell(id, new CellKernel(CellSummary.read(summary)))));

    private final CellKernel kernel;

    private SharedCell(String id, CellKernel kernel) {
        super(id, kernel);
        this.kernel = kernel;
    }

    @Override
    public ChannelType<SharedCell> type() {
        return TYPE;
    }

    /** Returns the visible value, or null if the cell is empty. */
    public @Nullable JsonValue get() {
        return kernel.get();
    }

    /** Returns whether the cell has no value. */
    public boolean empty() {
        return kernel.get() == null;
    }

    /** Returns whether the visible value results from an unacknowledged operation of this client. */
    public boolean pending() {
        return kernel.pending();
    }

    /**
     * Sets the value.
     *
     * @throws IllegalStateException if the channel does not accept edits
     */
    public void set(JsonValue value) {
        submit(new CellOperation.Set(value));
    }

    /**
     * Deletes the value. The operation is sent, and listeners are notified, even if the cell is already empty.
     *
     * @throws IllegalStateException if the channel does not accept edits
     */
    public void delete() {
        submit(new CellOperation.Delete());
    }
}
