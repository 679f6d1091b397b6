package dev.thalweg.dds.internal;

import dev.thalweg.dds.ChannelEvent;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The kernel of a DDS whose operations tolerate reordering and duplicates.
 *
 * @param <O> the operations
 * @param <E> the events
 */
public interface LatticeKernel<O extends ChannelOperation, E extends ChannelEvent> extends Kernel<O, E> {
    /**
     * Merges an operation that was received outside the total order.
     *
     * @return the events, or null if the state already includes the operation
     */
    @Nullable
    List<E> absorb(O operation);
}
