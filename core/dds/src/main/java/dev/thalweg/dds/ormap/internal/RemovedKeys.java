package dev.thalweg.dds.ormap.internal;

import dev.thalweg.crdt.HidingMap;
import dev.thalweg.crdt.LWWRegister;
import dev.thalweg.crdt.Stamp;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Finds and deletes the entries that an OR-map retains for its removed keys. */
/* No merge can delete them, so this changes the encoded state. */
final class RemovedKeys {
    private static final String ENTRIES = "entries";

    private RemovedKeys() {}

    static Map<String, JsonValue> values(HidingMap<OrMapValue> map) {
        Map<String, JsonValue> values = new HashMap<>();
        JsonObject entries = entries(map.toJson());
        for (int i = 0; i < entries.size(); i++) {
            OrMapValue value = map.value(entries.name(i));
            if (value != null && !map.has(entries.name(i))) {
                values.put(entries.name(i), value.value());
            }
        }
        return values;
    }

    /** @param overwritten those of the keys that keep their timestamps, against which later writes are checked */
    static HidingMap<OrMapValue> erase(HidingMap<OrMapValue> map, Set<String> keys, Set<String> overwritten) {
        JsonObject json = map.toJson();
        JsonObject entries = entries(json);
        JsonObject.Builder kept = JsonObject.builder();
        for (int i = 0; i < entries.size(); i++) {
            String key = entries.name(i);
            Stamp stamp = overwritten.contains(key) ? OrMapKernel.stamp(map, key) : null;
            if (stamp != null) {
                kept.put(key, ((JsonObject) entries.value(i)).with("value",
                        LWWRegister.of(stamp, JsonNull.NULL).toJson()));
            } else if (!keys.contains(key)) {
                kept.put(key, entries.value(i));
            }
        }
        try {
            return map.read(json.with(ENTRIES, kept.build()), "state");
        } catch (ProtocolException e) {
            throw new IllegalStateException("an OR-map cannot be decoded without its removed keys", e);
        }
    }

    private static JsonObject entries(JsonObject state) {
        return (JsonObject) Objects.requireNonNull(state.get(ENTRIES));
    }
}
