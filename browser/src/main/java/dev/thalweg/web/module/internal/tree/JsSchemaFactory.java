package dev.thalweg.web.module.internal.tree;

import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.dds.tree.TreeSchema;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.web.module.internal.js.Errors;
import dev.thalweg.web.module.internal.js.Js;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.teavm.jso.JSBody;
import org.teavm.jso.JSClass;
import org.teavm.jso.JSExport;
import org.teavm.jso.JSObject;
import org.teavm.jso.JSProperty;

/** The JavaScript class {@code SchemaFactory}. It names types as Fluid's does. */
@JSClass(name = "SchemaFactory")
public final class JsSchemaFactory {
    private final @Nullable String scope;
    /* Arrays and maps without a name. Each exists once, because a schema cannot have two types of one name. */
    private final Map<String, TreeType> unnamed = new HashMap<>();

    @JSExport
    public JsSchemaFactory(JSObject scope) {
        Errors.install();
        this.scope = Js.optionalText(scope, "scope");
    }

    @JSExport
    @JSProperty
    public JSObject getScope() {
        return Js.out(scope);
    }

    @JSExport
    @JSProperty
    public JSObject getString() {
        return TreeType.leaf(TreeSchema.STRING).schema;
    }

    @JSExport
    @JSProperty
    public JSObject getNumber() {
        return TreeType.leaf(TreeSchema.NUMBER).schema;
    }

    @JSExport
    @JSProperty
    public JSObject getBoolean() {
        return TreeType.leaf(TreeSchema.BOOLEAN).schema;
    }

    @JSExport
    @JSProperty
    public JSObject getNull() {
        return TreeType.leaf(TreeSchema.NULL).schema;
    }

    @JSExport
    @JSProperty
    public JSObject getHandle() {
        return TreeType.leaf(TreeSchema.HANDLE).schema;
    }

    @JSExport
    @JSProperty
    public JSObject getIdentifier() {
        return field("identifier", getString(), Js.undefined());
    }

    @JSExport
    public JSObject required(JSObject types, JSObject options) {
        return field("required", types, options);
    }

    @JSExport
    public JSObject optional(JSObject types, JSObject options) {
        return field("optional", types, options);
    }

    @JSExport
    public JSObject object(JSObject name, JSObject fields, JSObject options) {
        if (Js.missing(fields)) {
            throw new IllegalArgumentException("fields must be an object, was " + Js.shown(fields));
        }
        JSObject schema = TreeClasses.create(TreeNode.Kind.OBJECT, scoped(name), fields);
        copyOptions(options, schema);
        return schema;
    }

    @JSExport
    public JSObject array(JSObject name, JSObject types) {
        return collection(TreeNode.Kind.ARRAY, "Array", name, types);
    }

    @JSExport
    public JSObject map(JSObject name, JSObject types) {
        return collection(TreeNode.Kind.MAP, "Map", name, types);
    }

    // The recursive variants differ only for TypeScript.

    @JSExport
    public JSObject requiredRecursive(JSObject types, JSObject options) {
        return required(types, options);
    }

    @JSExport
    public JSObject optionalRecursive(JSObject types, JSObject options) {
        return optional(types, options);
    }

    @JSExport
    public JSObject objectRecursive(JSObject name, JSObject fields, JSObject options) {
        return object(name, fields, options);
    }

    @JSExport
    public JSObject arrayRecursive(JSObject name, JSObject types) {
        return array(name, types);
    }

    @JSExport
    public JSObject mapRecursive(JSObject name, JSObject types) {
        return map(name, types);
    }

    private JSObject collection(TreeNode.Kind kind, String prefix, JSObject nameOrTypes, JSObject types) {
        if (!Js.absent(types)) {
            return TreeClasses.create(kind, scoped(nameOrTypes), types);
        }
        List<TreeType> allowed = TreeType.readAll(nameOrTypes, "a type of the " + prefix);
        List<String> names = new ArrayList<>();
        allowed.forEach(type -> names.add(type.name));
        Collections.sort(names);
        String name = scoped(prefix + "<" + JsonArray.ofStrings(names).toJson() + ">");
        TreeType type = unnamed.computeIfAbsent(name,
                ignored -> TreeType.read(TreeClasses.create(kind, name, nameOrTypes), name));
        if (!type.children().types().containsAll(allowed)) {
            throw new IllegalArgumentException(name + " was declared before with other classes of the same names");
        }
        return type.schema;
    }

    private String scoped(JSObject name) {
        return scoped(Js.value(name, "name") instanceof JsonNumber number ? number.toJson() : Js.text(name, "name"));
    }

    private String scoped(String name) {
        return scope == null ? name : scope + "." + name;
    }

    @JSBody(params = {"kind", "types",
        "options"}, script = "return Object.freeze({ kind: kind, allowedTypes: types || null, key: options && options.key });")
    private static native JSObject field(String kind, JSObject types, JSObject options);

    @JSBody(params = {"options",
        "schema"}, script = "if (options && options.allowUnknownOptionalFields) schema.allowUnknownOptionalFields = true;")
    private static native void copyOptions(JSObject options, JSObject schema);
}
