package dev.thalweg.dds.cell.internal;

import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.cell.CellEvent;
import dev.thalweg.dds.internal.ChannelOperation;
import dev.thalweg.dds.internal.EarlierView;
import dev.thalweg.dds.internal.Effects;
import dev.thalweg.dds.internal.IndependentKernel;
import dev.thalweg.dds.internal.OperationContext;
import dev.thalweg.dds.internal.PendingOperations;
import dev.thalweg.dds.internal.RemovingKernel;
import dev.thalweg.dds.internal.Withdrawal;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.storage.SummaryNode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of a cell: the sequenced value and this client's pending operations. Readers see the result of the
 * newest pending operation.
 */
/*
 * The scripts that were recorded from Fluid have no rollbacks, because Fluid's cell ignores other clients after one.
 */
public final class CellKernel implements IndependentKernel<CellOperation, CellEvent>, EarlierView.Source,
        RemovingKernel {
    private final PendingOperations<CellOperation> pending = new PendingOperations<>();
    private @Nullable JsonValue sequenced;

    public CellKernel(@Nullable JsonValue sequenced) {
        this.sequenced = sequenced;
    }

    /** Returns the visible value, or null if the cell is empty. */
    public @Nullable JsonValue get() {
        CellOperation newest = pending.newest();
        return newest == null ? sequenced : value(newest);
    }

    public boolean pending() {
        return pending.size() > 0;
    }

    @Override
    public CellOperation read(JsonValue contents) throws ProtocolException {
        return CellOperation.read(contents);
    }

    @Override
    public List<CellEvent> detached(CellOperation operation) {
        sequenced = value(operation);
        return changed(sequenced, true);
    }

    @Override
    public List<CellEvent> local(CellOperation operation) {
        pending.add(operation);
        return changed(value(operation), true);
    }

    @Override
    public List<CellEvent> sequenced(CellOperation operation, OperationContext context, boolean own) {
        sequenced = value(operation);
        if (own) {
            pending.acknowledge(operation);
            return List.of();
        }
        return pending.size() == 0 ? changed(sequenced, false) : List.of();
    }

    @Override
    public List<CellEvent> rollback(CellOperation operation) {
        pending.rollback(operation);
        return changed(get(), true);
    }

    @Override
    public CellOperation resubmit(CellOperation operation) {
        return operation;
    }

    @Override
    public boolean isIndependent(CellOperation operation) {
        return true;
    }

    @Override
    public List<CellEvent> dropOldest(CellOperation operation) {
        pending.acknowledge(operation);
        return pending() ? List.of() : changed(sequenced, true);
    }

    @Override
    public Withdrawal<CellOperation, CellEvent> withdrawal() {
        return new Withdrawal<>(this) {
            @Override
            protected CellOperation writing(CellOperation operation, @Nullable JsonValue value) {
                return value == null ? new CellOperation.Delete() : new CellOperation.Set(value);
            }
        };
    }

    @Override
    public void describe(ChannelOperation operation, Effects effects) {
        effects.replaces("", sequenced);
        effects.writes("", value((CellOperation) operation));
    }

    @Override
    public List<Object> targets(ChannelOperation operation) {
        return List.of("");
    }

    @Override
    public EarlierView earlierView(SharedObject<?, ?> object, int sequenceNumber) {
        JsonValue before = get();
        return new EarlierView() {
            @Override
            public void findErased(Erased found) {
                if (before != null) {
                    found.accept(before, get());
                }
            }

            @Override
            public SummaryNode.Tree summarize() {
                return CellSummary.write(before);
            }
        };
    }

    @Override
    public SummaryNode.Tree summarize() {
        return CellSummary.write(sequenced);
    }

    @Override
    public JsonValue snapshot() {
        return JsonObject.builder().putIfPresent("value", get()).build();
    }

    @Override
    public void check() {
        // Any combination of field values is valid.
    }

    private static @Nullable JsonValue value(CellOperation operation) {
        return switch (operation) {
            case CellOperation.Set set -> set.value();
            case CellOperation.Delete delete -> null;
        };
    }

    private static List<CellEvent> changed(@Nullable JsonValue value, boolean local) {
        return List.of(value == null ? new CellEvent.Deleted(local) : new CellEvent.ValueChanged(value, local));
    }
}
