package dev.thalweg.web.module.internal.local;

import dev.thalweg.eventgraph.ListChange;
import dev.thalweg.sync.internal.ListEditor;
import dev.thalweg.web.module.internal.js.Js;
import java.util.List;
import org.teavm.jso.JSClass;
import org.teavm.jso.JSExport;
import org.teavm.jso.JSObject;
import org.teavm.jso.JSProperty;

/** The JavaScript class {@code List}. */
@JSClass(name = "List")
public final class JsList extends JsEditor<List<ListChange>> {
    private final ListEditor list;

    JsList(ListEditor list) {
        super(list, ListChange::toJson);
        this.list = list;
    }

    @JSExport
    @JSProperty
    public int getLength() {
        return list.document().size();
    }

    @JSExport
    public JSObject get(JSObject index) {
        return Js.out(list.document().get(Js.integer(index, "index")));
    }

    @JSExport
    public JSObject toArray() {
        return Js.array(list.document().toList());
    }

    @JSExport
    public void insert(JSObject index, JSObject element) {
        list.insert(Js.integer(index, "index"), Js.value(element, "element"));
    }

    @JSExport
    public void set(JSObject index, JSObject element) {
        list.set(Js.integer(index, "index"), Js.value(element, "element"));
    }

    @JSExport
    public void move(JSObject from, JSObject to) {
        list.move(Js.integer(from, "from"), Js.integer(to, "to"));
    }

    @JSExport
    public void delete(JSObject index, JSObject count) {
        list.delete(Js.integer(index, "index"), Js.absent(count) ? 1 : Js.integer(count, "count"));
    }
}
