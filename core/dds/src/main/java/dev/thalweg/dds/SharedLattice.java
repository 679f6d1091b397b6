package dev.thalweg.dds;

import dev.thalweg.dds.internal.ChannelOperation;
import dev.thalweg.dds.internal.LatticeKernel;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.List;

/**
 * The base class of handles whose operations tolerate reordering and duplicates.
 *
 * @param <O> the operations
 * @param <E> the events
 */
public abstract class SharedLattice<O extends ChannelOperation, E extends ChannelEvent> extends SharedObject<O, E> {
    private final LatticeKernel<O, E> kernel;

    /** Creates the handle of a channel. */
    protected SharedLattice(String id, LatticeKernel<O, E> kernel) {
        super(id, kernel);
        this.kernel = kernel;
    }

    /**
     * Merges an operation that was received outside the total order, for example a duplicate.
     *
     * @param operation the encoded operation
     * @return whether the state changed; false if it already included the operation
     * @throws ProtocolException if the operation is invalid; the state is unchanged then
     */
    public final boolean merge(JsonValue operation) throws ProtocolException {
        List<E> events = kernel.absorb(kernel.read(operation));
        if (events == null) {
            return false;
        }
        tell(events);
        return true;
    }
}
