package dev.thalweg.dds.string;

import dev.thalweg.json.JsonObject;

/**
 * An interval of an {@link IntervalCollection} at one moment.
 *
 * @param start the position of the character at its start, or -1 after all text has been removed
 * @param end   the position of the character at its end, or -1
 */
public record SequenceInterval(String id, int start, Side startSide, int end, Side endSide, JsonObject properties) {}
