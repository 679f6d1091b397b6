package dev.thalweg.jvm.internal.client;

import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Reads the members of responses about the history. */
public final class HistoryJson {
    private HistoryJson() {}

    public static int point(JsonObject json, String name) throws ProtocolException {
        return json.integer(name, 0, Integer.MAX_VALUE);
    }

    public static Instant time(JsonObject json, String name) throws ProtocolException {
        return Instant.ofEpochMilli((long) json.number(name));
    }

    public static List<String> strings(JsonObject json, String name) throws ProtocolException {
        List<String> strings = new ArrayList<>();
        for (JsonValue value : json.array(name).values()) {
            strings.add(JsonCasts.string(value, name));
        }
        return List.copyOf(strings);
    }

    public static <T> List<T> list(JsonObject json, String name, DocumentManager.Reader<T> element)
            throws ProtocolException {
        List<T> elements = new ArrayList<>();
        for (JsonValue value : json.array(name).values()) {
            elements.add(element.read(JsonCasts.object(value, name)));
        }
        return List.copyOf(elements);
    }
}
