package dev.thalweg.crdt;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An observed-remove set of strings: additions win over concurrent removals. Removed elements are not retained; an
 * element costs one dot, however often it was added and removed.
 */
public final class ORSet extends Causal<ORSet> implements Elements {
    /** The empty set. */
    public static final ORSet EMPTY = new ORSet(null, CausalContext.EMPTY);

    ORSet(@Nullable DotStore store, CausalContext context) {
        super(store, context);
    }

    /** Returns whether the set contains an element. */
    @Override
    public boolean contains(String element) {
        return DotMap.get(store, element) != null;
    }

    /** Returns the dots of an element, sorted. The list is empty if the set does not contain it. */
    public List<Dot> dots(String element) {
        return DotStore.dots(DotMap.get(store, element));
    }

    /** Returns the number of elements. */
    public int size() {
        return DotMap.living(store);
    }

    /** Returns the elements, sorted by UTF-16 code unit. */
    @Override
    public List<String> elements() {
        return DotMap.keys(store);
    }

    @Override
    public JsonArray value() {
        return JsonArray.ofStrings(elements());
    }

    /**
     * Adds an element, or renews an existing one so that concurrent removals do not remove it.
     *
     * @param replica the replica id. This state must contain all of its earlier changes
     * @return the delta
     */
    public ORSet add(String replica, String element) {
        Dot dot = context.next(replica);
        return replace(DotMap.get(store, element), dot, DotMap.of(element, dot));
    }

    /**
     * Removes an element. Concurrent additions win.
     *
     * @return the delta
     */
    public ORSet remove(String element) {
        return drop(DotMap.get(store, element));
    }

    /**
     * Removes all elements. Concurrent additions win.
     *
     * @return the delta
     */
    public ORSet clear() {
        return drop(store);
    }

    /**
     * Returns the elements that merging a delta can add or remove, or may have added or removed if it is already
     * merged.
     */
    public Set<String> affectedElements(ORSet delta) {
        return DotMap.affectedKeys(store, delta.store, delta.context);
    }

    @Override
    ORSet make(@Nullable DotStore content, CausalContext seen) {
        return new ORSet(content, seen);
    }

    @Override
    @Nullable
    DotStore readStore(JsonValue json, String what) throws ProtocolException {
        return DotMap.read(json, DotSet::read, what);
    }
}
