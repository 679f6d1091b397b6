package dev.thalweg.sync.internal;

import dev.thalweg.eventgraph.RowChange;
import dev.thalweg.eventgraph.RowOperation;
import dev.thalweg.eventgraph.TableDocument;
import dev.thalweg.eventgraph.TableUndoManager;
import dev.thalweg.eventgraph.UndoManager;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.List;

/** Edits tables. A call that throws an {@link IllegalArgumentException} changes nothing. */
public final class TableEditor extends Editor<List<RowChange>> {
    private TableDocument document;

    /** Creates an editor. */
    public TableEditor(TableDocument document) {
        this.document = document;
    }

    /** Returns the tables, for reading. */
    public TableDocument document() {
        return document;
    }

    @Override
    UndoManager<List<RowChange>> newUndoManager() {
        return new TableUndoManager(document);
    }

    @Override
    boolean isEmpty(List<RowChange> change) {
        return change.isEmpty();
    }

    /** Inserts a row, or updates it if it exists. */
    public void upsert(String table, String row, JsonObject values) {
        if (document.row(table, row) != null) {
            update(table, row, values);
            return;
        }
        editing();
        requireValid(table, row, values);
        document.insert(table, row, values);
        done(List.of(new RowChange.InsertRow(table, row, require(table, row))));
    }

    /** Sets those columns of an existing row that differ, so that concurrent changes of the others are kept. */
    public void update(String table, String row, JsonObject values) {
        editing();
        JsonObject before = require(table, row);
        requireValid(table, row, values);
        List<RowChange> changes = new ArrayList<>();
        for (int i = 0; i < values.size(); i++) {
            if (!values.value(i).equals(before.get(values.name(i)))) {
                document.update(table, row, values.name(i), values.value(i));
                changes.add(new RowChange.SetCell(table, row, values.name(i), values.value(i)));
            }
        }
        if (!changes.isEmpty()) {
            done(List.copyOf(changes));
        }
    }

    /** Deletes a row. Returns whether it existed. */
    public boolean delete(String table, String row) {
        editing();
        if (document.row(table, row) == null) {
            return false;
        }
        document.delete(table, row);
        return done(List.of(new RowChange.DeleteRow(table, row)));
    }

    /** Returns a row that must exist. */
    public JsonObject require(String table, String row) {
        JsonObject values = document.row(table, row);
        if (values == null) {
            throw new IllegalArgumentException("table " + table + " has no row " + row);
        }
        return values;
    }

    /** Continues with another document, and returns the difference. Earlier edits cannot be undone any more. */
    List<RowChange> replace(TableDocument next) {
        List<RowChange> changes = new ArrayList<>();
        for (String table : document.tables()) {
            document.rows(table).forEach((row, values) -> {
                if (!values.equals(next.row(table, row))) {
                    changes.add(new RowChange.DeleteRow(table, row));
                }
            });
        }
        for (String table : next.tables()) {
            next.rows(table).forEach((row, values) -> {
                if (!values.equals(document.row(table, row))) {
                    changes.add(new RowChange.InsertRow(table, row, values));
                }
            });
        }
        document = next;
        forgetSteps();
        return changes;
    }

    private static void requireValid(String table, String row, JsonObject values) {
        var _ = new RowOperation.Insert(table, row, values);
        requireSendable(JsonArray.of(JsonValue.of(table), JsonValue.of(row), values), "the row with its id");
    }
}
