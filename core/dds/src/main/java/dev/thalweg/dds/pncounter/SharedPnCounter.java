package dev.thalweg.dds.pncounter;

import dev.thalweg.crdt.GCounter;
import dev.thalweg.crdt.PNCounter;
import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.SharedLattice;
import dev.thalweg.dds.internal.LatticeSummary;
import dev.thalweg.dds.pncounter.internal.PnCounterKernel;
import dev.thalweg.dds.pncounter.internal.PnCounterOperation;

/**
 * A collaborative counter with separate totals of its increments and decrements (PN-counter). Local changes apply
 * optimistically. Duplicate operations are counted once.
 *
 * <p>Totals are exact up to 2^53 - 1, which is also their maximum.
 */
public final class SharedPnCounter extends SharedLattice<PnCounterOperation, PnCounterEvent> {
    /** The channel type. */
    public static final ChannelType<SharedPnCounter> TYPE = ChannelType.of("https://thalweg.dev/types/pn-counter", "1",
            (id, replica) -> new SharedPnCounter(id, new PnCounterKernel(replica, PNCounter.ZERO)),
            (id, replica, summary) -> new SharedPnCounter(id,
                    new PnCounterKernel(replica, LatticeSummary.read(summary, PNCounter::read, "a PN counter"))));

    private final PnCounterKernel kernel;

    private SharedPnCounter(String id, PnCounterKernel kernel) {
        super(id, kernel);
        this.kernel = kernel;
    }

    @Override
    public ChannelType<SharedPnCounter> type() {
        return TYPE;
    }

    /** Returns the visible value: all increments minus all decrements, sequenced and pending. */
    public long value() {
        return (long) kernel.seen().total();
    }

    /** Returns the visible sum of all increments. */
    public long increments() {
        return (long) kernel.seen().increments().total();
    }

    /** Returns the visible sum of all decrements, as a positive number. */
    public long decrements() {
        return (long) kernel.seen().decrements().total();
    }

    /** Returns the sequenced value. */
    public long sequencedValue() {
        return (long) kernel.sequencedState().total();
    }

    /** Returns the sum of the sequenced increments. */
    public long sequencedIncrements() {
        return (long) kernel.sequencedState().increments().total();
    }

    /** Returns the sum of the sequenced decrements, as a positive number. */
    public long sequencedDecrements() {
        return (long) kernel.sequencedState().decrements().total();
    }

    /**
     * Adds to the counter, or subtracts if the amount is negative. An update of 0 is not sent.
     *
     * @param amount an integer between -(2^53 - 1) and 2^53 - 1
     * @throws IllegalArgumentException if the amount is out of range, or if the sum of this replica's increments or
     *                                  decrements would be
     * @throws IllegalStateException    if the channel does not accept edits
     */
    public void update(long amount) {
        double exact = amount;
        if (Math.abs(exact) > GCounter.MAX) {
            throw new IllegalArgumentException("an update must be between -(2^53 - 1) and 2^53 - 1, was " + amount);
        }
        if (amount != 0) {
            submit(kernel.update(exact));
        }
    }
}
