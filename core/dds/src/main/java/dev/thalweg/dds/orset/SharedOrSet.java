package dev.thalweg.dds.orset;

import dev.thalweg.crdt.ORSet;
import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.SharedSet;
import dev.thalweg.dds.internal.LatticeSummary;
import dev.thalweg.dds.orset.internal.OrSetKernel;
import dev.thalweg.dds.orset.internal.OrSetOperation;

/**
 * A collaborative observed-remove set of strings (OR-set). A removal affects only the additions that its author has
 * seen, so a concurrent addition wins. Local changes apply optimistically.
 */
public final class SharedOrSet extends SharedSet<ORSet, OrSetOperation> {
    /** The channel type. */
    public static final ChannelType<SharedOrSet> TYPE = ChannelType.of("https://thalweg.dev/types/or-set", "1",
            (id, replica) -> new SharedOrSet(id, new OrSetKernel(replica, ORSet.EMPTY)),
            (id, replica, summary) -> new SharedOrSet(id,
                    new OrSetKernel(replica, LatticeSummary.read(summary, ORSet.EMPTY, "an OR-set"))));

    private final OrSetKernel kernel;

    private SharedOrSet(String id, OrSetKernel kernel) {
        super(id, kernel);
        this.kernel = kernel;
    }

    @Override
    public ChannelType<SharedOrSet> type() {
        return TYPE;
    }

    @Override
    public boolean pending(String element) {
        return !kernel.seen().dots(element).equals(kernel.sequencedState().dots(element));
    }

    /**
     * Adds an element. Adding an existing element protects it from concurrent removals.
     *
     * @throws IllegalStateException if the channel does not accept edits
     */
    public void add(String element) {
        submit(kernel.add(element));
    }

    /**
     * Removes an element.
     *
     * @return false if the set does not contain it
     * @throws IllegalStateException if the channel does not accept edits
     */
    public boolean remove(String element) {
        return submitAny(kernel.remove(element));
    }
}
