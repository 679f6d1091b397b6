package dev.thalweg.dds.counter;

import dev.thalweg.dds.OperationContext;
import dev.thalweg.dds.PendingOperations;
import dev.thalweg.dds.counter.CounterEvent.Incremented;
import dev.thalweg.dds.counter.CounterOperation.Increment;
import dev.thalweg.dds.internal.IndependentKernel;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.storage.SummaryNode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of a counter: the sequenced value and the sum of this client's pending increments. Additions
 * commute, so readers see the sum of both.
 */
final class CounterKernel implements IndependentKernel<CounterOperation, CounterEvent> {
    /** Null until a counter has this kernel. */
    @Nullable
    StoredUndos undos;
    private final PendingOperations<Increment> pending = new PendingOperations<>();
    private double sequenced;
    private double pendingAmount;

    CounterKernel(double sequenced) {
        this.sequenced = sequenced;
    }

    double value() {
        return sequenced + pendingAmount;
    }

    double sequencedValue() {
        return sequenced;
    }

    double pendingAmount() {
        return pendingAmount;
    }

    @Override
    public CounterOperation read(JsonValue contents) throws ProtocolException {
        return CounterOperation.read(contents);
    }

    @Override
    public CounterOperation restore(JsonValue contents, int reference) throws ProtocolException {
        CounterOperation operation = read(contents);
        if (undos != null) {
            undos.restored(increment(operation));
        }
        return operation;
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
            undos.applied(increment, true);
        }
        pendingAmount += increment.amount();
        return incremented(increment.amount(), true);
    }

    @Override
    public List<CounterEvent> sequenced(CounterOperation operation, OperationContext context, boolean own) {
        Increment increment = increment(operation);
        sequenced += increment.amount();
        if (undos != null) {
            undos.sequenced(increment, context);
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
        if (undos != null) {
            undos.applied(increment, false);
        }
        removePending(increment);
        return incremented(-increment.amount(), true);
    }

    @Override
    public CounterOperation resubmit(CounterOperation operation) {
        return operation;
    }

    @Override
    public boolean isIndependent(CounterOperation operation) {
        return true;
    }

    @Override
    public List<CounterEvent> dropOldest(CounterOperation operation) {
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
