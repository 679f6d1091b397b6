package dev.thalweg.web.module.internal.local;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.sync.internal.TableEditor;
import dev.thalweg.web.module.internal.js.Js;
import java.util.ArrayList;
import java.util.function.UnaryOperator;
import org.teavm.jso.JSClass;
import org.teavm.jso.JSExport;
import org.teavm.jso.JSObject;

/** The JavaScript class {@code Table}. */
@JSClass(name = "Table")
public final class JsTable {
    private final TableEditor tables;
    private final String name;
    private final UnaryOperator<String> authors;

    JsTable(TableEditor tables, String name, UnaryOperator<String> authors) {
        this.tables = tables;
        this.name = name;
        this.authors = authors;
    }

    @JSExport
    public JSObject get(JSObject id) {
        return Js.out(tables.document().row(name, Js.text(id, "id")));
    }

    @JSExport
    public JSObject ids() {
        return Js.out(new ArrayList<>(tables.document().rows(name).keySet()));
    }

    @JSExport
    public JSObject entries() {
        return Js.entries(visitor -> tables.document().rows(name).forEach(visitor));
    }

    @JSExport
    public JSObject writtenBy(JSObject id, JSObject column) {
        return Js.out(authors.apply(
                tables.document().writtenBy(name, Js.text(id, "id"), Js.text(column, "column")).agent()));
    }

    @JSExport
    public void upsert(JSObject id, JSObject row) {
        tables.upsert(name, Js.text(id, "id"), columns(row, "row"));
    }

    @JSExport
    public void update(JSObject id, JSObject columns) {
        tables.update(name, Js.text(id, "id"), columns(columns, "columns"));
    }

    @JSExport
    public boolean delete(JSObject id) {
        return tables.delete(name, Js.text(id, "id"));
    }

    private static JsonObject columns(JSObject value, String what) {
        JsonValue json = Js.value(value, what);
        if (json instanceof JsonObject columns) {
            return columns;
        }
        throw new IllegalArgumentException(what + " must be an object, was " + json.kind());
    }
}
