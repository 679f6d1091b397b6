package dev.thalweg.restore.internal;

import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import java.util.function.BooleanSupplier;

/** The data structure that is being restored, as a part of its document. */
interface Place {
    /** Returns an earlier value with handles that are valid now. What they refer to is restored as well. */
    JsonValue value(JsonValue earlier);

    /** Does the same for properties, none of which is null. */
    default JsonObject properties(JsonObject earlier) {
        JsonObject.Builder properties = JsonObject.builder();
        for (int i = 0; i < earlier.size(); i++) {
            JsonValue value = value(earlier.value(i));
            properties.putIfPresent(earlier.name(i), value instanceof JsonNull ? null : value);
        }
        return properties.build();
    }

    /** Returns what counts the memory of the restore. */
    RestoreMemory memory();

    /** Reports what is left out, and why. */
    void omit(String what);

    /** Adds a test of whether a concurrent edit has cancelled the edits. It runs when they have been sequenced. */
    void repeatIf(BooleanSupplier cancelled);
}
