package dev.thalweg.dds;

import dev.thalweg.crdt.Elements;
import dev.thalweg.crdt.Lattice;
import dev.thalweg.dds.internal.ElementOperation;
import dev.thalweg.dds.internal.SetKernel;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The base class of the handles of lattice-based sets of strings.
 *
 * @param <S> the lattice
 * @param <O> the operations
 */
public abstract class SharedSet<S extends Lattice<S> & Elements, O extends ElementOperation<S>>
        extends
            SharedLattice<O, SetEvent> {
    private final SetKernel<S, O> kernel;

    /** Creates the handle of a channel. */
    protected SharedSet(String id, SetKernel<S, O> kernel) {
        super(id, kernel);
        this.kernel = kernel;
    }

    /** Returns whether readers see an element, sequenced or pending. */
    public final boolean contains(String element) {
        return kernel.seen().contains(element);
    }

    /** Returns whether an unacknowledged operation of this client changes an element. */
    public abstract boolean pending(String element);

    /** Returns the visible elements, sorted by UTF-16 code unit. */
    public final List<String> elements() {
        return kernel.seen().elements();
    }

    /** Returns the sequenced elements, sorted by UTF-16 code unit. */
    public final List<String> sequencedElements() {
        return kernel.sequencedState().elements();
    }

    /**
     * Submits an operation unless it is null.
     *
     * @return whether an operation was submitted
     */
    protected final boolean submitAny(@Nullable O operation) {
        if (operation == null) {
            return false;
        }
        submit(operation);
        return true;
    }
}
