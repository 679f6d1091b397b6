package dev.thalweg.presence.internal;

import dev.thalweg.schema.Reading;

/**
 * A value that each attendee has of its own.
 *
 * @param <T> the type; other programs may send values of other types
 */
public final class Latest<T> {
    private final LatestMap<T> map;

    Latest(LatestMap<T> map) {
        this.map = map;
    }

    /** Returns this client's value. */
    public Reading<T> local() {
        return map.readLocal("");
    }

    /**
     * Sets this client's value.
     *
     * @throws IllegalArgumentException if the codec cannot encode the value or it is too long
     * @throws IllegalStateException    if presence was disposed
     */
    public void set(T value) {
        map.write("", value);
    }

    /** Deletes this client's value. */
    public void clear() {
        map.erase("");
    }

    /** Returns another attendee's value. */
    public Reading<T> remote(Attendee attendee) {
        return map.readRemote(attendee, "");
    }
}
