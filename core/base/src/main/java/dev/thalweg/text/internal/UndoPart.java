package dev.thalweg.text.internal;

import org.jspecify.annotations.Nullable;

/** Edits of this client that can be reverted, whatever has been edited since. */
public interface UndoPart {
    /** Reverts what is left of the edits. Returns the part that reverts this, or null if nothing was left. */
    @Nullable
    UndoPart revert();

    /** Releases what the text keeps for this part. */
    void discard();

    /** Returns whether the edits were made in a transaction that has failed. */
    default boolean rolledBack() {
        return false;
    }

    /** Returns whether a restore of the document has reverted the edits. */
    default boolean blocked() {
        return false;
    }
}
