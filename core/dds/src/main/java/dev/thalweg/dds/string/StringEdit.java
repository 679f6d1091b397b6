package dev.thalweg.dds.string;

import dev.thalweg.json.JsonObject;

/** An edit of a {@link SharedString}. In a list, the positions of each edit refer to the result of those before it. */
public sealed interface StringEdit {
    /** Inserts text or a marker with exactly the properties of the segment. */
    record Insert(int position, Segment segment) implements StringEdit {}

    /** Removes the positions from {@code start} to before {@code end}. */
    record Remove(int start, int end) implements StringEdit {}

    /** Sets properties from {@code start} to before {@code end}. The value null deletes a property. */
    record Annotate(int start, int end, JsonObject properties) implements StringEdit {}
}
