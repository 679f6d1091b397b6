package dev.thalweg.web.module.internal.dds;

import dev.thalweg.json.JsonValue;
import dev.thalweg.schema.Codec;
import dev.thalweg.schema.TypedMap;
import dev.thalweg.web.module.AppModule;
import dev.thalweg.web.module.internal.OmittedFrom;
import dev.thalweg.web.module.internal.js.Js;
import org.jspecify.annotations.Nullable;
import org.teavm.jso.JSClass;
import org.teavm.jso.JSExport;
import org.teavm.jso.JSObject;
import org.teavm.jso.JSProperty;

/** The JavaScript class {@code TypedMap}: a typed view of a map, directory or register map. */
@JSClass(name = "TypedMap")
public final class JsTypedMap {
    private final Object structure;
    private final TypedMap<JsonValue> map;

    JsTypedMap(Object structure, Codec<JsonValue> codec) {
        this.structure = structure;
        this.map = over(structure, codec);
    }

    @JSExport
    public static Object over(Object structure, Object codec) {
        return new JsTypedMap(structure, JsCodec.codec(codec, "codec"));
    }

    @JSExport
    @JSProperty
    public Object getStructure() {
        return structure;
    }

    @JSExport
    public JSObject get(JSObject key) {
        return JsCodec.out(map.get(Js.text(key, "key")));
    }

    @JSExport
    public void set(JSObject key, JSObject value) {
        map.set(Js.text(key, "key"), Js.value(value, "value"));
    }

    @JSExport
    public boolean delete(JSObject key) {
        return map.delete(Js.text(key, "key"));
    }

    @JSExport
    public JSObject keys() {
        return Js.out(map.keys());
    }

    private static TypedMap<JsonValue> over(Object structure, Codec<JsonValue> codec) {
        TypedMap<JsonValue> typed = structure instanceof JsMap map ? TypedMap.over(map.map(), codec)
                : overOther(structure, codec);
        if (typed == null) {
            throw new IllegalArgumentException("structure must be a map, a directory or a map of registers");
        }
        return typed;
    }

    @OmittedFrom(AppModule.class)
    private static @Nullable TypedMap<JsonValue> overOther(Object structure, Codec<JsonValue> codec) {
        if (structure instanceof JsSharedDirectory root) {
            return TypedMap.over(root.root().directory(), codec);
        }
        if (structure instanceof JsDirectory directory) {
            return TypedMap.over(directory.directory(), codec);
        }
        return structure instanceof JsRegisterMap registers ? TypedMap.over(registers.map, codec) : null;
    }
}
