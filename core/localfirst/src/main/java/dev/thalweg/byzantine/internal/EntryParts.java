package dev.thalweg.byzantine.internal;

import dev.thalweg.byzantine.SignedDocument;
import dev.thalweg.eventgraph.EventId;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.List;

/** Divides consecutive operations of an agent into parts that fit into one entry each. */
public final class EntryParts {
    private final List<SignedDocument.Stretch> out;
    private EventId first;
    private List<EventId> parents;
    private List<JsonValue> operations = new ArrayList<>();
    private int events;

    /**
     * Starts at the first operation.
     *
     * @param out receives the parts
     */
    public EntryParts(EventId first, List<EventId> parents, List<SignedDocument.Stretch> out) {
        this.first = first;
        this.parents = parents;
        this.out = out;
    }

    public void add(JsonValue operation, int more) {
        operations.add(operation);
        events += more;
    }

    /** Ends the current part, unless it is empty. */
    public void cut() {
        if (events == 0) {
            return;
        }
        out.add(new SignedDocument.Stretch(first, parents, events, new JsonArray(operations)));
        int end = first.sequence() + events;
        parents = List.of(new EventId(first.agent(), end - 1));
        first = new EventId(first.agent(), end);
        operations = new ArrayList<>();
        events = 0;
    }
}
