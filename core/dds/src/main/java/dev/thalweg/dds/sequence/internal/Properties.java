package dev.thalweg.dds.sequence.internal;

import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import java.util.Objects;

/** Functions on the properties of units and intervals. Properties never have the value null. */
public final class Properties {
    private Properties() {}

    /** Returns properties without the members that are null. */
    public static JsonObject withoutNulls(JsonObject properties) {
        for (int i = 0; i < properties.size(); i++) {
            if (properties.value(i) == JsonNull.NULL) {
                return set(JsonObject.EMPTY, properties);
            }
        }
        return properties.size() == 0 ? JsonObject.EMPTY : properties;
    }

    /** Returns properties with new values. The value null deletes a property. */
    public static JsonObject set(JsonObject properties, JsonObject values) {
        if (values.size() == 0) {
            return properties;
        }
        JsonObject.Builder result = JsonObject.builder();
        for (int i = 0; i < properties.size(); i++) {
            JsonValue value = values.get(properties.name(i));
            if (value != JsonNull.NULL) {
                result.put(properties.name(i), value == null ? properties.value(i) : value);
            }
        }
        for (int i = 0; i < values.size(); i++) {
            if (values.value(i) != JsonNull.NULL && !properties.has(values.name(i))) {
                result.put(values.name(i), values.value(i));
            }
        }
        JsonObject built = result.build();
        return built.size() == 0 ? JsonObject.EMPTY : built;
    }

    /**
     * Returns properties after an annotation. An adjustment adds its {@code delta} to the value, or to 0 if that is no
     * number, and limits the sum to its {@code max} and {@code min}.
     */
    public static JsonObject apply(JsonObject properties, SequenceEdit.Annotate annotate) {
        JsonObject result = set(properties, annotate.values());
        JsonObject adjustments = annotate.adjustments();
        for (int i = 0; i < adjustments.size(); i++) {
            JsonObject adjustment = (JsonObject) adjustments.value(i);
            double sum = number(result, adjustments.name(i), 0) + number(adjustment, "delta", 0);
            double max = number(adjustment, "max", Double.MAX_VALUE);
            double min = number(adjustment, "min", -Double.MAX_VALUE);
            result = result.with(adjustments.name(i), JsonValue.of(sum > max ? max : sum < min ? min : sum));
        }
        return result;
    }

    /** Returns the values that turn one set of properties into another. */
    public static JsonObject difference(JsonObject from, JsonObject to) {
        JsonObject.Builder values = JsonObject.builder();
        for (int i = 0; i < to.size(); i++) {
            if (!to.value(i).equals(from.get(to.name(i)))) {
                values.put(to.name(i), to.value(i));
            }
        }
        for (int i = 0; i < from.size(); i++) {
            if (!to.has(from.name(i))) {
                values.put(from.name(i), JsonNull.NULL);
            }
        }
        return values.build();
    }

    /** Returns the values that revert a change in those properties that still have its result. */
    public static JsonObject reverting(JsonObject before, JsonObject after, JsonObject now) {
        JsonObject back = difference(after, before);
        JsonObject.Builder values = JsonObject.builder();
        for (int i = 0; i < back.size(); i++) {
            if (Objects.equals(now.get(back.name(i)), after.get(back.name(i)))) {
                values.put(back.name(i), back.value(i));
            }
        }
        return values.build();
    }

    private static double number(JsonObject object, String name, double absent) {
        return object.get(name) instanceof JsonNumber number ? number.value() : absent;
    }
}
