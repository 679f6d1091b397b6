package dev.thalweg.dds.string;

import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.internal.Undoable;
import dev.thalweg.dds.sequence.internal.Tracked;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An operation of this client on a {@link SharedString} that can be reverted, whatever has been edited since. It is the
 * basis of undo managers. The string keeps the removed text until {@link #discard} is called.
 */
public final class Revertible extends Undoable.Owner {
    private final SharedString string;
    final List<Tracked> edits = new ArrayList<>();
    @Nullable
    IntervalUndo interval;
    boolean rolledBack;
    /** The edits of a {@linkplain SharedString#repeatableOperation repeatable operation}, if this is one. */
    @Nullable
    Supplier<List<StringEdit>> repeat;
    /** The same if this is the undo of one. */
    @Nullable
    Supplier<List<StringEdit>> redo;
    private final Undoable undoable;

    Revertible(SharedString string) {
        this.string = string;
        undoable = new Undoable(ChannelDriver.restores(string));
    }

    @Override
    protected Undoable undoable() {
        return undoable;
    }

    /**
     * Submits one operation that reverts what is left of this one. It removes the inserted text that still exists,
     * inserts a copy of the removed text unless another client has removed it first, and restores the properties that
     * have not been changed since. Call it only once, unless the new operation is rolled back.
     *
     * @return the new operation, or null if nothing was left to revert, for example because a restore has reverted it
     * @throws IllegalStateException if the channel does not accept edits
     */
    public @Nullable Revertible revert() {
        return undoable.blocked() ? null : string.revert(this);
    }

    /** Releases what the string keeps for this operation. Afterwards, {@link #revert} does nothing. */
    public void discard() {
        edits.forEach(Tracked::release);
        edits.clear();
        redo = null;
        if (interval != null) {
            interval.release();
            interval = null;
        }
    }
}
