package dev.thalweg.crdt;

import org.jspecify.annotations.Nullable;

/** Reference comparison of immutable states. */
final class Identity {
    private Identity() {}

    /**
     * Returns whether both references are the same object. States are immutable, so the same object has equal content
     * and need not be compared. Equal states may be different objects. A merge that changes nothing returns the
     * original object.
     */
    static boolean same(@Nullable Object one, @Nullable Object other) {
        return one == other;
    }
}
