package dev.thalweg.server.internal.http.quota;

/** A token bucket that limits the rate of messages. Times are in milliseconds. */
public final class TokenBucket {
    private final double perMilli;
    private final double burst;
    private double tokens;
    private double at;

    /**
     * @param perSecond average rate
     * @param burst maximum number without a pause
     * @param now the time since any fixed moment
     */
    public TokenBucket(int perSecond, int burst, double now) {
        this.perMilli = perSecond / 1000.0;
        this.burst = burst;
        this.tokens = burst;
        this.at = now;
    }

    /** Takes a number of tokens if they are available. A number above the burst is never available. */
    public boolean take(int count, double now) {
        tokens = Math.min(burst, tokens + (now - at) * perMilli);
        at = now;
        if (tokens < count) {
            return false;
        }
        tokens -= count;
        return true;
    }

    /**
     * Takes a number of tokens if at least one is available. If there are fewer, no more are available until the rest
     * has been made up for, so that the average rate is the same.
     */
    boolean takeOrOwe(int count, double now) {
        if (!take(1, now)) {
            return false;
        }
        tokens -= count - 1;
        return true;
    }

    /** Returns the number of seconds until a number of tokens will be available, at least 1. */
    public double retryAfterSeconds(int count) {
        return Math.max(1, Math.ceil((Math.min(count, burst) - tokens) / perMilli / 1000));
    }
}
