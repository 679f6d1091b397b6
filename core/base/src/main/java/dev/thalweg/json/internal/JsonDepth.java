package dev.thalweg.json.internal;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;

/**
 * Limits the nesting of arrays and objects in a value.
 *
 * <p>Readers reject values that are nested deeper than their limit. Every method that adds a value to a document
 * therefore checks the depth first; otherwise no other replica could read the value.
 */
public final class JsonDepth {
    private JsonDepth() {}

    /**
     * Requires that a value does not exceed a nesting depth.
     *
     * @param levels the maximum depth
     * @throws IllegalArgumentException if the value is nested deeper
     */
    public static void require(JsonValue value, int levels) {
        if (exceeds(value, levels)) {
            throw new IllegalArgumentException("a value has more than " + levels + " nested arrays and objects");
        }
    }

    /** Returns whether a value is nested deeper than {@code levels}. Stops at the first deeper part. */
    public static boolean exceeds(JsonValue value, int levels) {
        if (value instanceof JsonArray array) {
            if (levels == 0) {
                return true;
            }
            for (int i = 0; i < array.size(); i++) {
                if (exceeds(array.get(i), levels - 1)) {
                    return true;
                }
            }
        }
        return value instanceof JsonObject object && object.isDeeperThan(levels);
    }
}
