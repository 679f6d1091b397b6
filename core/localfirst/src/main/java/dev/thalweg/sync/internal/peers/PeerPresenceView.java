package dev.thalweg.sync.internal.peers;

import dev.thalweg.ephemeral.EphemeralChange;
import dev.thalweg.ephemeral.EphemeralEntry;
import dev.thalweg.ephemeral.EphemeralStore;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonLimits;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.json.internal.JsonDepth;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Shows the presence of the peers that can be reached in a store. Of several values for a key, the last write wins. */
final class PeerPresenceView {
    /* The limits for one peer. With them, the store has room for all peers. */
    private static final int MAX_ENTRIES = 256;
    private static final int MAX_SIZE = 64 * 1024;

    private final String self;
    private final EphemeralStore store;
    private final Consumer<List<EphemeralChange>> changed;
    private final Map<String, Entries> peers = new TreeMap<>();

    private record Slot(String namespace, String key) {}

    /**
     * What a peer has written to a key.
     *
     * @param clock greater than that of the value that was visible then
     * @param value null if the peer has removed the value of another one
     */
    private record Write(int clock, @Nullable JsonValue value) {}

    /** The presence of one peer. */
    static final class Entries {
        static final Entries NONE = new Entries(Map.of());

        private final Map<Slot, Write> writes;

        private Entries(Map<Slot, Write> writes) {
            this.writes = writes;
        }
    }

    /** @param changed receives the changes by other peers */
    PeerPresenceView(String self, EphemeralStore store, Consumer<List<EphemeralChange>> changed) {
        this.self = self;
        this.store = store;
        this.changed = changed;
    }

    /** Returns the presence of this peer. */
    JsonValue own() {
        return write(peers.getOrDefault(self, Entries.NONE).writes);
    }

    private static JsonArray write(Map<Slot, Write> writes) {
        List<JsonValue> entries = new ArrayList<>();
        writes.forEach((slot, write) -> entries.add(JsonObject.builder().put("ns", slot.namespace())
                .put("key", slot.key()).put("clock", write.clock()).putIfPresent("value", write.value()).build()));
        return new JsonArray(entries);
    }

    /** Reads {@link #own}. */
    static Entries read(JsonValue json) throws ProtocolException {
        JsonArray entries = JsonCasts.array(json, "presence");
        Map<Slot, Write> writes = new LinkedHashMap<>();
        EphemeralStore check = new EphemeralStore("check");
        try {
            requireRoom(entries);
            for (JsonValue each : entries.values()) {
                JsonObject entry = JsonCasts.object(each, "an entry");
                Slot slot = new Slot(entry.string("ns"), entry.string("key"));
                JsonValue value = entry.get("value");
                check.set(slot.namespace(), slot.key(), value == null ? JsonNull.NULL : value, 0);
                writes.put(slot, new Write(entry.integer("clock", 0, Integer.MAX_VALUE), value));
            }
        } catch (IllegalArgumentException e) {
            throw new ProtocolException(String.valueOf(e.getMessage()));
        }
        return new Entries(writes);
    }

    private static void requireRoom(JsonArray entries) {
        int size = entries.toJson().length();
        if (entries.size() > MAX_ENTRIES || size > MAX_SIZE) {
            throw new IllegalArgumentException("the presence of a peer must have at most " + MAX_ENTRIES + " keys and "
                    + MAX_SIZE + " characters of JSON, had " + entries.size() + " and " + size);
        }
    }

    /**
     * Sets or removes a value.
     *
     * @throws IllegalArgumentException if it exceeds a limit; nothing has changed then
     */
    void set(String namespace, String key, @Nullable JsonValue value) {
        Slot slot = new Slot(namespace, key);
        Map<Slot, Write> writes = new LinkedHashMap<>(peers.getOrDefault(self, Entries.NONE).writes);
        Write visible = latest(slot, "");
        if (value == null && latest(slot, self) == null) {
            writes.remove(slot);
        } else {
            writes.put(slot,
                    new Write(visible == null ? 0 : Math.min(Integer.MAX_VALUE - 1, visible.clock()) + 1, value));
        }
        // A removal is needed only as long as it hides a value.
        for (Slot other : List.copyOf(writes.keySet())) {
            Write write = writes.get(other);
            if (write != null && write.value() == null && latest(other, self) == null) {
                writes.remove(other);
            }
        }
        if (value != null) {
            JsonDepth.require(value, JsonLimits.DEFAULT.maxDepth());
        }
        requireRoom(write(writes));
        put(slot, value);
        peers.put(self, new Entries(writes));
    }

    /** Replaces the presence of another peer. */
    void show(String peer, Entries entries) {
        Entries before = entries.writes.isEmpty() ? peers.remove(peer) : peers.put(peer, entries);
        Set<Slot> slots = new LinkedHashSet<>(entries.writes.keySet());
        if (before != null) {
            slots.addAll(before.writes.keySet());
        }
        List<EphemeralChange> changes = new ArrayList<>();
        for (Slot slot : slots) {
            Write latest = latest(slot, "");
            JsonValue value = latest == null ? null : latest.value();
            EphemeralEntry old = store.get(slot.namespace(), slot.key());
            if (!Objects.equals(value, old == null ? null : old.value())) {
                put(slot, value);
                changes.add(new EphemeralChange(slot.namespace(), slot.key(), old,
                        store.get(slot.namespace(), slot.key())));
            }
        }
        if (!changes.isEmpty()) {
            changed.accept(changes);
        }
    }

    private void put(Slot slot, @Nullable JsonValue value) {
        if (value == null) {
            store.remove(slot.namespace(), slot.key(), 0);
        } else {
            store.set(slot.namespace(), slot.key(), value, 0);
        }
    }

    /* Of equal clocks, that of the greatest peer wins. */
    private @Nullable Write latest(Slot slot, String except) {
        Write latest = null;
        for (Map.Entry<String, Entries> peer : peers.entrySet()) {
            Write write = peer.getValue().writes.get(slot);
            if (write != null && !peer.getKey().equals(except) && (latest == null || write.clock() >= latest.clock())) {
                latest = write;
            }
        }
        return latest;
    }
}
