package dev.thalweg.dds.counter.internal;

import dev.thalweg.dds.counter.CounterEvent;
import dev.thalweg.dds.counter.CounterEvent.Incremented;
import dev.thalweg.dds.counter.internal.CounterOperation.Increment;
import dev.thalweg.dds.internal.ChannelOperation;
import dev.thalweg.dds.internal.EditContext;
import dev.thalweg.dds.internal.IndependentKernel;
import dev.thalweg.dds.internal.OperationContext;
import dev.thalweg.dds.internal.PendingOperations;
import dev.thalweg.dds.internal.UndoKernel;
import dev.thalweg.dds.internal.Withdrawal;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.storage.SummaryNode;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of a counter: the sequenced value and the sum of this client's pending increments. Additions
 * commute, so readers see the sum of both.
 */
public final class CounterKernel implements IndependentKernel<CounterOperation, CounterEvent>,
        UndoKernel<CounterEvent> {
    /** Null until a counter has this kernel. */
    public @Nullable PendingUndos undos;
    private final PendingOperations<Increment> pending = new PendingOperations<>();
    private double sequenced;
    private double pendingAmount;
    /* What the operation that was read last undoes. That of another client is applied next. */
    private int undoes;
    /* The increments that are no longer pending, and are not resubmitted. */
    private final List<Increment> dropped = new ArrayList<>(0);

    public CounterKernel(double sequenced) {
        this.sequenced = sequenced;
    }

    public double value() {
        return sequenced + pendingAmount;
    }

    public double sequencedValue() {
        return sequenced;
    }

    public double pendingAmount() {
        return pendingAmount;
    }

    @Override
    public CounterOperation read(JsonValue contents) throws ProtocolException {
        undoes = contents instanceof JsonObject json && json.get(EditContext.UNDOES) instanceof JsonNumber number
                ? (int) number.value() : 0;
        return CounterOperation.read(contents);
    }

    @Override
    public List<CounterEvent> detached(CounterOperation operation) {
        double amount = increment(operation).amount();
        sequenced += amount;
        return incremented(amount, true);
    }

    @Override
    public List<CounterEvent> local(CounterOperation operation) {
        Increment increment = increment(operation);
        pending.add(increment);
        if (undos != null) {
            undos.local(increment, pending.all());
        }
        pendingAmount += increment.amount();
        return incremented(increment.amount(), true);
    }

    @Override
    public List<CounterEvent> sequenced(CounterOperation operation, OperationContext context, boolean own) {
        Increment increment = increment(operation);
        sequenced += increment.amount();
        if (undos != null && own) {
            undos.acknowledged(increment, context.sequenceNumber());
        } else if (undos != null) {
            undos.remote(undoes);
        }
        if (!own) {
            return incremented(increment.amount(), false);
        }
        pending.acknowledge(increment);
        removePending(increment);
        return List.of();
    }

    @Override
    public List<CounterEvent> rollback(CounterOperation operation) {
        Increment increment = increment(operation);
        pending.rollback(increment);
        removePending(increment);
        return incremented(-increment.amount(), true);
    }

    /* Compares by identity: different increments can have the same amount. */
    @Override
    public Reconciled<CounterEvent> reconcile() {
        List<Increment> needless = undos == null ? List.of() : undos.takeNeedless();
        List<CounterEvent> events = new ArrayList<>();
        for (int i = needless.isEmpty() ? 0 : pending.size(); i > 0; i--) {
            Increment oldest = pending.all().iterator().next();
            pending.acknowledge(oldest);
            if (needless.removeIf(each -> each == oldest)) {
                dropped.add(oldest);
                removePending(oldest);
                events.addAll(incremented(-oldest.amount(), false));
            } else {
                pending.add(oldest);
            }
        }
        return new Reconciled<>(!events.isEmpty(), () -> events);
    }

    @Override
    public int undoes(ChannelOperation operation, int previous) {
        return undos == null ? previous : undos.undoes(operation, previous);
    }

    @Override
    public @Nullable String takeRefusal(ChannelOperation operation) {
        return undos != null && undos.takeReturned(operation) ? "a restore may have had the same effect" : null;
    }

    @Override
    public @Nullable CounterOperation resubmit(CounterOperation operation) {
        return dropped.removeIf(each -> each == operation) ? null : operation;
    }

    @Override
    public Withdrawal<CounterOperation, CounterEvent> withdrawal() {
        return new Withdrawal<>(this) {
            /* A store would not know afterwards what the undo had reverted. */
            @Override
            protected @Nullable CounterOperation again(CounterOperation operation) {
                return undos != null && undos.revertsWithdrawn(operation) ? null : operation;
            }

            @Override
            protected void discard(CounterOperation operation) {
                withdrawn(operation);
            }
        };
    }

    private void withdrawn(CounterOperation operation) {
        if (undos != null) {
            undos.withdrawn(operation);
        }
    }

    @Override
    public boolean isIndependent(CounterOperation operation) {
        return true;
    }

    @Override
    public List<CounterEvent> dropOldest(CounterOperation operation) {
        withdrawn(operation);
        Increment increment = increment(operation);
        pending.acknowledge(increment);
        removePending(increment);
        return incremented(-increment.amount(), true);
    }

    @Override
    public SummaryNode.Tree summarize() {
        return CounterSummary.write(sequenced);
    }

    @Override
    public JsonValue snapshot() {
        return JsonValue.of(value());
    }

    @Override
    public void check() {
        double sum = 0;
        for (Increment increment : pending.all()) {
            sum += increment.amount();
        }
        if (sum != pendingAmount) {
            throw new IllegalStateException(
                    "the pending amount is " + JsonValue.of(pendingAmount) + " but the pending increments add up to "
                            + JsonValue.of(sum));
        }
    }

    private void removePending(Increment increment) {
        // Sums above 2^53 are not exact, but without pending increments the amount must be exactly 0.
        pendingAmount = pending.size() == 0 ? 0 : pendingAmount - increment.amount();
    }

    private List<CounterEvent> incremented(double amount, boolean local) {
        return List.of(new Incremented((long) amount, (long) value(), local));
    }

    private static Increment increment(CounterOperation operation) {
        return switch (operation) {
            case Increment increment -> increment;
        };
    }
}
