package dev.thalweg.dds.gcounter;

import dev.thalweg.crdt.GCounter;
import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.SharedLattice;
import dev.thalweg.dds.gcounter.internal.GCounterKernel;
import dev.thalweg.dds.gcounter.internal.GCounterOperation;
import dev.thalweg.dds.internal.LatticeSummary;

/**
 * A collaborative grow-only counter. Local increments apply optimistically. Duplicate operations are counted once.
 *
 * <p>Values are exact up to 2^53 - 1, which is also the maximum.
 */
public final class SharedGCounter extends SharedLattice<GCounterOperation, GCounterEvent> {
    /** The channel type. */
    public static final ChannelType<SharedGCounter> TYPE = ChannelType.of("https://thalweg.dev/types/g-counter", "1",
            (id, replica) -> new SharedGCounter(id, new GCounterKernel(replica, GCounter.ZERO)),
            (id, replica, summary) -> new SharedGCounter(id,
                    new GCounterKernel(replica, LatticeSummary.read(summary, GCounter::read, "a G-counter"))));

    private final GCounterKernel kernel;

    private SharedGCounter(String id, GCounterKernel kernel) {
        super(id, kernel);
        this.kernel = kernel;
    }

    @Override
    public ChannelType<SharedGCounter> type() {
        return TYPE;
    }

    /** Returns the visible value: the sum of all sequenced and pending increments. */
    public long value() {
        return (long) kernel.seen().total();
    }

    /** Returns the sum of the sequenced increments. */
    public long sequencedValue() {
        return (long) kernel.sequencedState().total();
    }

    /**
     * Adds to the counter. An increment of 0 is not sent.
     *
     * @param amount an integer from 0 to 2^53 - 1
     * @throws IllegalArgumentException if the amount is out of range, or if the sum of this replica's increments would
     *                                  be
     * @throws IllegalStateException    if the channel does not accept edits
     */
    public void increment(long amount) {
        double exact = amount;
        if (amount < 0 || exact > GCounter.MAX) {
            throw new IllegalArgumentException("an increment must be from 0 to 2^53 - 1, was " + amount);
        }
        if (amount != 0) {
            submit(kernel.increment(exact));
        }
    }
}
