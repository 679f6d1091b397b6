package dev.thalweg.container.internal.replica;

import java.util.Map;

/**
 * The entries of maps that had been removed at a point, and that no later message shows again.
 *
 * @param byPath for each map and key, the sequence number of the message that overwrites the entry, or {@link #NEVER}
 */
public record ErasableEntries(Map<String, Map<String, Integer>> byPath) {
    /** No message overwrites the entry. */
    public static final int NEVER = Integer.MAX_VALUE;
}
