package dev.thalweg.json;

import org.jspecify.annotations.Nullable;

/**
 * Writes JSON text, identical to JavaScript's {@code JSON.stringify}. Inserts commas and colons; the caller opens and
 * closes arrays and objects.
 */
public final class JsonWriter {
    /* Enough for a typical operation: in JavaScript, growing the buffer costs more than writing to it. */
    private static final int OPERATION = 256;

    private final StringBuilder out;
    private boolean comma;

    /** Creates a writer with a new buffer. */
    public JsonWriter() {
        this(new StringBuilder(OPERATION));
    }

    /** Creates a writer that appends to a buffer. */
    public JsonWriter(StringBuilder out) {
        this.out = out;
    }

    /** Writes the start of an object. */
    public JsonWriter beginObject() {
        separate();
        out.append('{');
        comma = false;
        return this;
    }

    /** Writes the end of an object. */
    public JsonWriter endObject() {
        out.append('}');
        comma = true;
        return this;
    }

    /** Writes the start of an array. */
    public JsonWriter beginArray() {
        separate();
        out.append('[');
        comma = false;
        return this;
    }

    /** Writes the end of an array. */
    public JsonWriter endArray() {
        out.append(']');
        comma = true;
        return this;
    }

    /** Writes the name of a member, whose value must follow. */
    public JsonWriter name(String name) {
        separate();
        quote(name);
        out.append(':');
        comma = false;
        return this;
    }

    /** Writes a string, or null. */
    public JsonWriter string(@Nullable String value) {
        separate();
        if (value == null) {
            out.append("null");
        } else {
            quote(value);
        }
        comma = true;
        return this;
    }

    /** Writes a number, or null for NaN and infinities. */
    public JsonWriter number(double value) {
        separate();
        if (value == (int) value) {
            out.append((int) value);
        } else {
            out.append(Double.isNaN(value) || Double.isInfinite(value) ? "null" : JsonNumbers.toString(value));
        }
        comma = true;
        return this;
    }

    /** Writes an integer. */
    public JsonWriter number(int value) {
        separate();
        out.append(value);
        comma = true;
        return this;
    }

    /**
     * Writes an integer.
     *
     * @throws IllegalArgumentException if a double cannot represent the number exactly
     */
    public JsonWriter number(long value) {
        return number(new JsonNumber(value).value());
    }

    /** Writes a boolean. */
    public JsonWriter bool(boolean value) {
        return raw(value ? "true" : "false");
    }

    /** Writes a value that is already JSON text. */
    public JsonWriter raw(RawJson json) {
        return raw(json.text());
    }

    /** Writes a value of any type. */
    public JsonWriter value(JsonValue value) {
        switch (value) {
            case JsonObject object -> {
                beginObject();
                for (int i = 0; i < object.size(); i++) {
                    name(object.name(i)).value(object.value(i));
                }
                endObject();
            }
            case JsonArray array -> {
                beginArray();
                for (int i = 0; i < array.size(); i++) {
                    value(array.get(i));
                }
                endArray();
            }
            case JsonString string -> string(string.value());
            case JsonNumber number -> number(number.value());
            case JsonBoolean bool -> bool(bool.value());
            case JsonNull ignored -> raw("null");
        }
        return this;
    }

    @Override
    public String toString() {
        return out.toString();
    }

    private JsonWriter raw(String text) {
        separate();
        out.append(text);
        comma = true;
        return this;
    }

    private void separate() {
        if (comma) {
            out.append(',');
        }
    }

    private void quote(String text) {
        String quoted = JsonEscapes.encode(text);
        if (quoted != null) {
            out.append(quoted);
            return;
        }
        out.append('"');
        int length = text.length();
        int from = 0;
        for (int i = 0; i < length; i++) {
            char c = text.charAt(i);
            if (c >= ' ' && c != '"' && c != '\\' && (c < '\ud800' || c > '\udfff')) {
                continue;
            }
            if (c >= '\ud800' && c <= '\udbff' && i + 1 < length && Character.isLowSurrogate(text.charAt(i + 1))) {
                i++;
                continue;
            }
            out.append(text, from, i);
            out.append(JsonEscapes.of(c));
            from = i + 1;
        }
        out.append(text, from, length).append('"');
    }
}
