package dev.thalweg.restore.internal;

import dev.thalweg.dds.string.Segment;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A state of a string, position by position. Blocks are those of the rich text format. */
final class Characters {
    static final int MARKER = 0xFFFC;

    /* A character, or a negative number for each type of Fluid's markers. */
    private final int[] content;
    private final JsonObject[] properties;

    /** @param convert is applied to the properties of each segment */
    Characters(SharedString string, UnaryOperator<JsonObject> convert) {
        content = new int[string.getLength()];
        properties = new JsonObject[content.length];
        int position = 0;
        for (Segment segment : string.getSegments(0, content.length)) {
            Arrays.fill(properties, position, position + segment.length(), convert.apply(segment.properties()));
            for (int i = 0; i < segment.length(); i++) {
                content[position++] = switch (segment) {
                    case Segment.Text text -> text.text().charAt(i);
                    case Segment.Marker marker -> -1 - marker.refType();
                };
            }
        }
    }

    int length() {
        return content.length;
    }

    int content(int position) {
        return content[position];
    }

    JsonObject properties(int position) {
        return properties[position];
    }

    /** Returns the one property that an annotation cannot change. */
    @Nullable
    JsonValue markerId(int position) {
        return properties[position].get("markerId");
    }

    /** Returns all that an annotation cannot change at a position, as the key of a map. */
    List<@Nullable Object> identity(int position) {
        return Arrays.asList(content[position], markerId(position));
    }

    /** Returns whether a position has one of Fluid's markers, or the character that stands for one. */
    boolean isMarker(int position) {
        return content[position] < 0 || content[position] == MARKER;
    }

    boolean beginsBlock(int position) {
        return isMarker(position) && properties[position].get("$block") instanceof JsonString;
    }

    boolean endsBlock(int position) {
        return content[position] == '\n';
    }

    boolean isDelimiter(int position) {
        return beginsBlock(position) || endsBlock(position);
    }

    boolean hasBlocks() {
        for (int i = 0; i < content.length; i++) {
            if (beginsBlock(i)) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether a range has the same characters and properties as one of another string. */
    boolean same(Alignment.Gap range, Characters other) {
        return Arrays.equals(content, range.from(), range.to(), other.content, range.otherFrom(), range.otherTo())
                && Arrays.equals(properties, range.from(), range.to(), other.properties, range.otherFrom(),
                        range.otherTo());
    }
}
