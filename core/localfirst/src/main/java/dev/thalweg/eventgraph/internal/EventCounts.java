package dev.thalweg.eventgraph.internal;

import dev.thalweg.eventgraph.DocumentKind;
import dev.thalweg.eventgraph.EventGraph;
import dev.thalweg.eventgraph.EventId;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.List;

/** Counts the events of operations in JSON. */
public final class EventCounts {
    private EventCounts() {}

    /** Returns the number of events of a run's operations. */
    public static int measure(DocumentKind kind, EventId first, List<JsonValue> operations) throws ProtocolException {
        int length = 0;
        for (JsonValue operation : operations) {
            int more = events(kind, operation);
            if (more > EventGraph.MAX_EVENTS - length) {
                throw new ProtocolException("a run of " + first.agent() + " has more than " + EventGraph.MAX_EVENTS
                        + " events");
            }
            length += more;
        }
        return length;
    }

    /** Returns the number of events of an operation in JSON. */
    public static int events(DocumentKind kind, JsonValue json) throws ProtocolException {
        if (kind == DocumentKind.TABLES || kind == DocumentKind.SIGNED) {
            return 1;
        }
        JsonObject operation = JsonCasts.object(json, "an op");
        return switch (operation.string("type")) {
            case "insert" ->
                    kind == DocumentKind.TEXT ? operation.string("text").length() : operation.array("slots").size();
            case "delete" -> operation.integer("len", 1, EventGraph.MAX_EVENTS);
            default -> 1;
        };
    }
}
