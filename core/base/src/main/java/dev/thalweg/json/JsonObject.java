package dev.thalweg.json;

import dev.thalweg.json.internal.JsonDepth;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A JSON object. Immutable. Members keep the order in which their names first occurred; a repeated name keeps its
 * position and gets the later value, as in JavaScript. Equality ignores the order.
 *
 * <p>Up to {@value #LINEAR} members are searched linearly, which is faster than hashing for typical messages. Larger
 * objects build an index on first access.
 */
public final class JsonObject implements JsonValue {
    /** The empty object. */
    public static final JsonObject EMPTY = new JsonObject(new String[0], new JsonValue[0], 0);

    private static final int LINEAR = 8;

    /** A depth that it is known not to exceed, or 0. Only the reader that creates it sets this. */
    int depthBound;

    private final String[] names;
    private final JsonValue[] values;
    private final int size;
    private @Nullable Map<String, Integer> index;

    private JsonObject(String[] names, JsonValue[] values, int size) {
        this.names = names;
        this.values = values;
        this.size = size;
    }

    /** Returns an object with one member. */
    public static JsonObject of(String name, JsonValue value) {
        return new JsonObject(new String[] {name}, new JsonValue[] {value}, 1);
    }

    /**
     * Returns an object with two members.
     *
     * @throws IllegalArgumentException if both have the same name
     */
    public static JsonObject of(String first, JsonValue one, String second, JsonValue other) {
        if (first.equals(second)) {
            throw new IllegalArgumentException("duplicate member " + first);
        }
        return new JsonObject(new String[] {first, second}, new JsonValue[] {one, other}, 2);
    }

    /** Returns an object with the entries of a map, in its order. */
    public static JsonObject of(Map<String, ? extends JsonValue> members) {
        Builder builder = builder();
        for (Map.Entry<String, ? extends JsonValue> member : members.entrySet()) {
            builder.put(member.getKey(), member.getValue());
        }
        return builder.build();
    }

    /** Returns a builder without members. */
    public static Builder builder() {
        return new Builder();
    }

    /** Returns the number of members. */
    public int size() {
        return size;
    }

    /** Returns whether it has more levels of nested arrays and objects than a limit. It is one level itself. */
    public boolean isDeeperThan(int levels) {
        if (depthBound != 0 && depthBound <= levels) {
            return false;
        }
        for (int i = 0; levels > 0 && i < size(); i++) {
            if (JsonDepth.exceeds(value(i), levels - 1)) {
                return true;
            }
        }
        return levels == 0;
    }

    /** Returns the name of the member at an index from 0. */
    public String name(int place) {
        return names[checkPlace(place)];
    }

    /** Returns the value of the member at an index from 0. */
    public JsonValue value(int place) {
        return values[checkPlace(place)];
    }

    /** Returns the member with this name, or null if there is none. */
    public @Nullable JsonValue get(String name) {
        int place = find(name);
        return place < 0 ? null : values[place];
    }

    /** Returns whether there is a member with this name. */
    public boolean has(String name) {
        return find(name) >= 0;
    }

    /**
     * Returns the member with this name.
     *
     * @throws ProtocolException if there is none
     */
    public JsonValue require(String name) throws ProtocolException {
        JsonValue value = get(name);
        if (value == null) {
            throw new ProtocolException("missing " + name);
        }
        return value;
    }

    /**
     * Returns a string member.
     *
     * @throws ProtocolException if it is missing or not a string
     */
    public String string(String name) throws ProtocolException {
        return JsonCasts.string(require(name), name);
    }

    /** Returns a string member, or null if it is missing or null. */
    public @Nullable String optionalString(String name) throws ProtocolException {
        JsonValue value = get(name);
        return value == null || value == JsonNull.NULL ? null : JsonCasts.string(value, name);
    }

    /** Returns an integer member between {@code min} and {@code max}, both inclusive. */
    public int integer(String name, int min, int max) throws ProtocolException {
        return JsonCasts.integer(require(name), name, min, max);
    }

    /** Returns an integer member within bounds, or {@code absent} if it is missing or null. */
    public int optionalInteger(String name, int min, int max, int absent) throws ProtocolException {
        JsonValue value = get(name);
        return value == null || value == JsonNull.NULL ? absent : JsonCasts.integer(value, name, min, max);
    }

    /** Returns a number member. */
    public double number(String name) throws ProtocolException {
        return JsonCasts.number(require(name), name);
    }

    /** Returns a boolean member, or {@code absent} if it is missing or null. */
    public boolean optionalBool(String name, boolean absent) throws ProtocolException {
        JsonValue value = get(name);
        return value == null || value == JsonNull.NULL ? absent : JsonCasts.bool(value, name);
    }

    /** Returns an object member. */
    public JsonObject object(String name) throws ProtocolException {
        return JsonCasts.object(require(name), name);
    }

    /** Returns an object member, or null if it is missing or null. */
    public @Nullable JsonObject optionalObject(String name) throws ProtocolException {
        JsonValue value = get(name);
        return value == null || value == JsonNull.NULL ? null : JsonCasts.object(value, name);
    }

    /** Returns an array member. */
    public JsonArray array(String name) throws ProtocolException {
        return JsonCasts.array(require(name), name);
    }

    /** Returns an array member, or an empty array if it is missing or null. */
    public JsonArray optionalArray(String name) throws ProtocolException {
        JsonValue value = get(name);
        return value == null || value == JsonNull.NULL ? JsonArray.EMPTY : JsonCasts.array(value, name);
    }

    /** Returns a copy with a member added, or replaced if the name exists. */
    public JsonObject with(String name, JsonValue value) {
        Builder builder = builder();
        for (int i = 0; i < size; i++) {
            builder.put(names[i], values[i]);
        }
        return builder.put(name, value).build();
    }

    /** Returns an object with the same names and other values. The array must not be changed afterwards. */
    JsonObject withValues(JsonValue[] others) {
        return size == 0 ? EMPTY : new JsonObject(names, others, size);
    }

    private int checkPlace(int place) {
        if (place < 0 || place >= size) {
            throw new IllegalArgumentException("index " + place + " in an object with " + size + " members");
        }
        return place;
    }

    private int find(String name) {
        if (size <= LINEAR) {
            return find(names, size, name);
        }
        Map<String, Integer> known = index;
        if (known == null) {
            known = index(names, size);
            index = known;
        }
        Integer place = known.get(name);
        return place == null ? -1 : place;
    }

    private static int find(String[] names, int size, String name) {
        for (int i = 0; i < size; i++) {
            if (names[i].equals(name)) {
                return i;
            }
        }
        return -1;
    }

    private static Map<String, Integer> index(String[] names, int size) {
        Map<String, Integer> index = new HashMap<>();
        for (int i = 0; i < size; i++) {
            index.put(names[i], i);
        }
        return index;
    }

    @Override
    public String kind() {
        return "object";
    }

    @Override
    public boolean equals(@Nullable Object other) {
        if (this == other) {
            return true;
        }
        if (!(other instanceof JsonObject that) || that.size != size) {
            return false;
        }
        for (int i = 0; i < size; i++) {
            if (!values[i].equals(that.get(names[i]))) {
                return false;
            }
        }
        return true;
    }

    @Override
    public int hashCode() {
        int hash = size;
        for (int i = 0; i < size; i++) {
            hash += names[i].hashCode() * 31 ^ values[i].hashCode();
        }
        return hash;
    }

    @Override
    public String toString() {
        return toJson();
    }

    /** Builds an object from members in order. Each builder creates one object. */
    public static final class Builder {
        /* The built object shares these arrays. They are copied before the builder changes them again. */
        private String[] names = new String[4];
        private JsonValue[] values = new JsonValue[4];
        private int size;
        private boolean shared;
        private @Nullable Map<String, Integer> places;

        private Builder() {}

        /** Adds a member, or replaces the value if the name exists. */
        public Builder put(String name, JsonValue value) {
            int place = find(name);
            if (shared || place < 0 && size == names.length) {
                int room = Math.max(size + 1, size + (size >> 1));
                names = Arrays.copyOf(names, room);
                values = Arrays.copyOf(values, room);
                shared = false;
            }
            if (place >= 0) {
                values[place] = value;
                return this;
            }
            if (places != null) {
                places.put(name, size);
            }
            names[size] = name;
            values[size++] = value;
            return this;
        }

        /** Adds a string member. */
        public Builder put(String name, String value) {
            return put(name, JsonValue.of(value));
        }

        /** Adds a number member. */
        public Builder put(String name, double value) {
            return put(name, JsonValue.of(value));
        }

        /** Adds a number member. */
        public Builder put(String name, int value) {
            return put(name, JsonValue.of(value));
        }

        /**
         * Adds an integer member.
         *
         * @throws IllegalArgumentException if a double cannot represent the number exactly
         */
        public Builder put(String name, long value) {
            return put(name, JsonValue.of(value));
        }

        /** Adds a boolean member. */
        public Builder put(String name, boolean value) {
            return put(name, JsonValue.of(value));
        }

        /** Adds a member unless the value is null. */
        public Builder putIfPresent(String name, @Nullable JsonValue value) {
            return value == null ? this : put(name, value);
        }

        /** Adds a string member unless it is null. */
        public Builder putIfPresent(String name, @Nullable String value) {
            return value == null ? this : put(name, value);
        }

        /** Returns the object. */
        public JsonObject build() {
            shared = true;
            return size == 0 ? EMPTY : new JsonObject(names, values, size);
        }

        private int find(String name) {
            if (size <= LINEAR) {
                return JsonObject.find(names, size, name);
            }
            Map<String, Integer> known = places;
            if (known == null) {
                known = index(names, size);
                places = known;
            }
            Integer place = known.get(name);
            return place == null ? -1 : place;
        }
    }
}
