package dev.thalweg.json.internal;

import dev.thalweg.bytes.Utf8;
import dev.thalweg.bytes.internal.Hex;
import dev.thalweg.bytes.internal.Sha256;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonBoolean;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.JsonWriter;
import java.util.Arrays;

/**
 * Canonical JSON text (RFC 8785): equal values have equal text. Members are sorted by UTF-16 code unit, there is no
 * white space, and numbers are written as in JavaScript.
 *
 * <p>Tests and replicas compare the digests of their states.
 */
public final class CanonicalJson {
    private CanonicalJson() {}

    /** Returns the canonical text. */
    public static String of(JsonValue value) {
        JsonWriter writer = new JsonWriter();
        write(writer, value);
        return writer.toString();
    }

    /** Returns the SHA-256 of the canonical text in UTF-8, as 64 lower-case hexadecimal digits. */
    public static String digest(JsonValue value) {
        return Hex.encode(Sha256.digest(Utf8.encode(of(value))));
    }

    private static void write(JsonWriter writer, JsonValue value) {
        switch (value) {
            case JsonObject object -> {
                String[] names = new String[object.size()];
                for (int i = 0; i < names.length; i++) {
                    names[i] = object.name(i);
                }
                Arrays.sort(names);
                writer.beginObject();
                for (String name : names) {
                    writer.name(name);
                    JsonValue member = object.get(name);
                    write(writer, member == null ? JsonNull.NULL : member);
                }
                writer.endObject();
            }
            case JsonArray array -> {
                writer.beginArray();
                for (JsonValue element : array.values()) {
                    write(writer, element);
                }
                writer.endArray();
            }
            case JsonString string -> writer.value(string);
            case JsonNumber number -> writer.value(number);
            case JsonBoolean bool -> writer.value(bool);
            case JsonNull nothing -> writer.value(nothing);
        }
    }
}
