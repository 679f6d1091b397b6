package dev.thalweg.eventgraph;

import dev.thalweg.eventgraph.internal.EventCounts;
import dev.thalweg.eventgraph.internal.TableJson;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.ArrayList;
import java.util.List;

/**
 * Consecutive events of one agent, each the only parent of the next, in the JSON format in which replicas exchange
 * events of any kind of document. The format is that of mizchi/converge; {@link TableJson}, {@code TextJson} and
 * {@code ListJson} describe the operations.
 *
 * @param first the id of the first event; the others follow in sequence
 * @param parents the parents of the first event
 * @param time the {@linkplain EventGraph#time Lamport time} of the first event; informational, receivers compute it
 *             from the parents
 * @param length the number of events
 * @param operations the operations of the events, in order
 */
public record EventRun(EventId first, List<EventId> parents, int time, int length, List<JsonValue> operations) {
    /** Copies the lists. */
    public EventRun {
        parents = List.copyOf(parents);
        operations = List.copyOf(operations);
    }

    /** Returns {@code {"peer","counter_start","lamport_start","deps","ops"}}. */
    public JsonObject toJson() {
        return JsonObject.builder().put("peer", first.agent()).put("counter_start", first.sequence())
                .put("lamport_start", time).put("deps", TableJson.ids(parents)).put("ops", new JsonArray(operations))
                .build();
    }

    /** Returns an array of runs as JSON. */
    public static JsonArray toJson(List<EventRun> runs) {
        List<JsonValue> values = new ArrayList<>(runs.size());
        for (EventRun run : runs) {
            values.add(run.toJson());
        }
        return new JsonArray(values);
    }

    /**
     * Reads an array of runs. The operations are parsed only as far as needed to count their events.
     *
     * @param kind the kind of document that the events belong to
     * @throws ProtocolException if the JSON is not an array of runs
     */
    public static List<EventRun> read(DocumentKind kind, JsonValue json) throws ProtocolException {
        List<EventRun> runs = new ArrayList<>();
        for (JsonValue each : JsonCasts.array(json, "runs").values()) {
            JsonObject run = JsonCasts.object(each, "a run");
            List<JsonValue> operations = run.array("ops").values();
            if (operations.isEmpty()) {
                throw new ProtocolException("a run of " + run.string("peer") + " has no ops");
            }
            List<EventId> parents = TableJson.readIds(run.array("deps"));
            int first = run.integer("counter_start", 0, EventGraph.MAX_EVENTS);
            EventId id = new EventId(run.string("peer"), first);
            runs.add(new EventRun(id, parents, run.optionalInteger("lamport_start", 1, Integer.MAX_VALUE, 1),
                    EventCounts.measure(kind, id, operations), operations));
        }
        return runs;
    }
}
