package dev.thalweg.richtext.internal;

import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Operations on objects of attributes, in which a value of the wrong type counts as absent. */
public final class Attributes {
    public static final JsonValue TRUE = JsonValue.of(true);

    private Attributes() {}

    public static @Nullable String string(JsonObject object, String name) {
        return object.get(name) instanceof JsonString string ? string.value() : null;
    }

    public static String string(JsonObject object, String name, String absent) {
        return object.get(name) instanceof JsonString string ? string.value() : absent;
    }

    public static int integer(JsonObject object, String name, int absent) {
        return object.get(name) instanceof JsonNumber number ? (int) number.value() : absent;
    }

    public static JsonObject object(JsonObject object, String name) {
        return object.get(name) instanceof JsonObject value ? value : JsonObject.EMPTY;
    }

    public static List<String> names(JsonObject object) {
        return IntStream.range(0, object.size()).mapToObj(object::name).toList();
    }

    /** Returns a builder that has the members of an object. */
    public static JsonObject.Builder builder(JsonObject object) {
        JsonObject.Builder builder = JsonObject.builder();
        for (int i = 0; i < object.size(); i++) {
            builder.put(object.name(i), object.value(i));
        }
        return builder;
    }

    public static JsonObject filter(JsonObject object, Predicate<String> names) {
        JsonObject.Builder kept = JsonObject.builder();
        for (int i = 0; i < object.size(); i++) {
            if (names.test(object.name(i))) {
                kept.put(object.name(i), object.value(i));
            }
        }
        return kept.build();
    }

    public static JsonObject without(JsonObject object, String name) {
        return object.has(name) ? filter(object, other -> !other.equals(name)) : object;
    }

    /** Returns the members that differ, with null for those that were removed. */
    public static JsonObject difference(JsonObject before, JsonObject after) {
        if (before.equals(after)) {
            return JsonObject.EMPTY;
        }
        JsonObject changes = filter(after, name -> !Objects.equals(after.get(name), before.get(name)));
        for (int i = 0; i < before.size(); i++) {
            if (!after.has(before.name(i))) {
                changes = changes.with(before.name(i), JsonNull.NULL);
            }
        }
        return changes;
    }

    /** Returns an object with some members set, or removed if their new value is null. */
    public static JsonObject changed(JsonObject object, JsonObject changes) {
        JsonObject result = object;
        for (int i = 0; i < changes.size(); i++) {
            result = changes.value(i) instanceof JsonNull ? without(result, changes.name(i))
                    : result.with(changes.name(i), changes.value(i));
        }
        return result;
    }

    /** Applies the differences between two objects to a third, also inside nested objects. */
    public static JsonObject merge(JsonObject before, JsonObject after, JsonObject stored) {
        JsonObject changes = difference(before, after);
        JsonObject merged = stored;
        for (int i = 0; i < changes.size(); i++) {
            String name = changes.name(i);
            if (changes.value(i) instanceof JsonNull) {
                merged = without(merged, name);
            } else if (changes.value(i) instanceof JsonObject value && stored.get(name) instanceof JsonObject present) {
                merged = merged.with(name, merge(object(before, name), value, present));
            } else {
                merged = merged.with(name, changes.value(i));
            }
        }
        return merged;
    }
}
