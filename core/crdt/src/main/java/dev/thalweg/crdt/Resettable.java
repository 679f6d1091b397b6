package dev.thalweg.crdt;

import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import org.jspecify.annotations.Nullable;

/**
 * A wrapper that adds a reset operation to any lattice, so that it can be a value of an {@link ORMap}. The changes of
 * each replica are stored under one of its dots. The value is the merge of all of them, and a reset removes those seen
 * so far.
 *
 * <p>Concurrent changes of a replica survive a reset together with its earlier changes: if a replica has raised a
 * counter to 10 and raises it to 11 while another replica resets it, the result is 11, not 1.
 *
 * @param <V> the type of the lattice
 */
/*
 * A reset removes the part of a replica completely or not at all. To get 1 in the example, every change would need its
 * own dot, or every removed key a baseline. Both would grow with the history.
 */
public final class Resettable<V extends Lattice<V>> extends Causal<Resettable<V>> {
    private final Reader<V> reader;

    private Resettable(Reader<V> reader, @Nullable DotStore store, CausalContext context) {
        super(store, context);
        this.reader = reader;
    }

    /**
     * Returns an empty value.
     *
     * @param reader decodes the wrapped lattice
     */
    public static <V extends Lattice<V>> Resettable<V> of(Reader<V> reader) {
        return new Resettable<>(reader, null, CausalContext.EMPTY);
    }

    /** Returns the merge of all changes, or null if there are none since the last reset. */
    public @Nullable V get() {
        DotFun<V> values = values();
        return values == null ? null : values.joined();
    }

    /** Returns the value of {@link #get}, or null. */
    @Override
    public JsonValue value() {
        V value = get();
        return value == null ? JsonNull.NULL : value.value();
    }

    /**
     * Merges a change into the replica's part.
     *
     * @param replica the replica id. This state must contain all of its earlier changes
     * @param change  a delta of the result of {@link #get}
     * @return the delta
     */
    public Resettable<V> update(String replica, V change) {
        Dot dot = context.next(replica);
        DotFun<V> own = own(replica);
        V before = own == null ? null : own.joined();
        return replace(own, dot, DotFun.of(dot, before == null ? change : before.join(change)));
    }

    /**
     * Replaces all changes seen so far by a value, for lattices in which only the latest value counts.
     *
     * @param replica the replica id. This state must contain all of its earlier changes
     * @param value   dominates the result of {@link #get}
     * @return the delta
     */
    Resettable<V> assign(String replica, V value) {
        Dot dot = context.next(replica);
        return replace(store, dot, DotFun.of(dot, value));
    }

    /**
     * Removes all changes seen so far.
     *
     * @return the delta
     */
    public Resettable<V> reset() {
        return drop(store);
    }

    private @Nullable DotFun<V> own(String replica) {
        DotFun<V> values = values();
        return values == null ? null : values.of(replica);
    }

    @Override
    Resettable<V> make(@Nullable DotStore content, CausalContext seen) {
        return new Resettable<>(reader, content, seen);
    }

    @Override
    @Nullable
    DotStore readStore(JsonValue json, String what) throws ProtocolException {
        return DotFun.read(json, reader, what);
    }

    @SuppressWarnings("unchecked") // contains no other types
    private @Nullable DotFun<V> values() {
        return (DotFun<V>) store;
    }
}
