package dev.thalweg.dds.sequence.internal;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds the values of properties that can contain handles. Runs are split and joined, so such a value is its own place for
 * {@link dev.thalweg.dds.internal.Effects}.
 */
public final class NestedValues {
    private NestedValues() {}

    /** Returns those that some pending edits take out of the sequenced state. */
    public static List<JsonValue> erasedBy(List<Stamp> stamps) {
        List<JsonValue> values = new ArrayList<>(0);
        stamps.forEach(stamp -> values.addAll(erasedBy(stamp.edit, stamp.inOrder())));
        return values;
    }

    /** Does the same for an edit of some runs. */
    static List<JsonValue> erasedBy(@Nullable SequenceEdit edit, List<Run> runs) {
        List<JsonValue> values = new ArrayList<>(0);
        for (Run run : runs) {
            if (run.live > 0) {
                values.addAll(in(run.sequencedProperties,
                        edit instanceof SequenceEdit.Annotate annotate ? annotate.values() : run.sequencedProperties));
            }
        }
        return values;
    }

    /** Returns those of some properties whose names another object has. */
    public static List<JsonValue> in(JsonObject properties, JsonObject names) {
        List<JsonValue> values = new ArrayList<>(0);
        for (int i = 0; i < names.size(); i++) {
            JsonValue value = properties.get(names.name(i));
            if (value instanceof JsonObject || value instanceof JsonArray) {
                values.add(value);
            }
        }
        return values;
    }
}
