package dev.thalweg.dds.tree.internal;

import org.jspecify.annotations.Nullable;

/** A field of an object, an entry of a map, or the root field. */
final class Slot extends Place {
    final String key;
    /** The next field of an object. */
    @Nullable
    Slot next;

    Slot(Node owner, String key) {
        super(owner);
        this.key = key;
    }
}
