package dev.thalweg.presence.internal;

import dev.thalweg.json.JsonValue;
import dev.thalweg.schema.Codec;

/** A named group of presence values; see {@link Presence#workspace}. */
public final class Workspace {
    /** The name of the workspace that has the values of programs that name none. */
    public static final String DOCUMENT = "document";

    private final Presence presence;
    private final String name;

    Workspace(Presence presence, String name) {
        this.presence = presence;
        this.name = name;
    }

    /** Returns a value that does not expire. */
    public <T> Latest<T> latest(String valueName, Codec<T> codec) {
        return latest(valueName, codec, 0);
    }

    /**
     * Returns a value.
     *
     * @param ttlMillis the time in milliseconds after which the value expires unless it is set again, or 0 if it does
     *                  not expire
     * @throws IllegalArgumentException if the name does not have 1 to 256 characters or the time is negative
     */
    public <T> Latest<T> latest(String valueName, Codec<T> codec, double ttlMillis) {
        return new Latest<>(map(valueName, codec, ttlMillis));
    }

    /** Returns a map whose values do not expire. */
    public <T> LatestMap<T> latestMap(String valueName, Codec<T> codec) {
        return latestMap(valueName, codec, 0);
    }

    /**
     * Returns a map.
     *
     * @param ttlMillis see {@link #latest(String, Codec, double)}
     */
    public <T> LatestMap<T> latestMap(String valueName, Codec<T> codec, double ttlMillis) {
        return map(valueName, codec, ttlMillis);
    }

    private <T> LatestMap<T> map(String valueName, Codec<T> codec, double ttlMillis) {
        if (!(ttlMillis >= 0)) {
            throw new IllegalArgumentException(
                    "ttlMillis must not be negative, was " + JsonValue.of(ttlMillis).toJson());
        }
        return new LatestMap<>(presence, name, PresenceMessage.requireName("name", valueName), codec, ttlMillis);
    }
}
