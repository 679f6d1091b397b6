package dev.thalweg.dds.internal;

import dev.thalweg.crdt.Lattice;
import dev.thalweg.dds.ChannelEvent;
import dev.thalweg.json.JsonValue;
import dev.thalweg.storage.SummaryNode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The kernel of a lattice-based DDS whose local operations are all applied optimistically.
 *
 * @param <S> the lattice
 * @param <O> the operations
 * @param <E> the events
 */
public abstract class DeltaKernel<S extends Lattice<S>, O extends DeltaOperation<S>, E extends ChannelEvent>
        implements LatticeKernel<O, E> {
    private final OptimisticState<S> state;

    /** Creates a kernel without pending operations. */
    protected DeltaKernel(S sequenced) {
        this.state = new OptimisticState<>(sequenced);
    }

    /**
     * Returns the events for the difference an operation made to the visible state.
     *
     * @param before the visible state before the operation
     * @param after  the visible state after it
     * @param local  whether this client caused the change
     */
    protected abstract List<E> changed(O operation, S before, S after, boolean local);

    /** Returns the state that readers see, including this client's pending operations. */
    public final S seen() {
        return state.seen();
    }

    /** Returns the sequenced state. */
    public final S sequencedState() {
        return state.sequenced();
    }

    @Override
    public final @Nullable List<E> absorb(O operation) {
        // The visible state includes pending operations. They are still acknowledged separately.
        return state.seen().covers(operation.delta()) ? null : take(operation, false);
    }

    @Override
    public final List<E> detached(O operation) {
        return take(operation, true);
    }

    @Override
    public final List<E> local(O operation) {
        S before = state.seen();
        state.local(operation.delta(), true);
        return changed(operation, before, state.seen(), true);
    }

    @Override
    public final List<E> sequenced(O operation, OperationContext context, boolean own) {
        if (!own) {
            return take(operation, false);
        }
        state.acknowledge(operation.delta());
        return List.of();
    }

    @Override
    public final List<E> rollback(O operation) {
        S before = state.seen();
        state.rollback(operation.delta());
        return changed(operation, before, state.seen(), true);
    }

    @Override
    public final O resubmit(O operation) {
        return operation;
    }

    @Override
    public final SummaryNode.Tree summarize() {
        return LatticeSummary.write(state.sequenced());
    }

    @Override
    public JsonValue snapshot() {
        return state.seen().value();
    }

    @Override
    public final void check() {
        state.check();
    }

    private List<E> take(O operation, boolean local) {
        S before = state.seen();
        state.take(operation.delta());
        return changed(operation, before, state.seen(), local);
    }
}
