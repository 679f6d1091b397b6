package dev.thalweg.crdt.internal;

import dev.thalweg.crdt.Stamp;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import org.jspecify.annotations.Nullable;

/**
 * A hybrid logical clock (Kulkarni et al., 2014): its stamps are later than all known ones and close to the physical
 * time, which is a parameter. Immutable.
 */
public final class HybridClock {
    /*
     * Received stamps advance the clock, so a peer whose physical clock is ahead would advance all others. Therefore
     * stamps that are further ahead of the local physical time than the maximum drift are rejected and do not change
     * the clock.
     */
    private final String replica;
    private final double maxDrift;
    private final @Nullable Stamp last;

    private HybridClock(String replica, double maxDrift, @Nullable Stamp last) {
        this.replica = replica;
        this.maxDrift = maxDrift;
        this.last = last;
    }

    /**
     * Creates a clock.
     *
     * @param replica  the replica id of its stamps
     * @param maxDrift how far a received stamp may be ahead of the physical time, in the same unit, at least 0
     */
    public static HybridClock of(String replica, double maxDrift) {
        if (!(maxDrift >= 0)) {
            throw new IllegalArgumentException(
                    "the maximum drift must be at least 0, was " + JsonValue.of(maxDrift).toJson());
        }
        return new HybridClock(Replicas.require(replica), maxDrift, null);
    }

    /** Returns the latest created or received stamp, or null if there is none. */
    public @Nullable Stamp last() {
        return last;
    }

    /**
     * Returns the clock after a local event. {@link #last} is the stamp of the event.
     *
     * @param wall the physical time, an integer from 0 to 2^53 - 1; it may decrease
     */
    public HybridClock tick(double wall) {
        return new HybridClock(replica, maxDrift, Stamp.after(last, wall, replica));
    }

    /**
     * Returns the clock after receiving a stamp. Receiving it again has no effect.
     *
     * @throws ProtocolException if the stamp is too far ahead
     */
    public HybridClock witness(Stamp stamp, double wall) throws ProtocolException {
        if (stamp.time() > wall + maxDrift) {
            throw new ProtocolException("stamp time must be at most " + JsonValue.of(wall + maxDrift).toJson()
                    + ", was " + JsonValue.of(stamp.time()).toJson());
        }
        Stamp known = last;
        return known != null && known.compareTo(stamp) >= 0 ? this : new HybridClock(replica, maxDrift, stamp);
    }
}
