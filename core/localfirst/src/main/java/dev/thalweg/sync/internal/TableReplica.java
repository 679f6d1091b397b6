package dev.thalweg.sync.internal;

import dev.thalweg.eventgraph.RowChange;
import dev.thalweg.eventgraph.TableDocument;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.sync.SyncDocument;
import java.util.List;
import java.util.Map;

/** A replica of tables. */
public final class TableReplica extends GraphReplica<TableDocument, List<RowChange>> {
    /** Creates empty tables. */
    public TableReplica(String agent) {
        this(new TableDocument(agent, MAX_WAITING));
    }

    /** Uses existing tables. */
    public TableReplica(TableDocument document) {
        super(document);
    }

    @Override
    public SyncDocument<List<RowChange>> events() {
        return SyncDocument.of(document);
    }

    @Override
    public List<RowChange> merge(byte[] events) throws ProtocolException {
        return document.merge(events).changes();
    }

    @Override
    public String contents() {
        JsonObject.Builder tables = JsonObject.builder();
        for (String table : document.tables()) {
            Map<String, JsonObject> rows = document.rows(table);
            if (!rows.isEmpty()) {
                tables.put(table, JsonObject.of(rows));
            }
        }
        return text(tables.build());
    }

    @Override
    public String waitingContents() {
        return text(document.waitingCells());
    }

    private static String text(JsonObject tables) {
        return tables.size() == 0 ? "" : tables.toJson();
    }

    @Override
    public TableReplica empty() {
        return new TableReplica(agent());
    }
}
