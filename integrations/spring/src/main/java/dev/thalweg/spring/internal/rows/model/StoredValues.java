package dev.thalweg.spring.internal.rows.model;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Compares values that different records have stored. */
public final class StoredValues {
    /* Users choose the text, and parsing a number takes quadratic time. */
    private static final Pattern NUMBER = Pattern.compile("-?\\d{1,1000}(\\.\\d{1,1000})?([eE][+-]?\\d{1,4})?");
    private static final Pattern DAY = Pattern.compile("\\d{4}-\\d\\d-\\d\\d");
    private static final Pattern MIDNIGHT = Pattern.compile("(" + DAY + ")T00:00(:00(\\.0{1,9})?)?");

    private StoredValues() {}

    /**
     * Numbers are compared as numbers, also in strings, and arrays without their order. An empty one is no value. A day equals
     * its midnight.
     */
    public static boolean same(@Nullable JsonValue first, @Nullable JsonValue second) {
        return Objects.equals(first, second) || comparable(first).equals(comparable(second));
    }

    public static boolean isZero(JsonValue value) {
        return same(value, JsonValue.of(0));
    }

    /** Returns the same value as a wider type stores it: a number as a decimal or a text, and a day with a time. */
    public static JsonValue widened(JsonValue value) {
        return switch (value) {
            case JsonNumber number -> JsonValue.of(new BigDecimal(number.toJson()).toPlainString());
            case JsonString text when DAY.matcher(text.value()).matches() -> JsonValue.of(text.value() + "T00:00");
            case JsonArray array -> new JsonArray(array.values().stream().map(StoredValues::widened).toList());
            default -> value;
        };
    }

    private static Object comparable(@Nullable JsonValue value) {
        return switch (value) {
            case null -> List.of();
            case JsonNumber number -> new BigDecimal(number.toJson()).stripTrailingZeros();
            case JsonString text when NUMBER.matcher(text.value()).matches() ->
                    new BigDecimal(text.value()).stripTrailingZeros();
            case JsonString text when MIDNIGHT.matcher(text.value()).matches() ->
                    JsonValue.of(text.value().substring(0, text.value().indexOf('T')));
            case JsonArray array -> array.size() == 0 ? List.of() : array.values().stream()
                    .map(StoredValues::comparable)
                    .collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
            case JsonObject object -> {
                Map<String, Object> members = new HashMap<>();
                for (int i = 0; i < object.size(); i++) {
                    members.put(object.name(i), comparable(object.value(i)));
                }
                yield members;
            }
            default -> value;
        };
    }
}
