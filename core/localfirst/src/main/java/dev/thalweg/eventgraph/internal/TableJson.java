package dev.thalweg.eventgraph.internal;

import dev.thalweg.eventgraph.DocumentKind;
import dev.thalweg.eventgraph.EventGraph;
import dev.thalweg.eventgraph.EventId;
import dev.thalweg.eventgraph.EventRun;
import dev.thalweg.eventgraph.RowChange;
import dev.thalweg.eventgraph.RowOperation;
import dev.thalweg.eventgraph.TableDocument;
import dev.thalweg.eventgraph.TableRun;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The JSON format of table events and changes, compatible with mizchi/converge. An event id is
 * {@code [agent, sequence]}. A version vector has the sequence number of each agent's last event, not the number of
 * events.
 */
public final class TableJson {
    private TableJson() {}

    /** Writes the last event of a run as {@code {"id","deps","lamport","op"}}. */
    public static JsonObject event(TableRun run) {
        int last = run.operations().size() - 1;
        EventId id = new EventId(run.first().agent(), run.first().sequence() + last);
        List<EventId> parents = last == 0 ? run.parents() : List.of(new EventId(id.agent(), id.sequence() - 1));
        return JsonObject.builder().put("id", EventIdJson.write(id)).put("deps", ids(parents))
                .put("lamport", run.time() + last)
                .put("op", RowJson.write(run.operations().get(last))).build();
    }

    /**
     * Writes runs as {@code {"peer","counter_start","lamport_start","deps","ops"}}. An extension to mizchi/converge are
     * the operations {@code {"type":"undo","tbl","row_id","from","to"}} and {@code "redo"}, which refer to the same
     * peer's events on that row with sequence numbers from {@code from} to before {@code to}.
     */
    public static JsonArray runs(List<TableRun> runs) {
        return EventRun.toJson(events(runs));
    }

    public static List<EventRun> events(List<TableRun> runs) {
        List<EventRun> events = new ArrayList<>(runs.size());
        for (TableRun run : runs) {
            List<JsonValue> operations = new ArrayList<>(run.operations().size());
            for (RowOperation operation : run.operations()) {
                operations.add(RowJson.write(operation));
            }
            events.add(new EventRun(run.first(), run.parents(), run.time(), operations.size(), operations));
        }
        return events;
    }

    /**
     * Reads {@link #runs}.
     *
     * @throws ProtocolException if the JSON is not an array of runs
     */
    public static List<TableRun> readRuns(JsonValue json) throws ProtocolException {
        return readRuns(EventRun.read(DocumentKind.TABLES, json));
    }

    public static List<TableRun> readRuns(List<EventRun> events) throws ProtocolException {
        List<TableRun> runs = new ArrayList<>(events.size());
        for (EventRun run : events) {
            List<RowOperation> operations = new ArrayList<>(run.operations().size());
            for (JsonValue operation : run.operations()) {
                operations.add(RowJson.read(operation));
            }
            runs.add(new TableRun(run.first(), run.parents(), run.time(), operations));
        }
        return runs;
    }

    /** Writes changes as {@code insert_row}, {@code set_cell} and {@code delete_row}. */
    public static JsonArray changes(List<RowChange> changes) {
        List<JsonValue> values = new ArrayList<>(changes.size());
        for (RowChange change : changes) {
            values.add(switch (change) {
                case RowChange.InsertRow insert -> RowJson.head("insert_row", insert.table(), insert.row())
                        .put("values", RowJson.pairs(insert.values())).build();
                case RowChange.SetCell set -> RowJson.head("set_cell", set.table(), set.row()).put("col", set.column())
                        .put("value", set.value()).build();
                case RowChange.DeleteRow delete -> RowJson.head("delete_row", delete.table(), delete.row()).build();
            });
        }
        return new JsonArray(values);
    }

    /**
     * Reads the columns of a row: {@code [["column", value], …]}.
     *
     * @throws ProtocolException if they are invalid or a column occurs twice
     */
    public static JsonObject readValues(JsonValue json) throws ProtocolException {
        return RowJson.values(json);
    }

    /** Writes the version of a document as {@code {"frontier","versions"}}. */
    public static JsonObject state(TableDocument document) {
        return JsonObject.builder().put("frontier", ids(document.version()))
                .put("versions", known(document.versionVector())).build();
    }

    /** Writes event ids as {@code [["agent", sequence], …]}. */
    public static JsonArray ids(List<EventId> ids) {
        List<JsonValue> values = new ArrayList<>(ids.size());
        for (EventId id : ids) {
            values.add(EventIdJson.write(id));
        }
        return new JsonArray(values);
    }

    /**
     * Reads {@link #ids}.
     *
     * @throws ProtocolException if an id is invalid
     */
    public static List<EventId> readIds(JsonArray json) throws ProtocolException {
        List<EventId> ids = new ArrayList<>(json.size());
        for (JsonValue id : json.values()) {
            ids.add(EventIdJson.read(id));
        }
        return ids;
    }

    /**
     * Writes a version vector as {@code {"agent": sequence number of the last event}}.
     *
     * @param vector the number of events of each agent
     */
    public static JsonObject known(Map<String, Integer> vector) {
        JsonObject.Builder known = JsonObject.builder();
        vector.forEach((agent, count) -> known.put(agent, count - 1));
        return known.build();
    }

    /**
     * Reads {@link #known}.
     *
     * @return the number of events of each agent
     * @throws ProtocolException if the version vector is invalid
     */
    public static Map<String, Integer> readKnown(JsonValue json) throws ProtocolException {
        JsonObject known = JsonCasts.object(json, "a version vector");
        Map<String, Integer> vector = new TreeMap<>();
        for (int i = 0; i < known.size(); i++) {
            vector.put(known.name(i), 1
                    + JsonCasts.integer(known.value(i), "the last event of an agent", -1, EventGraph.MAX_EVENTS));
        }
        return vector;
    }
}
