package dev.thalweg.dds.internal;

import dev.thalweg.crdt.Elements;
import dev.thalweg.crdt.Lattice;
import dev.thalweg.dds.SetEvent;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * The kernel of a lattice-based set of strings.
 *
 * @param <S> the lattice
 * @param <O> the operations
 */
public abstract class SetKernel<S extends Lattice<S> & Elements, O extends ElementOperation<S>>
        extends
            DeltaKernel<S, O, SetEvent> {
    /** Creates a kernel without pending operations. */
    protected SetKernel(S sequenced) {
        super(sequenced);
    }

    /** Returns the elements that an operation may add or remove. */
    protected Collection<String> touched(O operation, S before) {
        return List.of(operation.element());
    }

    @Override
    protected final List<SetEvent> changed(O operation, S before, S after, boolean local) {
        List<SetEvent> events = new ArrayList<>();
        for (String element : touched(operation, before)) {
            boolean there = after.contains(element);
            if (there != before.contains(element)) {
                events.add(there ? new SetEvent.Added(element, local) : new SetEvent.Removed(element, local));
            }
        }
        return events;
    }
}
