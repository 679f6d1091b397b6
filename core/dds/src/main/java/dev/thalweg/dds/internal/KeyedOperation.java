package dev.thalweg.dds.internal;

import dev.thalweg.json.JsonValue;

/**
 * An operation on keys and values. Each key-value DDS has its own operations, which implement one of these three
 * interfaces.
 */
public sealed interface KeyedOperation extends ChannelOperation {
    /** Sets the value of a key. */
    non-sealed interface Set extends KeyedOperation {
        /** Returns the key. */
        String key();

        /** Returns the value. */
        JsonValue value();
    }

    /** Deletes a key, which need not exist. */
    non-sealed interface Delete extends KeyedOperation {
        /** Returns the key. */
        String key();
    }

    /** Deletes all keys. */
    non-sealed interface Clear extends KeyedOperation {}
}
