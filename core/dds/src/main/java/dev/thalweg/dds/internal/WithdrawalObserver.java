package dev.thalweg.dds.internal;

import dev.thalweg.json.JsonValue;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An observer of operations that takes part in a {@link Withdrawal}. It must not notify listeners in these calls. */
public interface WithdrawalObserver {
    /** @param value null to delete the value */
    record Correction(@Nullable JsonValue value) {}

    /** Called for an operation that is dropped next. Returns the later pending operations that undo or redo it. */
    List<Object> withdrawing(Object operation);

    /** Returns what an undo of a write must write instead of the value of a dropped operation, or null if it has none. */
    @Nullable
    Correction correction(Object operation);

    /** Returns whether a pending removal has been undone, and the observer brings back what others write there meanwhile. */
    default boolean repairs(Object operation) {
        return false;
    }

    /** Returns whether an undo or redo may be pending. */
    boolean isReverting();

    /** Called when a pending operation has been replaced by one with the same meaning. */
    void replaced(Object operation, Object replacement);
}
