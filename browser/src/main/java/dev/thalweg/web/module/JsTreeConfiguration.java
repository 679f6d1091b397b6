package dev.thalweg.web.module;

import org.teavm.jso.JSClass;
import org.teavm.jso.JSExport;
import org.teavm.jso.JSObject;
import org.teavm.jso.JSProperty;

/** The JavaScript class {@code TreeViewConfiguration}. */
@JSClass(name = "TreeViewConfiguration")
final class JsTreeConfiguration {
    final ViewSchema types;
    private final JSObject declared;

    @JSExport
    public JsTreeConfiguration(JSObject options) {
        Errors.install();
        declared = Js.member(options, "schema");
        types = ViewSchema.of(TreeType.Field.read("", declared, "schema"));
    }

    @JSExport
    @JSProperty
    public JSObject getSchema() {
        return declared;
    }
}
