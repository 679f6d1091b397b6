package dev.thalweg.dds.counter;

import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.counter.internal.CounterKernel;
import dev.thalweg.dds.counter.internal.CounterOperation;
import dev.thalweg.dds.counter.internal.CounterSummary;
import dev.thalweg.dds.counter.internal.PendingUndos;
import dev.thalweg.dds.counter.internal.SafeInteger;
import dev.thalweg.dds.internal.ChannelDriver;

/**
 * A collaborative counter. Every increment is counted exactly once. Local increments apply optimistically.
 *
 * <p>Compatible with Fluid's SharedCounter. Values are exact between -2^53 and 2^53, as in JavaScript.
 */
public final class SharedCounter extends SharedObject<CounterOperation, CounterEvent> {
    /** The channel type. */
    public static final ChannelType<SharedCounter> TYPE = ChannelType.of("https://graph.microsoft.com/types/counter",
            "0.1",
            (id, replica) -> new SharedCounter(id, new CounterKernel(0)),
            (id, replica, summary) -> new SharedCounter(id, new CounterKernel(CounterSummary.read(summary))));

    private final CounterKernel kernel;

    private SharedCounter(String id, CounterKernel kernel) {
        super(id, kernel);
        this.kernel = kernel;
        kernel.undos = new PendingUndos(ChannelDriver.restores(this), ChannelDriver.currentEdit(this));
    }

    @Override
    public ChannelType<SharedCounter> type() {
        return TYPE;
    }

    /** Returns the visible value: the sum of all sequenced and pending increments. */
    public long value() {
        return (long) kernel.value();
    }

    /** Returns the sum of the sequenced increments. */
    public long sequencedValue() {
        return (long) kernel.sequencedValue();
    }

    /** Returns the sum of this client's unacknowledged increments. */
    public long pendingAmount() {
        return (long) kernel.pendingAmount();
    }

    /**
     * Adds to the counter.
     *
     * @param amount an integer between -(2^53 - 1) and 2^53 - 1; an increment of 0 is sent, too
     * @throws IllegalArgumentException if the amount is out of range
     * @throws IllegalStateException    if the channel does not accept edits
     */
    public void increment(long amount) {
        double exact = amount;
        if (Math.abs(exact) > SafeInteger.MAX) {
            throw new IllegalArgumentException("an increment must be between -(2^53 - 1) and 2^53 - 1, was " + amount);
        }
        submit(new CounterOperation.Increment(exact));
    }
}
