package dev.thalweg.dds.gcounter.internal;

import dev.thalweg.crdt.GCounter;
import dev.thalweg.dds.gcounter.GCounterEvent;
import dev.thalweg.dds.gcounter.GCounterEvent.Incremented;
import dev.thalweg.dds.internal.DeltaKernel;
import dev.thalweg.dds.internal.Withdrawal;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.List;

/** The state machine of a grow-only counter. */
public final class GCounterKernel extends DeltaKernel<GCounter, GCounterOperation, GCounterEvent> {
    private final String replica;

    public GCounterKernel(String replica, GCounter sequenced) {
        super(sequenced);
        this.replica = replica;
    }

    /**
     * Returns an operation that adds an amount.
     *
     * @throws IllegalArgumentException if this replica's count would exceed 2^53 - 1
     */
    public GCounterOperation increment(double amount) {
        return new GCounterOperation.Increment(amount, seen().increment(replica, amount));
    }

    @Override
    public GCounterOperation read(JsonValue contents) throws ProtocolException {
        return GCounterOperation.read(contents);
    }

    /* A delta has the author's total, which includes the amounts of removed operations. */
    @Override
    public Withdrawal<GCounterOperation, GCounterEvent> withdrawal() {
        return new Withdrawal<>(this) {
            @Override
            protected GCounterOperation again(GCounterOperation operation) {
                return increment(((GCounterOperation.Increment) operation).amount());
            }
        };
    }

    @Override
    protected List<GCounterEvent> changed(GCounterOperation operation, GCounter before, GCounter after, boolean local) {
        double amount = after.total() - before.total();
        return amount == 0 ? List.of() : List.of(new Incremented((long) amount, (long) after.total(), local));
    }
}
