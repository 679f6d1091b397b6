package dev.thalweg.dds.twophaseset;

import dev.thalweg.crdt.TwoPhaseSet;
import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.SharedSet;
import dev.thalweg.dds.internal.LatticeSummary;
import dev.thalweg.dds.twophaseset.internal.TwoPhaseSetKernel;
import dev.thalweg.dds.twophaseset.internal.TwoPhaseSetOperation;

/**
 * A collaborative set of strings in which a removal is permanent (2P-set). An element that has been removed cannot be
 * added again, and a removal wins over a concurrent addition. Local changes apply optimistically.
 */
public final class SharedTwoPhaseSet extends SharedSet<TwoPhaseSet, TwoPhaseSetOperation> {
    /** The channel type. */
    public static final ChannelType<SharedTwoPhaseSet> TYPE = ChannelType.of("https://thalweg.dev/types/two-phase-set",
            "1",
            (id, replica) -> new SharedTwoPhaseSet(id, new TwoPhaseSetKernel(TwoPhaseSet.EMPTY)),
            (id, replica, summary) -> new SharedTwoPhaseSet(id,
                    new TwoPhaseSetKernel(LatticeSummary.read(summary, TwoPhaseSet::read, "a two-phase set"))));

    private final TwoPhaseSetKernel kernel;

    private SharedTwoPhaseSet(String id, TwoPhaseSetKernel kernel) {
        super(id, kernel);
        this.kernel = kernel;
    }

    @Override
    public ChannelType<SharedTwoPhaseSet> type() {
        return TYPE;
    }

    @Override
    public boolean pending(String element) {
        return kernel.seen().added().contains(element) != kernel.sequencedState().added().contains(element)
                || removed(element) != kernel.sequencedState().removed().contains(element);
    }

    /** Returns whether an element was removed, even if it had never been added. */
    public boolean removed(String element) {
        return kernel.seen().removed().contains(element);
    }

    /**
     * Adds an element. It is visible unless it was removed.
     *
     * @return false if it was added before
     * @throws IllegalStateException if the channel does not accept edits
     */
    public boolean add(String element) {
        return submitAny(kernel.add(element));
    }

    /**
     * Removes an element permanently, even if it has not been added yet.
     *
     * @return false if it was removed before
     * @throws IllegalStateException if the channel does not accept edits
     */
    public boolean remove(String element) {
        return submitAny(kernel.remove(element));
    }
}
