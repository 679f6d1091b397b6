package dev.thalweg.dds.internal;

import dev.thalweg.json.JsonValue;
import java.util.Map;
import java.util.Set;

/** A kernel whose summaries contain entries that were removed. */
public interface RetainingKernel {
    /** Returns the number of these entries. */
    int removedEntries();

    /** Returns the values, by their keys, of the removed entries that the structure can do without. */
    default Map<String, JsonValue> erasableEntries() {
        return Map.of();
    }

    /**
     * Deletes some {@link #erasableEntries} from a kernel without pending operations. A replica that keeps them shows
     * another value if their keys are added again.
     *
     * @param overwritten those of the keys that a later operation writes. They keep what is needed to apply it
     */
    default void erase(Set<String> keys, Set<String> overwritten) {}
}
