package dev.thalweg.jackson;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonBoolean;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import java.math.BigInteger;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The rules that both versions of Jackson follow. Uses the classes of neither. */
final class JsonTypes {
    /** The types that a property can have. */
    static final List<Class<? extends JsonValue>> ALL = List.of(JsonValue.class, JsonObject.class, JsonArray.class,
            JsonString.class, JsonNumber.class, JsonBoolean.class, JsonNull.class);

    private static final double MAX_EXACT = 1L << 53;

    private JsonTypes() {}

    /** Returns whether a number is written as an integer, without a fraction. */
    static boolean isInteger(JsonNumber number) {
        return number.value() == Math.rint(number.value()) && Math.abs(number.value()) <= MAX_EXACT;
    }

    /**
     * Converts an integer.
     *
     * @throws IllegalArgumentException if it would be written back with other digits, as an id beyond 2^53 would
     */
    static JsonValue integer(BigInteger value) {
        if (value.bitLength() < Long.SIZE) {
            return JsonValue.of(value.longValue());
        }
        JsonNumber nearest = new JsonNumber(value.doubleValue());
        if (!nearest.toJson().equals(value.toString())) {
            throw new IllegalArgumentException(
                    "JSON numbers have 53 bits: " + value + " would become " + nearest + "; use a string");
        }
        return nearest;
    }

    /** Returns what a property of a type gets for a JSON null. */
    static <T extends JsonValue> @Nullable T ofNull(Class<T> type) {
        return type.isInstance(JsonNull.NULL) ? type.cast(JsonNull.NULL) : null;
    }

    /**
     * Returns a value as one of the types.
     *
     * @throws IllegalArgumentException if it has another one
     */
    static <T extends JsonValue> T as(Class<T> type, JsonValue value) {
        if (!type.isInstance(value)) {
            throw new IllegalArgumentException("expected a " + type.getSimpleName() + ", was " + value.kind());
        }
        return type.cast(value);
    }
}
