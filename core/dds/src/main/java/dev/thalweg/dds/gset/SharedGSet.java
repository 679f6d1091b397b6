package dev.thalweg.dds.gset;

import dev.thalweg.crdt.GSet;
import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.SharedSet;
import dev.thalweg.dds.gset.internal.GSetKernel;
import dev.thalweg.dds.gset.internal.GSetOperation;
import dev.thalweg.dds.internal.LatticeSummary;

/** A collaborative grow-only set of strings. Local additions apply optimistically. */
public final class SharedGSet extends SharedSet<GSet, GSetOperation> {
    /** The channel type. */
    public static final ChannelType<SharedGSet> TYPE = ChannelType.of("https://thalweg.dev/types/g-set", "1",
            (id, replica) -> new SharedGSet(id, new GSetKernel(GSet.EMPTY)),
            (id, replica, summary) -> new SharedGSet(id,
                    new GSetKernel(LatticeSummary.read(summary, GSet::read, "a G-set"))));

    private final GSetKernel kernel;

    private SharedGSet(String id, GSetKernel kernel) {
        super(id, kernel);
        this.kernel = kernel;
    }

    @Override
    public ChannelType<SharedGSet> type() {
        return TYPE;
    }

    @Override
    public boolean pending(String element) {
        return kernel.seen().contains(element) != kernel.sequencedState().contains(element);
    }

    /**
     * Adds an element.
     *
     * @return false if the set already contains it
     * @throws IllegalStateException if the channel does not accept edits
     */
    public boolean add(String element) {
        return submitAny(kernel.add(element));
    }
}
