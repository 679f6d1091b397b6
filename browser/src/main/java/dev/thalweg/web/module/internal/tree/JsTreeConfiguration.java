package dev.thalweg.web.module.internal.tree;

import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.web.module.internal.js.Errors;
import dev.thalweg.web.module.internal.js.Js;
import org.jspecify.annotations.Nullable;
import org.teavm.jso.JSClass;
import org.teavm.jso.JSExport;
import org.teavm.jso.JSObject;
import org.teavm.jso.JSProperty;

/** The JavaScript class {@code TreeViewConfiguration}. */
@JSClass(name = "TreeViewConfiguration")
public final class JsTreeConfiguration {
    final ViewSchema types;
    @Nullable
    TreeContent initial;
    private final JSObject declared;

    @JSExport
    public JsTreeConfiguration(JSObject options) {
        Errors.install();
        declared = Js.member(options, "schema");
        types = ViewSchema.of(TreeType.Field.read("", declared, "schema"));
        TreeInput.with(input -> initial = TreeItem
                .contentOrNull(input.child(Js.member(options, "initial"), types.root(), "the root")));
    }

    @JSExport
    @JSProperty
    public JSObject getSchema() {
        return declared;
    }
}
