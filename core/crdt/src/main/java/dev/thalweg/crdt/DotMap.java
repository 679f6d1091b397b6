package dev.thalweg.crdt;

import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A map from keys to dot stores, sorted by UTF-16 code unit. Keys with empty stores are omitted. */
final class DotMap extends DotStore {
    /*
     * The causal context of a complete state covers its whole history. Visiting all keys at every merge would make
     * merging a delta as expensive as visiting the map. The index `owners` finds existing dots that the other state has
     * seen without visiting every key: one by one if there are few, and if both contexts are large, only in the
     * unshared parts of both indexes. So the cost of merging a delta depends on the delta, and that of merging two
     * large states with a common ancestor on their differences.
     *
     * Invariants: `owners` contains exactly the dots of `entries`. A dot belongs to one key only (if two states have it
     * at different keys, both have seen it and neither has it at the other's key, so the merge removes it). No entry is
     * empty. `living` is the number of entries with a dot.
     */
    final PersistentMap<String, DotStore> entries;
    private @Nullable PersistentMap<Dot, String> owners;
    private final int living;

    private DotMap(PersistentMap<String, DotStore> entries, @Nullable PersistentMap<Dot, String> owners, int living) {
        this.entries = entries;
        this.owners = owners;
        this.living = living;
    }

    /** Returns a map with one key, or null if its store is null. */
    static @Nullable DotMap of(String key, @Nullable DotStore store) {
        if (store == null) {
            return null;
        }
        return new DotMap(PersistentMap.of(key, store), null, store.alive() ? 1 : 0);
    }

    /* A map with one key creates its index lazily: most such maps are deltas, which are merged without it. */
    private PersistentMap<Dot, String> owners() {
        PersistentMap<Dot, String> index = owners;
        if (index == null) {
            index = PersistentMap.empty();
            for (Dot dot : dots(entries.valueAt(0))) {
                index = index.with(dot, entries.keyAt(0));
            }
            owners = index;
        }
        return index;
    }

    static @Nullable DotStore get(@Nullable DotStore map, String key) {
        return map == null ? null : ((DotMap) map).entries.get(key);
    }

    /** Returns the number of keys with a dot. */
    static int living(@Nullable DotStore map) {
        return map == null ? 0 : ((DotMap) map).living;
    }

    /** Returns the keys with a dot, sorted. */
    static List<String> keys(@Nullable DotStore map) {
        List<String> keys = new ArrayList<>(living(map));
        if (map != null) {
            for (PersistentMap.Entry<String, DotStore> node : ((DotMap) map).entries.sorted()) {
                if (node.value.alive()) {
                    keys.add(node.key);
                }
            }
        }
        return keys;
    }

    @Override
    boolean isEmpty() {
        return entries.isEmpty();
    }

    @Override
    boolean alive() {
        return living > 0;
    }

    @Override
    int size() {
        return entries.size();
    }

    /**
     * Returns the keys that a delta can affect: those that merging it can change, and those it contains. Their order
     * depends only on the states.
     *
     * @param map the map into which it is merged, or null for an empty one
     */
    static Set<String> affectedKeys(@Nullable DotStore map, @Nullable DotStore delta, CausalContext seen) {
        Set<String> keys = new LinkedHashSet<>();
        if (map != null) {
            keys.addAll(((DotMap) map).differing((DotMap) delta, seen, Differences.OF_DELTAS));
        }
        if (delta != null) {
            for (PersistentMap.Entry<String, DotStore> node : ((DotMap) delta).entries) {
                keys.add(node.key);
            }
        }
        return keys;
    }

    /* The keys that merging another map may change. */
    private Collection<String> differing(@Nullable DotMap other, CausalContext theirs, Differences differences) {
        List<Dot> few = theirs.few();
        if (few != null && other != null && other.size() == 1) {
            // The common case: a delta that changes one key.
            String key = other.entries.keyAt(0);
            boolean alone = true;
            for (int i = 0; alone && i < few.size(); i++) {
                String owner = owners().get(few.get(i));
                alone = owner == null || owner.equals(key);
            }
            if (alone) {
                return List.of(key);
            }
        }
        if (few != null && other == null && few.size() == 1) {
            // A delta that removes one.
            String owner = owners().get(few.get(0));
            return owner == null ? List.of() : List.of(owner);
        }
        Set<String> keys = new LinkedHashSet<>();
        differences.owners(owners(), other == null ? PersistentMap.empty() : other.owners(), theirs, keys);
        if (other != null) {
            differences.entries(entries, other.entries, keys);
        }
        return Collections.unmodifiableCollection(keys);
    }

    @Override
    DotMap take(CausalContext seen, @Nullable DotStore other, CausalContext theirs, Changes changes) {
        DotMap that = (DotMap) other;
        Joining joining = new Joining(seen, theirs, changes, living);
        Dot one = that == null ? theirs.only() : null;
        if (one != null) {
            // The common case of a removal: the dot is found in the index and removed from it in one step.
            PersistentMap<Dot, String> left = owners().change(one, joining::owned);
            String key = joining.owner;
            return key == null ? this : new DotMap(entries.change(key, joining), left, joining.living);
        }
        PersistentMap<String, DotStore> joined = entries;
        PersistentMap<Dot, String> owned = owners();
        for (String key : differing(that, theirs, changes.differences)) {
            int added = changes.added.size();
            int dropped = changes.dropped.size();
            joining.their = get(that, key);
            PersistentMap<String, DotStore> before = joined;
            joined = before.change(key, joining);
            if (Identity.same(joined, before)) {
                continue;
            }
            for (int i = dropped; i < changes.dropped.size(); i++) {
                Dot dot = changes.dropped.get(i);
                owned = owned.without(dot);
            }
            for (int i = added; i < changes.added.size(); i++) {
                Dot dot = changes.added.get(i);
                owned = owned.with(dot, key);
            }
        }
        return Identity.same(joined, entries) ? this : new DotMap(joined, owned, joining.living);
    }

    /** Merges the stores key by key and counts the keys with a dot. */
    private static final class Joining implements PersistentMap.Change<DotStore> {
        private final CausalContext seen;
        private final CausalContext theirs;
        private final Changes changes;
        private int living;
        private @Nullable DotStore their;
        private @Nullable String owner;

        Joining(CausalContext seen, CausalContext theirs, Changes changes, int living) {
            this.seen = seen;
            this.theirs = theirs;
            this.changes = changes;
            this.living = living;
        }

        /* Removes a dot from the index and records its key. */
        @Nullable
        String owned(@Nullable String key) {
            owner = key;
            return null;
        }

        @Override
        public @Nullable DotStore change(@Nullable DotStore mine) {
            DotStore store = join(mine, seen, their, theirs, changes);
            living += (store != null && store.alive() ? 1 : 0) - (mine != null && mine.alive() ? 1 : 0);
            return store;
        }
    }

    @Override
    void collect(List<Dot> dots) {
        if (entries.size() == 1) {
            entries.valueAt(0).collect(dots);
            return;
        }
        for (PersistentMap.Entry<Dot, String> node : owners()) {
            dots.add(node.key);
        }
    }

    /** {@code {"<key>":<store>,…}}. */
    @Override
    JsonObject toJson() {
        JsonObject.Builder keys = JsonObject.builder();
        for (PersistentMap.Entry<String, DotStore> node : entries.sorted()) {
            keys.put(node.key, node.value.toJson());
        }
        return keys.build();
    }

    /** Decodes the store of a key. */
    @FunctionalInterface
    interface StoreReader {
        /** Decodes a store, or returns null if it is empty. */
        @Nullable
        DotStore read(JsonValue json, String what) throws ProtocolException;
    }

    /** Decodes a map, or returns null if it is empty. */
    static @Nullable DotMap read(JsonValue json, StoreReader stores, String what) throws ProtocolException {
        JsonObject keys = JsonCasts.object(json, what);
        PersistentMap<String, DotStore> entries = PersistentMap.empty();
        PersistentMap<Dot, String> owners = PersistentMap.empty();
        int living = 0;
        for (int i = 0; i < keys.size(); i++) {
            DotStore store = stores.read(keys.value(i), what);
            if (store == null || store.isEmpty()) {
                throw new ProtocolException(what + " has an empty entry");
            }
            if (keys.size() == 1) {
                // No store has a dot twice.
                return of(keys.name(0), store);
            }
            for (Dot dot : dots(store)) {
                if (owners.has(dot)) {
                    throw new ProtocolException(
                            what + " has a duplicate dot: " + dot.counter() + " of " + dot.replica());
                }
                owners = owners.with(dot, keys.name(i));
            }
            entries = entries.with(keys.name(i), store);
            living += store.alive() ? 1 : 0;
        }
        return entries.isEmpty() ? null : new DotMap(entries, owners, living);
    }

    /**
     * Checks all invariants, for tests.
     *
     * @throws IllegalStateException if one is violated
     */
    void check() {
        int dots = 0;
        int keys = 0;
        for (PersistentMap.Entry<String, DotStore> node : entries) {
            for (Dot dot : dots(node.value)) {
                if (!node.key.equals(owners().get(dot))) {
                    throw new IllegalStateException("dot " + dot.counter() + " of " + dot.replica() + " below "
                            + node.key + " is in the index below " + owners().get(dot));
                }
                dots++;
            }
            if (node.value.isEmpty()) {
                throw new IllegalStateException("an empty store exists for " + node.key);
            }
            if (node.value instanceof DotMap nested) {
                nested.check();
            }
            keys += node.value.alive() ? 1 : 0;
        }
        if (dots != owners().size() || keys != living) {
            throw new IllegalStateException(
                    dots + " dots and " + keys + " keys, counted " + owners().size() + " and " + living);
        }
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return this == other || other instanceof DotMap that && entries.equals(that.entries);
    }

    @Override
    public int hashCode() {
        return entries.hashCode();
    }
}
