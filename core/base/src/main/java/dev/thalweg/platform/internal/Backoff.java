package dev.thalweg.platform.internal;

import dev.thalweg.platform.Ids;

/**
 * Exponential backoff with jitter: each delay is twice the previous one up to a maximum, reduced by a random part of up
 * to half.
 */
public final class Backoff {
    private final double initialMillis;
    private final double maximumMillis;
    private final Ids ids;
    private double nextMillis;

    /**
     * Creates a backoff that starts with the first delay.
     *
     * @param initialMillis the maximum first delay
     * @param maximumMillis the maximum of all delays
     * @param ids           the source of jitter, which keeps clients that lost a service from reconnecting at the same
     *                      moment
     */
    public Backoff(double initialMillis, double maximumMillis, Ids ids) {
        this.initialMillis = initialMillis;
        this.maximumMillis = maximumMillis;
        this.ids = ids;
        this.nextMillis = initialMillis;
    }

    /** Returns the next delay in milliseconds and doubles the one after it. */
    public double next() {
        double wait = nextMillis * (0.5 + 0.5 * ids.fraction());
        nextMillis = Math.min(maximumMillis, nextMillis * 2);
        return wait;
    }

    /** Starts again with the first delay. Call it after a success. */
    public void reset() {
        nextMillis = initialMillis;
    }
}
