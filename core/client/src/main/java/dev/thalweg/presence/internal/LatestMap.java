package dev.thalweg.presence.internal;

import dev.thalweg.schema.Codec;
import dev.thalweg.schema.Reading;
import java.util.ArrayList;
import java.util.List;

/**
 * A map that each attendee has of its own.
 *
 * @param <T> the type of the values; other programs may send values of other types
 */
public final class LatestMap<T> {
    private final Presence presence;
    private final String workspace;
    private final String name;
    private final Codec<T> codec;
    private final double ttlMillis;

    LatestMap(Presence presence, String workspace, String name, Codec<T> codec, double ttlMillis) {
        this.presence = presence;
        this.workspace = workspace;
        this.name = name;
        this.codec = codec;
        this.ttlMillis = ttlMillis;
    }

    /** Returns this client's value of a key. */
    public Reading<T> local(String key) {
        return readLocal(PresenceMessage.requireName("key", key));
    }

    /** Returns this client's keys. */
    public List<String> keys() {
        return presence.localKeys(workspace, name);
    }

    /**
     * Sets this client's value of a key.
     *
     * @param key 1 to 256 characters
     * @throws IllegalArgumentException if the key is invalid, the codec cannot encode the value, or it is too long
     * @throws IllegalStateException    if presence was disposed
     */
    public void set(String key, T value) {
        write(PresenceMessage.requireName("key", key), value);
    }

    /** Deletes this client's value of a key. */
    public void delete(String key) {
        erase(PresenceMessage.requireName("key", key));
    }

    /** Returns another attendee's value of a key. */
    public Reading<T> remote(Attendee attendee, String key) {
        return readRemote(attendee, PresenceMessage.requireName("key", key));
    }

    /** Returns another attendee's keys. */
    public List<String> keys(Attendee attendee) {
        List<String> keys = new ArrayList<>();
        attendee.values().forEach((valueKey, remote) -> {
            if (remote.value() != null && valueKey.workspace().equals(workspace) && valueKey.name().equals(name)) {
                keys.add(valueKey.key());
            }
        });
        return keys;
    }

    Reading<T> readLocal(String key) {
        return codec.read(presence.localValue(valueKey(key)));
    }

    Reading<T> readRemote(Attendee attendee, String key) {
        return codec.read(attendee.value(valueKey(key)));
    }

    void write(String key, T value) {
        presence.set(valueKey(key), codec.encode(value), ttlMillis);
    }

    void erase(String key) {
        if (presence.localValue(valueKey(key)) != null) {
            presence.set(valueKey(key), null, 0);
        }
    }

    private ValueKey valueKey(String key) {
        return new ValueKey(workspace, name, key);
    }
}
