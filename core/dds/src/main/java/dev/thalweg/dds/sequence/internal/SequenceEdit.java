package dev.thalweg.dds.sequence.internal;

import dev.thalweg.dds.internal.Original;
import dev.thalweg.json.JsonObject;
import org.jspecify.annotations.Nullable;

/** An edit of a sequence. Its positions count the units of its sender's view. */
public sealed interface SequenceEdit {
    /**
     * Inserts units.
     *
     * @param content a string, or any other object that stands for {@code length} units
     * @param original the units of which these are a copy
     */
    record Insert(int position, Object content, int length, JsonObject properties, @Nullable Original original)
            implements
                SequenceEdit {
        /** Inserts new units. */
        public Insert(int position, Object content, int length, JsonObject properties) {
            this(position, content, length, properties, null);
        }

        /** Returns the insertion at a position, with another name. */
        public Insert at(int other, @Nullable Original name) {
            return new Insert(other, content, length, properties, name);
        }
    }

    /** Removes the units that the sender saw from {@code start} to before {@code end}. */
    record Remove(int start, int end) implements SequenceEdit {}

    /** Sets and adjusts properties, see {@link Properties#apply}. */
    record Annotate(int start, int end, JsonObject values, JsonObject adjustments) implements SequenceEdit {}

    /**
     * Removes everything between two units, including concurrent insertions.
     *
     * @param sided whether it is encoded with sides; otherwise it includes both units
     */
    record Obliterate(int first, int last, boolean withFirst, boolean withLast, boolean sided)
            implements
                SequenceEdit {}
}
