package dev.thalweg.crdt;

import dev.thalweg.bytes.internal.Hex;
import dev.thalweg.bytes.internal.Sha256;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.lz4.internal.PackedJson;

/**
 * A join-semilattice, the basis of a state-based CRDT: its states have a partial order in which any two have a least
 * upper bound. Immutable.
 *
 * <p>{@link #join} is commutative, associative and idempotent. Methods that change a state return a <em>delta</em>, a
 * small state of the same class; {@code state.join(delta)} is the changed state. Deltas tolerate reordering and
 * duplicates, and can be merged with each other.
 *
 * @param <S> the implementing class
 */
public interface Lattice<S extends Lattice<S>> {
    /** Merges two states and returns their least upper bound. */
    S join(S other);

    /**
     * Returns whether this state dominates another one in the partial order, that is, whether merging the other one
     * would change nothing.
     */
    boolean covers(S other);

    /**
     * Returns the value for readers. Equal states have equal values, but different states may also have equal values.
     */
    JsonValue value();

    /** Returns the canonical JSON encoding: equal states have equal text, whatever their history. */
    JsonValue toJson();

    /** Returns the canonical binary encoding, see {@link PackedJson}. */
    default byte[] toBytes() {
        return PackedJson.encode(toJson());
    }

    /**
     * Returns the SHA-256 of {@link #toBytes} as 64 lower-case hexadecimal digits. Two states have equal digests
     * exactly if they are equal.
     */
    default String digest() {
        return Hex.encode(Sha256.digest(toBytes()));
    }

    /**
     * Decodes states. Rejects JSON that {@link #toJson} would not have produced.
     *
     * @param <S> the type of the states
     */
    @FunctionalInterface
    interface Reader<S extends Lattice<S>> {
        /**
         * Decodes a state.
         *
         * @param what the name of the value for the error message
         * @throws ProtocolException if the JSON is not valid
         */
        S read(JsonValue json, String what) throws ProtocolException;
    }
}
