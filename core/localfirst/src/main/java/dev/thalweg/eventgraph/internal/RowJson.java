package dev.thalweg.eventgraph.internal;

import dev.thalweg.eventgraph.EventGraph;
import dev.thalweg.eventgraph.RowOperation;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.ArrayList;
import java.util.List;

/**
 * Row operations in JSON: {@code {"type":"insert","tbl":"t","row_id":"r","values":[["c",1]]}}, and
 * accordingly for the other types.
 */
public final class RowJson {
    private RowJson() {}

    public static JsonObject write(RowOperation operation) {
        return switch (operation) {
            case RowOperation.Insert insert ->
                    head("insert", insert.table(), insert.row()).put("values", pairs(insert.values())).build();
            case RowOperation.Update update -> head("update", update.table(), update.row())
                    .put("col", update.column()).put("value", update.value()).build();
            case RowOperation.Delete delete -> head("delete", delete.table(), delete.row()).build();
            case RowOperation.Undo undo -> head(undo.redo() ? "redo" : "undo", undo.table(), undo.row())
                    .put("from", undo.from()).put("to", undo.to()).build();
        };
    }

    static JsonObject.Builder head(String type, String table, String row) {
        return JsonObject.builder().put("type", type).put("tbl", table).put("row_id", row);
    }

    /** Returns the columns and their values as pairs, in order. */
    static JsonArray pairs(JsonObject values) {
        List<JsonValue> pairs = new ArrayList<>(values.size());
        for (int i = 0; i < values.size(); i++) {
            pairs.add(JsonArray.of(JsonValue.of(values.name(i)), values.value(i)));
        }
        return new JsonArray(pairs);
    }

    public static RowOperation read(JsonValue json) throws ProtocolException {
        JsonObject object = JsonCasts.object(json, "an operation");
        String table = object.string("tbl");
        String row = object.string("row_id");
        String type = object.string("type");
        return switch (type) {
            case "insert" -> new RowOperation.Insert(table, row, values(object.require("values")));
            case "update" -> new RowOperation.Update(table, row, object.string("col"),
                    Nesting.check(object.require("value")));
            case "delete" -> new RowOperation.Delete(table, row);
            case "undo", "redo" -> undo(table, row, object.integer("from", 0, EventGraph.MAX_EVENTS),
                    object.integer("to", 0, EventGraph.MAX_EVENTS), type.equals("redo"));
            default -> throw new ProtocolException("unknown type of operation: " + type);
        };
    }

    public static RowOperation undo(String table, String row, int from, int to, boolean redo)
            throws ProtocolException {
        if (to <= from) {
            throw new ProtocolException("invalid range to undo: events " + from + " to " + to);
        }
        return new RowOperation.Undo(table, row, from, to, redo);
    }

    /**
     * Reads {@link #pairs}.
     *
     * @throws ProtocolException if a column occurs twice
     */
    static JsonObject values(JsonValue json) throws ProtocolException {
        JsonObject.Builder values = JsonObject.builder();
        int count = 0;
        for (JsonValue each : JsonCasts.array(json, "values").values()) {
            JsonArray pair = JsonCasts.array(each, "a column with its value");
            if (pair.size() != 2) {
                throw new ProtocolException("a column must be a name and a value, was " + pair.size() + " values");
            }
            values.put(JsonCasts.string(pair.get(0), "a column"), Nesting.check(pair.get(1)));
            count++;
        }
        JsonObject built = values.build();
        if (built.size() != count) {
            throw new ProtocolException("duplicate column among " + count);
        }
        return built;
    }
}
