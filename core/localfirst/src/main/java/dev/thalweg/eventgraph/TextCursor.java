package dev.thalweg.eventgraph;

import dev.thalweg.eventgraph.internal.EventIdJson;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A stable position in a text, the same on every replica (Yjs: relative position). It is anchored to a unit, even if
 * that is deleted. {@link TextHistory} converts between cursors and positions.
 *
 * @param unit the event that inserted the unit; null for the start or end of the text
 * @param affinity {@code BEFORE} for the position after the unit or the start of the text, {@code AFTER} for the
 *                 position before the unit or the end of the text
 */
public record TextCursor(@Nullable EventId unit, Affinity affinity) {
    /** Checks that there is an affinity. */
    public TextCursor {
        Objects.requireNonNull(affinity);
    }

    /**
     * Returns {@code {"unit": [agent, sequence], "affinity": "before" or "after"}}, without {@code unit} at the start
     * or end.
     */
    public JsonObject toJson() {
        JsonObject.Builder json = JsonObject.builder();
        if (unit != null) {
            json.put("unit", EventIdJson.write(unit));
        }
        return json.put("affinity", affinity == Affinity.BEFORE ? "before" : "after").build();
    }

    /**
     * Reads {@link #toJson}.
     *
     * @throws ProtocolException if the JSON is not a cursor
     */
    public static TextCursor read(JsonValue json) throws ProtocolException {
        JsonObject cursor = JsonCasts.object(json, "a cursor");
        String affinity = cursor.string("affinity");
        if (!affinity.equals("before") && !affinity.equals("after")) {
            throw new ProtocolException("the affinity of a cursor must be before or after, was " + affinity);
        }
        return new TextCursor(cursor.has("unit") ? EventIdJson.read(cursor.require("unit")) : null,
                affinity.equals("before") ? Affinity.BEFORE : Affinity.AFTER);
    }
}
