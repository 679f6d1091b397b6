package dev.thalweg.dds.string;

import dev.thalweg.json.JsonObject;

/** A part of a {@link SharedString} with the same properties throughout. */
public sealed interface Segment {
    /** Returns the number of positions that it takes. */
    int length();

    /** Returns the properties. */
    JsonObject properties();

    /** Text. Each UTF-16 code unit takes one position. */
    record Text(String text, JsonObject properties) implements Segment {
        @Override
        public int length() {
            return text.length();
        }
    }

    /**
     * An element that takes one position but is not text, such as the start of a paragraph or an image. The property
     * {@code markerId} names it for {@link SharedString#getMarkerPosition}.
     *
     * @param refType Fluid's reference type: 0 for a simple marker, 1 for a tile
     */
    record Marker(int refType, JsonObject properties) implements Segment {
        @Override
        public int length() {
            return 1;
        }
    }
}
