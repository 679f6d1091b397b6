package dev.thalweg.protocol.internal;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.ProtocolException;
import java.util.List;

/**
 * One of Thalweg's own explanations. Pages go by its key, and other clients show its sentence.
 *
 * @param sentence  in English
 * @param key       the name of the elements' text, such as {@code linkInUse}
 * @param arguments the values that this text needs
 */
public record Reason(String sentence, String key, List<String> arguments) {
    /** Returns a reason. */
    public static Reason of(String sentence, String key, String... arguments) {
        return new Reason(sentence, key, List.of(arguments));
    }

    /** Returns the reason that an object with the members of {@link #toJson} stands for. */
    static Reason read(String sentence, JsonObject members) throws ProtocolException {
        return new Reason(sentence, members.string("key"),
                members.get("arguments") instanceof JsonArray arguments ? arguments.strings() : List.of());
    }

    /** Returns the key and the arguments. */
    public JsonObject toJson() {
        return addTo(JsonObject.builder()).build();
    }

    JsonObject.Builder addTo(JsonObject.Builder members) {
        return members.put("key", key).put("arguments", JsonArray.ofStrings(arguments));
    }
}
