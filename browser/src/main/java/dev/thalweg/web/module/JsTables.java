package dev.thalweg.web.module;

import dev.thalweg.eventgraph.RowChange;
import dev.thalweg.eventgraph.TableJson;
import dev.thalweg.sync.internal.TableEditor;
import java.util.List;
import org.teavm.jso.JSClass;
import org.teavm.jso.JSExport;
import org.teavm.jso.JSObject;

/** The JavaScript class {@code Tables}. */
@JSClass(name = "Tables")
final class JsTables extends JsEditor<List<RowChange>> {
    private final TableEditor tables;

    JsTables(TableEditor tables) {
        super(tables, TableJson::changes);
        this.tables = tables;
    }

    @JSExport
    public Object table(JSObject name) {
        return new JsTable(tables, Js.text(name, "name"));
    }

    @JSExport
    public JSObject names() {
        return Js.out(tables.document().tables());
    }
}
