package dev.thalweg.dds.internal;

import dev.thalweg.crdt.Lattice;

/**
 * An operation of a lattice-based DDS.
 *
 * @param <S> the lattice
 */
public interface DeltaOperation<S extends Lattice<S>> extends ChannelOperation {
    @Override
    default boolean repeatable(boolean sent) {
        return true;
    }

    /**
     * Returns the delta that every replica joins to its state. The other members of an operation do not affect the
     * state.
     */
    S delta();
}
