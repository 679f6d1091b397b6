package dev.thalweg.schema.internal;

import dev.thalweg.dds.directory.Directory;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.schema.Codec;
import dev.thalweg.schema.Reading;

/**
 * A typed key of a map or directory whose keys have values of different types: {@code TITLE.get(map)}.
 *
 * @param name  the key
 * @param codec the codec of its value
 * @param <T>   the type of its value
 */
public record Property<T>(String name, Codec<T> codec) {
    /** Returns the value in a map. */
    public Reading<T> get(SharedMap map) {
        return codec.read(map.get(name));
    }

    /** Returns the value in a directory. */
    public Reading<T> get(Directory directory) {
        return codec.read(directory.get(name));
    }

    /**
     * Sets the value in a map.
     *
     * @throws IllegalArgumentException if the codec cannot encode the value
     */
    public void set(SharedMap map, T value) {
        map.set(name, codec.encode(value));
    }

    /**
     * Sets the value in a directory.
     *
     * @throws IllegalArgumentException if the codec cannot encode the value
     */
    public void set(Directory directory, T value) {
        directory.set(name, codec.encode(value));
    }
}
