package dev.thalweg.dds.internal;

import dev.thalweg.json.JsonValue;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The kernel of a DDS whose pending edits depend on the undos and restores of other clients.
 *
 * @param <E> the events
 */
public interface UndoKernel<E> {
    /**
     * The result of {@link #reconcile}.
     *
     * @param changed whether a pending edit may have changed
     * @param events  returns the events, when the current message has been processed
     */
    record Reconciled<E>(boolean changed, Supplier<List<E>> events) {}

    /**
     * Adapts the pending edits to what others have brought back, and cancels removals together with their undos. None of
     * them may be on its way, and all are resubmitted next.
     */
    Reconciled<E> reconcile();

    /** Returns the {@link EditContext#undoes} with which an operation is resubmitted, given its previous one. */
    default int undoes(ChannelOperation operation, int previous) {
        return previous;
    }

    /** Returns, once, why the edit of a resubmitted operation could not be made again; otherwise null. */
    default @Nullable String takeRefusal(ChannelOperation operation) {
        return null;
    }

    /** In a map, returns the value of a key without the pending writes. */
    default @Nullable JsonValue sequencedValue(String key) {
        return null;
    }
}
