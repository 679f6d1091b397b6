package dev.thalweg.web.module.internal.local;

import dev.thalweg.eventgraph.Authorship;
import dev.thalweg.eventgraph.TextChange;
import dev.thalweg.eventgraph.internal.TextJson;
import dev.thalweg.json.JsonValue;
import dev.thalweg.sync.internal.PlainTextEditor;
import dev.thalweg.web.module.internal.js.Js;
import dev.thalweg.web.module.internal.js.Plain;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.teavm.jso.JSClass;
import org.teavm.jso.JSExport;
import org.teavm.jso.JSObject;
import org.teavm.jso.JSProperty;

/** The JavaScript class {@code SignedText}. */
@JSClass(name = "SignedText")
public final class JsSignedText extends JsEditor<TextChange> {
    private final PlainTextEditor text;
    private final UnaryOperator<String> authors;

    JsSignedText(PlainTextEditor text, UnaryOperator<String> authors) {
        super(text, TextJson::change);
        this.text = text;
        this.authors = authors;
    }

    @JSExport
    @JSProperty
    public JSObject getText() {
        return Js.out(text.document().text());
    }

    @JSExport
    @JSProperty
    public int getLength() {
        return text.document().length();
    }

    @JSExport
    public void insert(JSObject position, JSObject inserted) {
        text.insert(Js.integer(position, "position"), Js.text(inserted, "text"));
    }

    @JSExport
    public void delete(JSObject position, JSObject length) {
        text.delete(Js.integer(position, "position"), Js.integer(length, "length"));
    }

    @JSExport
    public JSObject blame(JSObject from, JSObject to) {
        List<JsonValue> ranges = new ArrayList<>();
        for (Authorship each : text.history().blame(Js.integer(from, "from"), Js.integer(to, "to"))) {
            ranges.add(Plain.object().put("author", authors.apply(each.first().agent())).put("length", each.length())
                    .build());
        }
        return Js.array(ranges);
    }
}
