package dev.thalweg.web.module.internal.dds;

import dev.thalweg.dds.matrix.MatrixEvent;
import dev.thalweg.dds.matrix.SharedMatrix;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.undo.UndoRedoStackManager;
import dev.thalweg.web.module.internal.JsContainer;
import dev.thalweg.web.module.internal.js.Js;
import dev.thalweg.web.module.internal.js.Plain;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.teavm.jso.JSClass;
import org.teavm.jso.JSExport;
import org.teavm.jso.JSObject;
import org.teavm.jso.JSProperty;

/** The JavaScript class {@code SharedMatrix}. */
@JSClass(name = "SharedMatrix")
public final class JsSharedMatrix extends JsChannel<MatrixEvent> {
    private final SharedMatrix matrix;

    private JsSharedMatrix(JsContainer container, SharedMatrix matrix) {
        super(container, matrix);
        this.matrix = matrix;
    }

    /** Adds matrices to the data structures of this module. */
    public static void register() {
        Structures.register(SharedMatrix.TYPE, JsSharedMatrix::new, UndoRedoStackManager::track);
    }

    /** Returns the URL that identifies the type in schemas and documents. */
    @JSExport
    public static String type() {
        return SharedMatrix.TYPE.attributes().type();
    }

    @JSExport
    @JSProperty
    public int getRowCount() {
        return matrix.rowCount();
    }

    @JSExport
    @JSProperty
    public int getColCount() {
        return matrix.colCount();
    }

    @JSExport
    @JSProperty
    public boolean isFirstWriterWins() {
        return matrix.firstWriterWins();
    }

    @JSExport
    public JSObject getCell(JSObject row, JSObject col) {
        return Js.out(matrix.getCell(Js.integer(row, "row"), Js.integer(col, "col")));
    }

    @JSExport
    public void setCell(JSObject row, JSObject col, JSObject value) {
        matrix.setCell(Js.integer(row, "row"), Js.integer(col, "col"), cell(value));
    }

    @JSExport
    public void setCells(JSObject rowStart, JSObject colStart, JSObject width, JSObject values) {
        int count = Js.length(values);
        if (count < 0) {
            throw new IllegalArgumentException("values must be an array");
        }
        List<@Nullable JsonValue> cells = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            cells.add(cell(Js.element(values, i)));
        }
        matrix.setCells(Js.integer(rowStart, "rowStart"), Js.integer(colStart, "colStart"), Js.integer(width, "width"),
                cells);
    }

    private static @Nullable JsonValue cell(JSObject value) {
        return Js.absent(value) ? null : Js.value(value, "value");
    }

    @JSExport
    public void insertRows(JSObject start, JSObject count) {
        matrix.insertRows(Js.integer(start, "start"), Js.integer(count, "count"));
    }

    @JSExport
    public void removeRows(JSObject start, JSObject count) {
        matrix.removeRows(Js.integer(start, "start"), Js.integer(count, "count"));
    }

    @JSExport
    public void insertCols(JSObject start, JSObject count) {
        matrix.insertCols(Js.integer(start, "start"), Js.integer(count, "count"));
    }

    @JSExport
    public void removeCols(JSObject start, JSObject count) {
        matrix.removeCols(Js.integer(start, "start"), Js.integer(count, "count"));
    }

    @JSExport
    public void switchSetCellPolicy() {
        matrix.switchSetCellPolicy();
    }

    @Override
    public JsonObject describe(MatrixEvent event) {
        return switch (event) {
            case MatrixEvent.RowsChanged rows -> lines("rowsChanged", event, rows.start(), rows.removed(),
                    rows.inserted());
            case MatrixEvent.ColsChanged cols -> lines("colsChanged", event, cols.start(), cols.removed(),
                    cols.inserted());
            case MatrixEvent.CellChanged cell -> Plain.event("cellChanged", event).put("row", (double) cell.row())
                    .put("col", (double) cell.col()).put("value", cell.value()).build();
            case MatrixEvent.Conflict conflict -> Plain.event("conflict", event).put("row", (double) conflict.row())
                    .put("col", (double) conflict.col()).put("currentValue", conflict.currentValue())
                    .put("conflictingValue", conflict.conflictingValue()).build();
        };
    }

    private static JsonObject lines(String name, MatrixEvent event, double start, double removed, double inserted) {
        return Plain.event(name, event).put("start", start).put("removed", removed).put("inserted", inserted).build();
    }
}
