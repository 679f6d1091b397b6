package dev.thalweg.eventgraph;

import dev.thalweg.eventgraph.internal.ByteSink;
import dev.thalweg.eventgraph.internal.ByteSource;
import dev.thalweg.eventgraph.internal.JsonBytes;
import dev.thalweg.eventgraph.internal.RowJson;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;

/** The formats of row operations in files and messages. */
final class RowForm implements Items.Form<RowOperation> {
    static final RowForm FORM = new RowForm();

    private RowForm() {}

    @Override
    public int mark() {
        return EventFormat.TABLE_EVENTS;
    }

    @Override
    public JsonObject write(RowOperation operation) {
        return RowJson.write(operation);
    }

    @Override
    public RowOperation read(JsonValue json) throws ProtocolException {
        return RowJson.read(json);
    }

    private static final int INSERT = 0;
    private static final int UPDATE = 1;
    private static final int DELETE = 2;
    private static final int UNDO = 3;
    private static final int REDO = 4;

    @Override
    public void write(RowOperation operation, ByteSink out) {
        out.add(switch (operation) {
            case RowOperation.Insert insert -> INSERT;
            case RowOperation.Update update -> UPDATE;
            case RowOperation.Delete delete -> DELETE;
            case RowOperation.Undo undo -> undo.redo() ? REDO : UNDO;
        });
        JsonBytes.write(operation.table(), out);
        JsonBytes.write(operation.row(), out);
        switch (operation) {
            case RowOperation.Insert insert -> JsonBytes.write(insert.values(), out);
            case RowOperation.Update update -> {
                JsonBytes.write(update.column(), out);
                JsonBytes.write(update.value(), out);
            }
            case RowOperation.Delete delete -> {}
            case RowOperation.Undo undo -> {
                out.number(undo.from());
                out.number(undo.to());
            }
        }
    }

    @Override
    public RowOperation read(ByteSource in) throws ProtocolException {
        int kind = in.next("an operation");
        String table = JsonBytes.readText(in);
        String row = JsonBytes.readText(in);
        return switch (kind) {
            case INSERT -> new RowOperation.Insert(table, row, JsonBytes.readColumns(in));
            case UPDATE -> new RowOperation.Update(table, row, JsonBytes.readText(in), JsonBytes.read(in));
            case DELETE -> new RowOperation.Delete(table, row);
            case UNDO, REDO -> RowJson.undo(table, row, in.number("an event", EventGraph.MAX_EVENTS),
                    in.number("an event", EventGraph.MAX_EVENTS), kind == REDO);
            default -> throw new ProtocolException("unknown kind of operation " + kind + " before byte " + in.at());
        };
    }
}
