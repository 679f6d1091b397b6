package dev.thalweg.service.internal.levee;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonLimits;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonReader;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.json.RawJson;
import java.util.ArrayList;
import java.util.List;

/** Parses messages with contents that the service has accepted without parsing them. */
final class ForwardedJson {
    private ForwardedJson() {}

    /** Returns the value. A number that is too large for a double becomes null, as in JavaScript's JSON. */
    static JsonValue read(RawJson json) throws ProtocolException {
        try {
            return json.value();
        } catch (ProtocolException e) {
            return read(new JsonReader(json.text(), JsonLimits.DEFAULT));
        }
    }

    private static JsonValue read(JsonReader reader) throws ProtocolException {
        if (reader.peek() == '[') {
            List<JsonValue> elements = new ArrayList<>();
            reader.beginArray();
            while (reader.nextElement()) {
                elements.add(read(reader));
            }
            return new JsonArray(elements);
        } else if (reader.peek() == '{') {
            JsonObject.Builder members = JsonObject.builder();
            reader.beginObject();
            for (String name = reader.nextName(); name != null; name = reader.nextName()) {
                members.put(name, read(reader));
            }
            return members.build();
        }
        RawJson scalar = reader.raw();
        try {
            return scalar.value();
        } catch (ProtocolException tooLarge) {
            return JsonNull.NULL;
        }
    }
}
