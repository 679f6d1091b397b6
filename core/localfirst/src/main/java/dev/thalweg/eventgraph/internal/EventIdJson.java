package dev.thalweg.eventgraph.internal;

import dev.thalweg.eventgraph.EventGraph;
import dev.thalweg.eventgraph.EventId;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;

/** Event ids as JSON: {@code [agent, sequence]}. */
public final class EventIdJson {
    private EventIdJson() {}

    public static JsonArray write(EventId id) {
        return JsonArray.of(JsonValue.of(id.agent()), JsonValue.of(id.sequence()));
    }

    public static EventId read(JsonValue json) throws ProtocolException {
        JsonArray id = JsonCasts.array(json, "an event id");
        if (id.size() != 2) {
            throw new ProtocolException("an event id must have an agent and a number, was " + id.size() + " values");
        }
        return new EventId(JsonCasts.string(id.get(0), "an agent"),
                JsonCasts.integer(id.get(1), "a sequence number", 0, EventGraph.MAX_EVENTS));
    }
}
