package dev.thalweg.dds.ormap;

import dev.thalweg.crdt.GCounter;
import dev.thalweg.crdt.HidingMap;
import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.SharedLattice;
import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.ormap.internal.OrMapKernel;
import dev.thalweg.dds.ormap.internal.OrMapOperation;
import dev.thalweg.dds.ormap.internal.OrMapSummary;
import dev.thalweg.dds.ormap.internal.OrMapValue;
import dev.thalweg.json.JsonValue;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A collaborative observed-remove map (OR-map). A removal affects only what its author has seen, so a concurrent change
 * of the key wins. Removals are not applied optimistically: the key remains visible until its removal is sequenced. All
 * other local changes are. The value of a removed key is retained and becomes visible again if the key is added again.
 *
 * <p>A map has one of two modes. In tally mode, the values are counters that clients {@link #increment}. In register
 * mode, they are JSON values that clients {@link #set}, and the last write wins.
 */
public final class SharedOrMap extends SharedLattice<OrMapOperation, OrMapEvent> {
    /** The channel type of maps of counters. */
    public static final ChannelType<SharedOrMap> TALLY = type(OrMapMode.TALLY,
            "https://thalweg.dev/types/or-map-tally");

    /** The channel type of maps of JSON values. */
    public static final ChannelType<SharedOrMap> REGISTER = type(OrMapMode.REGISTER,
            "https://thalweg.dev/types/or-map-register");

    /** The same as {@link #TALLY}. */
    public static final ChannelType<SharedOrMap> TYPE = TALLY;

    private final OrMapKernel kernel;

    private SharedOrMap(String id, OrMapKernel kernel) {
        super(id, kernel);
        this.kernel = kernel;
    }

    @Override
    public ChannelType<SharedOrMap> type() {
        return switch (kernel.mode()) {
            case TALLY -> TALLY;
            case REGISTER -> REGISTER;
        };
    }

    /** Returns the kind of the values. */
    public OrMapMode mode() {
        return kernel.mode();
    }

    /** Returns the keys, sorted by UTF-16 code unit. */
    public List<String> keys() {
        return kernel.seen().keys();
    }

    /** Returns the number of keys. */
    public int size() {
        return kernel.seen().size();
    }

    /** Returns whether the map contains a key. Keys whose removal is pending are included. */
    public boolean has(String key) {
        return kernel.seen().has(key);
    }

    /**
     * Returns the visible count of a key, or 0 if the map does not contain it.
     *
     * @throws IllegalStateException in register mode
     */
    public long count(String key) {
        requireMode(OrMapMode.TALLY);
        return count(kernel.seen(), key);
    }

    /**
     * Returns the sequenced count of a key, or 0 if the sequenced map does not contain it.
     *
     * @throws IllegalStateException in register mode
     */
    public long sequencedCount(String key) {
        requireMode(OrMapMode.TALLY);
        return count(kernel.sequencedState(), key);
    }

    /**
     * Returns the visible value of a key, or null if the map does not contain it or its value was never set.
     *
     * @throws IllegalStateException in tally mode
     */
    public @Nullable JsonValue register(String key) {
        requireMode(OrMapMode.REGISTER);
        OrMapValue value = has(key) ? kernel.seen().value(key) : null;
        return value == null ? null : value.value();
    }

    /** Returns whether this client has an unacknowledged operation on a key. */
    public boolean pending(String key) {
        return kernel.pending(key);
    }

    /** Returns whether this client's pending operations will remove a key, unless another client changes it first. */
    public boolean removing(String key) {
        return kernel.removing(key);
    }

    /**
     * Adds to the count of a key, and adds the key if necessary.
     *
     * @param amount an integer between -(2^53 - 1) and 2^53 - 1; 0 only adds the key
     * @throws IllegalArgumentException if the amount is out of range, or if the sum of this replica's increments or
     *                                  decrements of the key would be
     * @throws IllegalStateException    in register mode, or if the channel does not accept edits
     */
    public void increment(String key, long amount) {
        requireMode(OrMapMode.TALLY);
        double exact = amount;
        if (Math.abs(exact) > GCounter.MAX) {
            throw new IllegalArgumentException("an increment must be between -(2^53 - 1) and 2^53 - 1, was " + amount);
        }
        submit(amount == 0 ? kernel.open(key) : kernel.increment(key, exact));
    }

    /**
     * Sets the count of a key to 0, also the retained count of a removed key, which stays removed. Increments that this
     * client has not seen are kept, and concurrent resets give 0.
     *
     * @throws IllegalStateException in register mode, or if the channel does not accept edits
     */
    public void reset(String key) {
        requireMode(OrMapMode.TALLY);
        boolean removed = !has(key) || removing(key);
        OrMapOperation reset = kernel.reset(key, null);
        if (reset != null) {
            submit(reset);
            if (removed) {
                remove(key);
            }
        }
    }

    /**
     * Sets the value of a key, and adds the key if necessary.
     *
     * @throws IllegalStateException in tally mode, or if the channel does not accept edits
     */
    public void set(String key, JsonValue value) {
        requireMode(OrMapMode.REGISTER);
        submit(kernel.write(key, value, reference()));
    }

    /**
     * Adds a key with its retained value. A new key has the count 0 or no value. Adding an existing key protects it
     * from concurrent removals.
     *
     * @throws IllegalStateException if the channel does not accept edits
     */
    public void add(String key) {
        submit(kernel.open(key));
    }

    /**
     * Removes a key.
     *
     * @return false if the map does not contain the key or its removal is already pending
     * @throws IllegalStateException if the channel does not accept edits
     */
    public boolean remove(String key) {
        OrMapOperation removal = kernel.remove(key);
        if (removal == null) {
            return false;
        }
        submit(removal);
        return true;
    }

    private static long count(HidingMap<OrMapValue> map, String key) {
        return map.has(key) ? (long) OrMapKernel.tally(map.value(key)).total() : 0;
    }

    private void requireMode(OrMapMode wanted) {
        if (kernel.mode() != wanted) {
            throw new IllegalStateException(
                    "channel " + ChannelDriver.name(this) + " is a map in " + kernel.mode().word() + " mode");
        }
    }

    private static ChannelType<SharedOrMap> type(OrMapMode mode, String url) {
        return ChannelType.of(url, "1",
                (id, replica) -> new SharedOrMap(id, new OrMapKernel(mode, replica, OrMapValue.emptyMap(mode))),
                (id, replica, summary) -> new SharedOrMap(id,
                        new OrMapKernel(mode, replica, OrMapSummary.read(summary, mode))));
    }
}
