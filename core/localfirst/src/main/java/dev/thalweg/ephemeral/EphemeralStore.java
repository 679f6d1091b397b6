package dev.thalweg.ephemeral;

import dev.thalweg.json.JsonLimits;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.json.internal.JsonDepth;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A replicated key-value store without history, for cursors, positions and similar presence data (Yjs: awareness). Each
 * key is last-writer-wins. Stores that have received the same updates have the same content; duplicates and reordering
 * do no harm.
 *
 * <p>Time is a number that the caller advances with {@link #advance}; timestamps must be from the same clock.
 *
 * <p>All peers are trusted: each may write any key and mark any peer as departed.
 *
 * <p>Removed entries, and those of peers that have left, are kept as tombstones until their lifetime is over. So a
 * store needs a lifetime to stay small. {@code EphemeralLimits.maxAhead} rejects the timestamps of clocks that run
 * ahead.
 *
 * <p>Not thread-safe.
 */
/*
 * A slot has the greatest entry ever received for its key, even if that is hidden because the key was removed or the
 * writer has left. If hidden entries were dropped immediately, an older entry that arrives late would become visible on
 * some replicas only. Expired entries can be dropped at any time, because every smaller entry has an earlier timestamp
 * and is expired, too.
 *
 * Hidden entries do not count towards the limits. Only the latest MAX_HIDDEN are retained, which is enough for messages
 * in transit; otherwise removed keys would fill the store.
 *
 * The tombstone of a departed peer is dropped when everything that it can hide has expired, or when there are too many.
 * The entries that it hides are dropped with it.
 */
public final class EphemeralStore {
    private static final int MAX_NAME = 256;
    /* The nesting limit for a value. A message adds 3 levels. */
    private static final int MAX_DEPTH = JsonLimits.DEFAULT.maxDepth() - 3;
    /* The number of hidden entries that are retained. */
    static final int MAX_HIDDEN = 2000;

    private final String peer;
    private final EphemeralLimits limits;
    private final EphemeralSpace space;
    private final Map<String, Map<String, EphemeralEntry>> slots = new TreeMap<>();
    /* The slots with hidden entries, oldest first. */
    private final Set<Slot> hidden = new LinkedHashSet<>();
    /* By peer, oldest first. */
    private final Map<String, Mark> left = new LinkedHashMap<>();
    /* The number of slots, including hidden ones. */
    private int size;
    private int clock;
    private double now = Double.NEGATIVE_INFINITY;
    /* A lower bound for the timestamps of all entries. */
    private double earliest = Double.POSITIVE_INFINITY;

    record Slot(String namespace, String key) {}

    /**
     * Hides the entries of a peer up to a clock.
     *
     * @param time the store's time when the tombstone arrived
     */
    private record Mark(int clock, double time) {}

    /**
     * Creates an empty store with default limits.
     *
     * @param peer the peer whose writes this store makes; no two stores may use the same one concurrently
     */
    public EphemeralStore(String peer) {
        this(peer, EphemeralLimits.DEFAULT);
    }

    /**
     * Creates an empty store.
     *
     * @param peer the peer whose writes this store makes; no two stores may use the same one concurrently
     */
    public EphemeralStore(String peer, EphemeralLimits limits) {
        this(peer, limits, Integer.MAX_VALUE, Integer.MAX_VALUE);
    }

    /**
     * Creates an empty store with limits for the total size.
     *
     * @param peer the peer whose writes this store makes; no two stores may use the same one concurrently
     * @param maxSize the total size of all entries in characters: names, values as JSON, and 64 for each entry
     * @param maxPeerSize the total size of the entries of one peer, counted likewise
     */
    public EphemeralStore(String peer, EphemeralLimits limits, int maxSize, int maxPeerSize) {
        this.peer = requireName("a peer", peer);
        this.limits = limits;
        space = new EphemeralSpace(maxSize, maxPeerSize);
    }

    private static String requireName(String what, String name) {
        if (name.isEmpty() || name.length() > MAX_NAME) {
            throw new IllegalArgumentException(what + " must have 1 to " + MAX_NAME + " characters, was "
                    + name.length());
        }
        return name;
    }

    /** Returns the peer whose writes this store makes. */
    public String peer() {
        return peer;
    }

    /**
     * Sets the value of a key.
     *
     * @param timestamp the time of the write, finite; raised to that of the existing entry if that is later
     * @return the entry to send to other stores
     * @throws IllegalArgumentException if a name or the value is too long, or there are too many keys
     */
    public EphemeralEntry set(String namespace, String key, JsonValue value, double timestamp) {
        JsonDepth.require(value, MAX_DEPTH);
        int length = value.toJson().length();
        if (length > limits.maxValue()) {
            throw new IllegalArgumentException("the value has more than " + limits.maxValue() + " characters of JSON");
        }
        return write(namespace, key, value, length, timestamp);
    }

    /**
     * Removes a key.
     *
     * @return the entry to send to other stores, or null if the key has no value
     */
    public @Nullable EphemeralEntry remove(String namespace, String key, double timestamp) {
        return get(namespace, key) == null ? null : write(namespace, key, null, 0, timestamp);
    }

    private EphemeralEntry write(String namespace, String key, @Nullable JsonValue value, int length,
            double timestamp) {
        requireName("a namespace", namespace);
        requireName("a key", key);
        EphemeralEntry old = slot(namespace, key);
        if (value != null && (old == null || isHidden(old)) && size - hidden.size() >= limits.maxEntries()) {
            throw new IllegalArgumentException("too many keys, the limit is " + limits.maxEntries());
        }
        double at = old == null ? timestamp : Math.max(timestamp, old.timestamp());
        if (clock < Integer.MAX_VALUE) {
            clock++;
        } else if (old != null && at == old.timestamp()) {
            // The clock is exhausted, which takes years or a malicious peer. From here on, only the timestamp orders
            // writes.
            at = Math.nextUp(at);
        }
        EphemeralEntry entry = new EphemeralEntry(value, at, clock, peer);
        put(namespace, key, entry, length);
        dropHidden();
        return entry;
    }

    /**
     * Resets the timestamps of this store's own entries that are later than {@code time}, after its clock turned out to
     * be ahead. Other stores keep the later timestamps that they have already received.
     */
    public void correct(double time) {
        slots.forEach((namespace, keys) -> keys.replaceAll((key, entry) -> {
            if (entry.timestamp() <= time || !entry.peer().equals(peer) || clock == Integer.MAX_VALUE) {
                return entry;
            }
            earliest = Math.min(earliest, time);
            return new EphemeralEntry(entry.value(), time, ++clock, peer);
        }));
    }

    /** Returns the visible entry of a key, or null. */
    public @Nullable EphemeralEntry get(String namespace, String key) {
        return seen(slot(namespace, key));
    }

    /** Returns a copy of the visible entries of a namespace, sorted by key. */
    public Map<String, EphemeralEntry> getAll(String namespace) {
        Map<String, EphemeralEntry> found = new TreeMap<>();
        slots.getOrDefault(namespace, Map.of()).forEach((key, entry) -> {
            if (seen(entry) != null) {
                found.put(key, entry);
            }
        });
        return found;
    }

    private @Nullable EphemeralEntry slot(String namespace, String key) {
        Map<String, EphemeralEntry> keys = slots.get(namespace);
        return keys == null ? null : keys.get(key);
    }

    private @Nullable EphemeralEntry seen(@Nullable EphemeralEntry entry) {
        return entry == null || isExpired(entry) || isHidden(entry) ? null : entry;
    }

    /* Whether the key was removed or the writer has left. */
    private boolean isHidden(EphemeralEntry entry) {
        return entry.value() == null || entry.clock() <= mark(entry.peer());
    }

    private int mark(String who) {
        Mark mark = left.get(who);
        return mark == null ? -1 : mark.clock();
    }

    /** Returns whether the store has entries of a peer, visible or hidden. */
    public boolean hasOf(String who) {
        return slots.values().stream().flatMap(keys -> keys.values().stream())
                .anyMatch(entry -> entry.peer().equals(who));
    }

    private boolean isExpired(EphemeralEntry entry) {
        return entry.timestamp() + limits.lifetime() <= now;
    }

    /* The length is that of the value's JSON. */
    private void put(String namespace, String key, EphemeralEntry entry, int length) {
        Slot slot = new Slot(namespace, key);
        EphemeralEntry old = slots.computeIfAbsent(namespace, name -> new TreeMap<>()).put(key, entry);
        if (old == null) {
            size++;
        } else if (!hidden.remove(slot)) {
            space.remove(slot, old);
        }
        if (isHidden(entry)) {
            hidden.add(slot);
        } else {
            space.add(slot, entry, length);
        }
        earliest = Math.min(earliest, entry.timestamp());
    }

    /* Hides the entries of peers with new tombstones. */
    private void hide(Map<String, Integer> marks) {
        slots.forEach((namespace, keys) -> keys.replaceAll((key, entry) -> {
            if (marks.containsKey(entry.peer()) && isHidden(entry) && hidden.add(new Slot(namespace, key))) {
                space.remove(new Slot(namespace, key), entry);
            }
            return withoutHiddenValue(entry);
        }));
    }

    /* If the writer has left, only the entry's position in the order is needed. */
    private EphemeralEntry withoutHiddenValue(EphemeralEntry entry) {
        return entry.value() == null || !isHidden(entry) ? entry
                : new EphemeralEntry(null, entry.timestamp(), entry.clock(), entry.peer());
    }

    private void dropHidden() {
        while (hidden.size() > MAX_HIDDEN) {
            Slot first = hidden.iterator().next();
            drop(first.namespace(), List.of(first.key()));
        }
    }

    /** Returns the size of all entries in characters, or 0 if the store was created without limits for it. */
    public int characters() {
        return space.total();
    }

    /** Sets whether updates can take additional space. If not, {@link #mergeIfSpace} returns null for those that do. */
    public void permitGrowth(boolean permitted) {
        space.close(!permitted);
    }

    /** Returns whether the store has neither entries nor tombstones. */
    public boolean isEmpty() {
        return size == 0 && left.isEmpty();
    }

    /** Returns all entries and tombstones, for a store that has none of them. */
    public EphemeralState state() {
        Map<String, Integer> marks = new TreeMap<>();
        left.forEach((who, mark) -> marks.put(who, mark.clock()));
        return new EphemeralState(slots, marks);
    }

    /**
     * Advances the store's time and removes expired entries. An earlier time is ignored.
     *
     * @return the changes of visible entries
     */
    public List<EphemeralChange> advance(double time) {
        List<EphemeralChange> changes = new ArrayList<>();
        if (!(time > now)) {
            return changes;
        }
        if (now == Double.NEGATIVE_INFINITY) {
            left.replaceAll((who, mark) -> new Mark(mark.clock(), time));
        }
        // Everything that such a tombstone can hide has expired.
        Iterator<Mark> marks = left.values().iterator();
        while (marks.hasNext() && marks.next().time() + limits.maxAhead() + limits.lifetime() <= time) {
            marks.remove();
        }
        if (earliest + limits.lifetime() > time) {
            now = time;
            return changes;
        }
        earliest = Double.POSITIVE_INFINITY;
        Map<String, List<String>> over = new TreeMap<>();
        slots.forEach((namespace, keys) -> keys.forEach((key, entry) -> {
            if (entry.timestamp() + limits.lifetime() <= time) {
                over.computeIfAbsent(namespace, name -> new ArrayList<>()).add(key);
                EphemeralEntry before = seen(entry);
                if (before != null) {
                    changes.add(new EphemeralChange(namespace, key, before, null));
                }
            } else {
                earliest = Math.min(earliest, entry.timestamp());
            }
        }));
        over.forEach((namespace, keys) -> drop(namespace, keys));
        now = time;
        return changes;
    }

    private void drop(String namespace, List<String> keys) {
        Map<String, EphemeralEntry> all = slots.getOrDefault(namespace, Map.of());
        for (String key : keys) {
            EphemeralEntry old = all.remove(key);
            if (!hidden.remove(new Slot(namespace, key)) && old != null) {
                space.remove(new Slot(namespace, key), old);
            }
        }
        size -= keys.size();
        if (all.isEmpty()) {
            slots.remove(namespace);
        }
    }

    /**
     * Adds a tombstone for a departed peer, which hides its entries, including those that arrive late. If the peer
     * returns, it continues with later clocks.
     *
     * @return the tombstone and the changes of visible entries
     */
    public EphemeralMerge leave(String who) {
        // Uses the largest known clock, because the peer's last entries may still be in transit. A peer that returns
        // needs a clock above it.
        Map<String, Integer> mark = who.isEmpty() || who.length() > MAX_NAME ? Map.of()
                : Map.of(who, Math.min(clock, Integer.MAX_VALUE - 1));
        try {
            return merge(new EphemeralState(Map.of(), mark));
        } catch (ProtocolException e) {
            throw new IllegalStateException(e.getMessage(), e);
        }
    }

    /**
     * Merges the state or an update of another store.
     *
     * @throws ProtocolException if it exceeds a limit; nothing was merged then
     */
    public EphemeralMerge merge(EphemeralState state) throws ProtocolException {
        EphemeralMerge merge = mergeIfSpace(state);
        if (merge == null) {
            throw new ProtocolException("the store is full, the limits are " + limits.maxEntries() + " keys and "
                    + space.describe());
        }
        return merge;
    }

    /**
     * Merges the state or an update of another store. In contrast to {@link #merge}, a full store is not an error.
     *
     * @return null if there is no space for all of it; nothing was merged then
     * @throws ProtocolException if it exceeds another limit; nothing was merged then
     */
    public @Nullable EphemeralMerge mergeIfSpace(EphemeralState state) throws ProtocolException {
        Map<String, Map<String, EphemeralEntry>> entries = new TreeMap<>();
        Map<String, Integer> marks = new TreeMap<>();
        Map<Slot, Integer> lengths = new HashMap<>();
        if (!choose(state, entries, lengths, marks)) {
            return null;
        }
        // The visible entries before the merge, of all keys that it can change.
        Map<String, Map<String, @Nullable EphemeralEntry>> touched = new TreeMap<>();
        (marks.isEmpty() ? Map.<String, Map<String, EphemeralEntry>>of() : slots)
                .forEach((namespace, keys) -> keys.forEach((key, entry) -> {
                    if (marks.containsKey(entry.peer()) && seen(entry) != null) {
                        touched.computeIfAbsent(namespace, name -> new TreeMap<>()).put(key, entry);
                    }
                }));
        List<EphemeralChange> changes = new ArrayList<>();
        entries.forEach((namespace, keys) -> keys.forEach((key, entry) -> {
            touched.computeIfAbsent(namespace, name -> new TreeMap<>()).put(key, get(namespace, key));
            clock = Math.max(clock, entry.clock());
        }));
        entries.forEach((namespace, keys) -> keys.forEach((key, entry) -> put(namespace, key, entry,
                lengths.getOrDefault(new Slot(namespace, key), 0))));
        marks.forEach((who, mark) -> {
            left.remove(who);
            left.put(who, new Mark(mark, now));
        });
        if (!marks.isEmpty()) {
            hide(marks);
        }
        clock = Math.max(clock, mark(peer));
        touched.forEach((namespace, keys) -> keys.forEach((key, old) -> {
            EphemeralEntry after = get(namespace, key);
            if (old == null ? after != null : after == null || old.compareTo(after) != 0) {
                changes.add(new EphemeralChange(namespace, key, old, after));
            }
        }));
        while (left.size() > limits.maxPeers()) {
            forgetFirst();
        }
        dropHidden();
        return new EphemeralMerge(new EphemeralState(entries, marks), changes);
    }

    /** Returns the latest tombstones, at most {@code limit}. */
    public EphemeralState departures(int limit) {
        Map<String, Integer> marks = new TreeMap<>();
        int skip = left.size() - limit;
        for (Map.Entry<String, Mark> mark : left.entrySet()) {
            if (skip-- <= 0) {
                marks.put(mark.getKey(), mark.getValue().clock());
            }
        }
        return new EphemeralState(Map.of(), marks);
    }

    /**
     * Returns an update that reverts rejected entries on all stores, including the one that wrote them: newer entries
     * of the same peer with the values that this store has.
     */
    public EphemeralState undo(EphemeralState refused) {
        Map<String, Map<String, EphemeralEntry>> instead = new TreeMap<>();
        refused.entries().forEach((namespace, keys) -> keys.forEach((key, entry) -> {
            EphemeralEntry old = get(namespace, key);
            int next = Math.min(Integer.MAX_VALUE - 1, entry.clock()) + 1;
            instead.computeIfAbsent(namespace, name -> new TreeMap<>()).put(key,
                    new EphemeralEntry(old == null ? null : old.value(), entry.timestamp(), next, entry.peer()));
        }));
        return new EphemeralState(instead, Map.of());
    }

    private void forgetFirst() {
        Map.Entry<String, Mark> first = left.entrySet().iterator().next();
        Map<String, List<String>> hidden = new TreeMap<>();
        slots.forEach((namespace, keys) -> keys.forEach((key, entry) -> {
            if (entry.peer().equals(first.getKey()) && entry.clock() <= first.getValue().clock()) {
                hidden.computeIfAbsent(namespace, name -> new ArrayList<>()).add(key);
            }
        }));
        hidden.forEach(this::drop);
        left.remove(first.getKey());
    }

    /* Selects what is new to this store. Returns whether there is space for it. */
    private boolean choose(EphemeralState state, Map<String, Map<String, EphemeralEntry>> entries,
            Map<Slot, Integer> lengths, Map<String, Integer> marks) throws ProtocolException {
        int keys = size - hidden.size();
        EphemeralSpace.Plan plan = space.plan();
        for (Map.Entry<String, Map<String, EphemeralEntry>> namespace : state.entries().entrySet()) {
            requireReceivedName("a namespace", namespace.getKey());
            for (Map.Entry<String, EphemeralEntry> each : namespace.getValue().entrySet()) {
                requireReceivedName("a key", each.getKey());
                int length = require(each.getValue());
                EphemeralEntry entry = withoutHiddenValue(each.getValue());
                EphemeralEntry old = slot(namespace.getKey(), each.getKey());
                if (isExpired(entry) || old != null && entry.compareTo(old) <= 0) {
                    continue;
                }
                Slot slot = new Slot(namespace.getKey(), each.getKey());
                if (old != null && !isHidden(old)) {
                    keys--;
                    plan.remove(slot, old);
                }
                if (!isHidden(entry)) {
                    keys++;
                    plan.add(slot, entry, length);
                    lengths.put(slot, length);
                }
                entries.computeIfAbsent(namespace.getKey(), name -> new TreeMap<>()).put(each.getKey(), entry);
            }
        }
        if (state.left().size() > limits.maxPeers()) {
            throw new ProtocolException("too many tombstones: " + state.left().size() + ", the limit is "
                    + limits.maxPeers());
        }
        for (Map.Entry<String, Integer> mark : state.left().entrySet()) {
            requireReceivedName("a peer", mark.getKey());
            if (mark.getValue() > mark(mark.getKey())) {
                marks.put(mark.getKey(), mark.getValue());
            }
        }
        return keys <= limits.maxEntries() && plan.fits();
    }

    /* Checks an entry, and returns the length of its value's JSON. */
    private int require(EphemeralEntry entry) throws ProtocolException {
        requireReceivedName("a peer", entry.peer());
        if (now != Double.NEGATIVE_INFINITY && entry.timestamp() > now + limits.maxAhead()) {
            throw new ProtocolException("the timestamp of an entry of " + entry.peer() + " is too late: "
                    + JsonValue.of(entry.timestamp()).toJson() + ", the limit is "
                    + JsonValue.of(now + limits.maxAhead()).toJson());
        }
        JsonValue value = entry.value();
        int length = value == null ? 0 : value.toJson().length();
        if (length > limits.maxValue()) {
            throw new ProtocolException("a value of " + entry.peer() + " has more than " + limits.maxValue()
                    + " characters of JSON");
        }
        return length;
    }

    private static void requireReceivedName(String what, String name) throws ProtocolException {
        if (name.isEmpty() || name.length() > MAX_NAME) {
            throw new ProtocolException(what + " must have 1 to " + MAX_NAME + " characters, was " + name.length());
        }
    }
}
