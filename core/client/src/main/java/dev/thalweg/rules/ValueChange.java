package dev.thalweg.rules;

import org.jspecify.annotations.Nullable;

/**
 * A field of a node, an entry of a map or a cell that has another value after an edit. See
 * {@link Edit#changed(Class, String, Class)} and {@link Edit#changed(String, Class)}. Applications do not implement this
 * interface, which may get more methods.
 *
 * @param <V> the value
 */
public interface ValueChange<V> {
    /** Returns the name of the part. */
    String part();

    /** Returns the identifier of the node that has the field, or the key of the entry; otherwise null. */
    @Nullable
    String id();

    /**
     * Returns the value before the edit, or null if there was none or the type cannot read it.
     *
     * @throws IllegalStateException if the rule has returned
     */
    @Nullable
    V before();

    /**
     * Returns the value after the edit, or null if there is none. The type has checked a new value; a list or record
     * that still contains an older value which the type cannot read is null, too.
     *
     * @throws IllegalStateException if the rule has returned
     */
    @Nullable
    V after();
}
