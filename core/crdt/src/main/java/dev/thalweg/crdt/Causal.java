package dev.thalweg.crdt;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A lattice based on dots that needs no tombstones. It stores the existing content and a compact
 * {@linkplain CausalContext causal context} of all changes it has seen. Content whose dots are in the context but not
 * in the state has been removed; changes that are not in the context have not arrived yet. Deltas may arrive in any
 * order and with gaps.
 *
 * <p>States of this type can be values of an {@link ORMap}. They then share the causal context of the map.
 *
 * @param <S> the implementing class
 */
public abstract sealed class Causal<S extends Causal<S>> implements Lattice<S>, Lattice.Reader<S>, Prunable<S>
        permits EWFlag, DWFlag, MVRegister, ORSet, RWSet, ORMap, ORMultiMap, LWWMap, GCounterMap, PNCounterMap,
        Resettable,
        HidingMap {
    final @Nullable DotStore store;
    final CausalContext context;

    Causal(@Nullable DotStore store, CausalContext context) {
        this.store = store;
        this.context = context;
    }

    /** Returns a state of the same type with other content. */
    abstract S make(@Nullable DotStore content, CausalContext seen);

    /** Decodes content, or returns null if it is empty. */
    abstract @Nullable DotStore readStore(JsonValue json, String what) throws ProtocolException;

    /** Returns the strategy by which merges find differences. */
    Differences differences() {
        return Differences.OfShared.ALL;
    }

    /** Returns the causal context. */
    public final CausalContext context() {
        return context;
    }

    @Override
    public final S join(S other) {
        return weight() >= other.weight() ? take(other) : other.take(self());
    }

    @Override
    public final boolean covers(S other) {
        return context.covers(other.context) && Identity.same(DotStore.join(store, context, other.store, other.context,
                new DotStore.Changes(differences())), store);
    }

    /** Returns {@code {"context":{…},"entries":{…}}} with sorted keys and replicas. */
    @Override
    public final JsonObject toJson() {
        return JsonObject.of("context", context.toJson(), "entries", store == null ? JsonObject.EMPTY : store.toJson());
    }

    /**
     * Decodes a state of the same type. The content of this state is irrelevant.
     *
     * @param what the name of the value for the error message
     */
    @Override
    public final S read(JsonValue json, String what) throws ProtocolException {
        JsonObject object = StrictJson.object(json, 2, what);
        CausalContext seen = CausalContext.read(object.require("context"), what + ".context");
        DotStore content = readStore(object.require("entries"), what + ".entries");
        for (Dot dot : DotStore.dots(content)) {
            if (!seen.contains(dot)) {
                throw new ProtocolException(what + ".entries has a dot that is not in its context: " + dot.counter()
                        + " of " + dot.replica());
            }
        }
        return make(content, seen);
    }

    /**
     * Checks all invariants, for tests.
     *
     * @throws IllegalStateException if one is violated
     */
    public final void check() {
        if (store instanceof DotMap map) {
            map.check();
        }
        if (store != null && store.isEmpty()) {
            throw new IllegalStateException("empty content is stored");
        }
        for (Dot dot : DotStore.dots(store)) {
            if (!context.contains(dot)) {
                throw new IllegalStateException("dot " + dot.counter() + " of " + dot.replica() + " was not seen");
            }
        }
    }

    /** Returns the delta that replaces existing content by new content with a new dot. */
    final S replace(@Nullable DotStore before, Dot dot, @Nullable DotStore content) {
        return make(content, DotStore.seen(before).with(dot));
    }

    /** Returns the delta that removes existing content. */
    final S drop(@Nullable DotStore before) {
        return make(null, DotStore.seen(before));
    }

    /** Returns the replicas without existing content, which occur only in the causal context. */
    @Override
    public final List<String> prunable() {
        Set<String> alive = new HashSet<>();
        for (Dot dot : DotStore.dots(store)) {
            alive.add(dot.replica());
        }
        List<String> replicas = new ArrayList<>();
        for (PersistentMap.Entry<String, Ranges> node : context.ranges().sorted()) {
            if (!alive.contains(node.key)) {
                replicas.add(node.key);
            }
        }
        return replicas;
    }

    @Override
    public final JsonObject share(Set<String> replicas) {
        return context.of(replicas).toJson();
    }

    /** Also removes remaining content of these replicas, because another replica has already seen its removal. */
    @Override
    public final S pruned(Set<String> replicas) {
        S left = take(make(null, context.of(replicas)));
        return make(left.store, left.context.without(replicas));
    }

    @SuppressWarnings("unchecked") // S is the implementing class
    private S self() {
        return (S) this;
    }

    final int weight() {
        return context.size() + (store == null ? 0 : store.size());
    }

    final S take(S other) {
        DotStore joined = DotStore.join(store, context, other.store, other.context,
                new DotStore.Changes(differences()));
        CausalContext seen = context.join(other.context);
        return Identity.same(joined, store) && Identity.same(seen, context) ? self() : make(joined, seen);
    }

    @Override
    public final boolean equals(@Nullable Object other) {
        if (this == other) {
            return true;
        }
        if (!(other instanceof Causal<?> that) || that.getClass() != getClass() || !context.equals(that.context)) {
            return false;
        }
        return store == null ? that.store == null : store.equals(that.store);
    }

    @Override
    public final int hashCode() {
        return 31 * context.hashCode() + (store == null ? 0 : store.hashCode());
    }

    @Override
    public final String toString() {
        return toJson().toJson();
    }
}
