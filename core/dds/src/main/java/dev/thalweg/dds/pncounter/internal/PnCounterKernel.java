package dev.thalweg.dds.pncounter.internal;

import dev.thalweg.crdt.PNCounter;
import dev.thalweg.dds.internal.DeltaKernel;
import dev.thalweg.dds.internal.Withdrawal;
import dev.thalweg.dds.pncounter.PnCounterEvent;
import dev.thalweg.dds.pncounter.PnCounterEvent.Updated;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.List;

/**
 * The state machine of a PN-counter. Each replica has two grow-only counts, for its increments and its decrements. An
 * operation carries the author's counts after the update, and the higher count is always the later one, so duplicates
 * have no effect.
 */
public final class PnCounterKernel extends DeltaKernel<PNCounter, PnCounterOperation, PnCounterEvent> {
    private final String replica;

    public PnCounterKernel(String replica, PNCounter sequenced) {
        super(sequenced);
        this.replica = replica;
    }

    /**
     * Returns an operation that adds an amount.
     *
     * @throws IllegalArgumentException if this replica's count would exceed 2^53 - 1
     */
    public PnCounterOperation update(double amount) {
        return new PnCounterOperation.Update(amount, seen().update(replica, amount));
    }

    @Override
    public PnCounterOperation read(JsonValue contents) throws ProtocolException {
        return PnCounterOperation.read(contents);
    }

    /* A delta has the author's total, which includes the amounts of removed operations. */
    @Override
    public Withdrawal<PnCounterOperation, PnCounterEvent> withdrawal() {
        return new Withdrawal<>(this) {
            @Override
            protected PnCounterOperation again(PnCounterOperation operation) {
                return update(((PnCounterOperation.Update) operation).amount());
            }
        };
    }

    @Override
    public JsonValue snapshot() {
        PNCounter seen = seen();
        return JsonObject.builder().put("decrements", seen.decrements().total())
                .put("increments", seen.increments().total()).put("value", seen.total()).build();
    }

    @Override
    protected List<PnCounterEvent> changed(PnCounterOperation operation, PNCounter before, PNCounter after,
            boolean local) {
        boolean same = before.increments().total() == after.increments().total()
                && before.decrements().total() == after.decrements().total();
        return same ? List.of()
                : List.of(new Updated((long) (after.total() - before.total()), (long) after.total(), local));
    }
}
