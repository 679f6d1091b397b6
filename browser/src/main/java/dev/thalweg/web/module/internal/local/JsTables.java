package dev.thalweg.web.module.internal.local;

import dev.thalweg.eventgraph.RowChange;
import dev.thalweg.eventgraph.internal.TableJson;
import dev.thalweg.sync.internal.TableEditor;
import dev.thalweg.web.module.internal.js.Js;
import java.util.List;
import java.util.function.UnaryOperator;
import org.teavm.jso.JSClass;
import org.teavm.jso.JSExport;
import org.teavm.jso.JSObject;

/** The JavaScript class {@code Tables}. */
@JSClass(name = "Tables")
public final class JsTables extends JsEditor<List<RowChange>> {
    private final TableEditor tables;
    private final UnaryOperator<String> authors;

    JsTables(TableEditor tables) {
        this(tables, agent -> agent);
    }

    /** @param authors returns the author for whom an agent writes */
    JsTables(TableEditor tables, UnaryOperator<String> authors) {
        super(tables, TableJson::changes);
        this.tables = tables;
        this.authors = authors;
    }

    @JSExport
    public Object table(JSObject name) {
        return new JsTable(tables, Js.text(name, "name"), authors);
    }

    @JSExport
    public JSObject names() {
        return Js.out(tables.document().tables());
    }
}
