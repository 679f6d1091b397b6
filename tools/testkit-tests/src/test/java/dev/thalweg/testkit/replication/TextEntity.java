package dev.thalweg.testkit.replication;

import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.replication.eventsourcing.EventEnvelope;
import dev.thalweg.replication.eventsourcing.EventSourced;
import java.util.ArrayList;
import java.util.List;

/**
 * An entity whose state depends on the order of its events: it appends texts. It cannot apply {@code !}, nor {@code ?} after
 * {@code #}.
 *
 * @param unknown  a text that this release cannot decode as an event, nor as the start of a state
 * @param returned receives the events that cannot be merged
 */
record TextEntity(boolean deletesEvents, String unknown, List<String> returned)
        implements
            EventSourced<String, String, String> {
    TextEntity(boolean deletesEvents, String unknown) {
        this(deletesEvents, unknown, new ArrayList<>());
    }

    TextEntity(boolean deletesEvents) {
        this(deletesEvents, "\0");
    }

    @Override
    public void returned(String id, List<EventEnvelope<String>> events) {
        events.forEach(event -> returned.add(event.event()));
    }

    @Override
    public String initial() {
        return "";
    }

    @Override
    public List<String> handle(String state, String command) {
        return List.of(command);
    }

    @Override
    public String apply(String state, String event) {
        if (event.equals("!") || event.equals("?") && state.endsWith("#")) {
            throw new UnsupportedOperationException(event);
        }
        return state + event;
    }

    @Override
    public JsonValue writeEvent(String event) {
        return JsonValue.of(event);
    }

    @Override
    public String readEvent(JsonValue json) throws ProtocolException {
        if (json.equals(JsonValue.of(unknown))) {
            throw new ProtocolException("unknown event");
        }
        return JsonCasts.string(json, "text");
    }

    @Override
    public JsonValue writeState(String state) {
        return JsonValue.of(state);
    }

    @Override
    public String readState(JsonValue json) throws ProtocolException {
        String state = JsonCasts.string(json, "text");
        if (state.startsWith(unknown)) {
            throw new ProtocolException("unknown state");
        }
        return state;
    }
}
