package dev.thalweg.web.module.internal.tree;

import dev.thalweg.dds.tree.FieldSchema;
import dev.thalweg.dds.tree.NodeSchema;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.dds.tree.TreeSchema;
import dev.thalweg.web.module.internal.js.Js;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.teavm.jso.JSBody;
import org.teavm.jso.JSObject;

/** A node type as a JavaScript program declares it: a class from {@link JsSchemaFactory}, or a leaf schema. */
final class TreeType {
    private static final JSObject BY_SCHEMA = weakMap();
    private static final Map<String, TreeType> LEAVES = new LinkedHashMap<>();

    final String name;
    final TreeNode.Kind kind;
    /** The class, or the object that stands for a leaf type. */
    final JSObject schema;
    /* Read when first needed, because the types that they refer to may be declared later. */
    private @Nullable Map<String, Field> fields;
    private @Nullable JSObject accessors;

    /**
     * A place for nodes: the root, a field of an object, or all elements or entries.
     *
     * @param property its name in JavaScript
     * @param key      its name in the document
     * @param plain    whether it can only hold values that are not objects in JavaScript
     */
    record Field(String property, String key, FieldSchema.Kind kind, List<TreeType> types, boolean plain) {
        static Field of(String property, String key, FieldSchema.Kind kind, List<TreeType> types) {
            boolean plain = true;
            for (TreeType type : types) {
                plain &= type.kind == TreeNode.Kind.LEAF && !type.name.equals(TreeSchema.HANDLE);
            }
            return new Field(property, key, kind, types, plain);
        }

        /** Reads a field schema, a node schema or an array of node schemas. */
        static Field read(String property, JSObject declared, String what) {
            JSObject allowed = Js.member(declared, "allowedTypes");
            if (Js.absent(allowed)) {
                return of(property, property, FieldSchema.Kind.REQUIRED, readAll(declared, what));
            }
            String key = Js.optionalText(Js.member(declared, "key"), "key");
            FieldSchema.Kind kind = switch (Js.text(Js.member(declared, "kind"), "kind")) {
                case "optional" -> FieldSchema.Kind.OPTIONAL;
                case "identifier" -> FieldSchema.Kind.IDENTIFIER;
                default -> FieldSchema.Kind.REQUIRED;
            };
            return of(property, key == null ? property : key, kind, readAll(allowed, what));
        }

        FieldSchema stored() {
            List<String> names = new ArrayList<>();
            types.forEach(type -> names.add(type.name));
            return new FieldSchema(kind, names);
        }
    }

    private TreeType(String name, TreeNode.Kind kind, JSObject schema) {
        this.name = name;
        this.kind = kind;
        this.schema = schema;
        remember(BY_SCHEMA, schema, this);
    }

    static TreeType leaf(String name) {
        return LEAVES.computeIfAbsent(name, ignored -> new TreeType(name, TreeNode.Kind.LEAF, leafSchema(name)));
    }

    /** Returns the type of a node schema, or of a function that returns one. */
    static TreeType read(JSObject declared, String what) {
        if (recall(BY_SCHEMA, declared) instanceof TreeType known) {
            return known;
        }
        JSObject schema = evaluate(declared);
        if (recall(BY_SCHEMA, schema) instanceof TreeType known) {
            return known;
        }
        TreeNode.Kind kind = TreeClasses.kind(schema);
        if (kind == null) {
            throw new IllegalArgumentException(what + " must be a node schema of a SchemaFactory, was "
                    + Js.shown(schema));
        }
        return new TreeType(Js.text(Js.member(schema, "identifier"), "identifier"), kind, schema);
    }

    /** Returns the types of a node schema or of an array of them. */
    static List<TreeType> readAll(JSObject declared, String what) {
        JSObject schemas = asArray(declared);
        List<TreeType> types = new ArrayList<>();
        for (int i = 0; i < Js.length(schemas); i++) {
            TreeType type = read(Js.element(schemas, i), what);
            if (!types.contains(type)) {
                types.add(type);
            }
        }
        return types;
    }

    /** Returns new classes for the types of a stored schema, by name. */
    static Map<String, TreeType> derive(TreeSchema stored) {
        Map<String, TreeType> types = new LinkedHashMap<>();
        stored.nodes().forEach((name, node) -> types.put(name, node instanceof NodeSchema.LeafNode ? leaf(name)
                : read(TreeClasses.create(node instanceof NodeSchema.ArrayNode ? TreeNode.Kind.ARRAY
                        : node instanceof NodeSchema.MapNode ? TreeNode.Kind.MAP : TreeNode.Kind.OBJECT, name,
                        Js.undefined()), name)));
        types.forEach((name, type) -> {
            Map<String, Field> fields = new LinkedHashMap<>();
            NodeSchema node = stored.nodes().get(name);
            if (node instanceof NodeSchema.ObjectNode object) {
                object.fields().forEach((key, field) -> fields.put(key, derive(key, field, types)));
            } else if (node instanceof NodeSchema.ArrayNode array) {
                fields.put("", derive("", new FieldSchema(FieldSchema.Kind.REQUIRED, array.types()), types));
            } else if (node instanceof NodeSchema.MapNode map) {
                fields.put("", derive("", new FieldSchema(FieldSchema.Kind.REQUIRED, map.types()), types));
            }
            type.fields = fields;
        });
        return types;
    }

    static Field derive(String key, FieldSchema field, Map<String, TreeType> types) {
        List<TreeType> allowed = new ArrayList<>();
        field.types().forEach(name -> allowed.add(types.get(name)));
        return Field.of(key, key, field.kind(), allowed);
    }

    /** Returns the fields by their properties. An array or a map has one, under the empty string. */
    Map<String, Field> fields() {
        if (fields == null) {
            Map<String, Field> read = new LinkedHashMap<>();
            JSObject info = Js.member(schema, "info");
            if (kind == TreeNode.Kind.OBJECT) {
                for (String property : Js.names(info)) {
                    read.put(property, Field.read(property, Js.member(info, property), property + " of " + name));
                }
            } else if (kind != TreeNode.Kind.LEAF) {
                read.put("", Field.of("", "", FieldSchema.Kind.REQUIRED, readAll(info, "a type in " + name)));
            }
            fields = read;
        }
        return fields;
    }

    /** Returns what an array or a map may contain. */
    Field children() {
        return Objects.requireNonNull(fields().get(""));
    }

    /** Returns the name that a stored key has in JavaScript. */
    String property(String key) {
        if (kind == TreeNode.Kind.OBJECT) {
            for (Field field : fields().values()) {
                if (field.key.equals(key)) {
                    return field.property;
                }
            }
        }
        return key;
    }

    /** Returns the property descriptors of an object's fields. */
    JSObject accessors() {
        if (accessors == null) {
            accessors = TreeClasses.accessors(this);
        }
        return accessors;
    }

    boolean allowsUnknownOptionalFields() {
        return !Js.missing(Js.member(schema, "allowUnknownOptionalFields"));
    }

    NodeSchema stored() {
        if (kind != TreeNode.Kind.OBJECT) {
            return kind == TreeNode.Kind.LEAF ? new NodeSchema.LeafNode()
                    : kind == TreeNode.Kind.MAP ? new NodeSchema.MapNode(children().stored().types())
                            : new NodeSchema.ArrayNode(children().stored().types());
        }
        Map<String, FieldSchema> stored = new LinkedHashMap<>();
        for (Field field : fields().values()) {
            if (stored.put(field.key, field.stored()) != null) {
                throw new IllegalArgumentException("two fields of " + name + " have the key \"" + field.key + "\"");
            }
        }
        return new NodeSchema.ObjectNode(stored);
    }

    @JSBody(script = "return new WeakMap();")
    private static native JSObject weakMap();

    @JSBody(params = {"map", "schema", "type"}, script = "map.set(schema, type);")
    private static native void remember(JSObject map, JSObject schema, Object type);

    @JSBody(params = {"map", "schema"}, script = "return map.get(schema) || null;")
    private static native @Nullable Object recall(JSObject map, JSObject schema);

    @JSBody(params = "name", script = "return Object.freeze({ identifier: name, kind: 'leaf' });")
    private static native JSObject leafSchema(String name);

    @JSBody(params = "schema", script = "return typeof schema === 'function' && !schema.identifier ? schema() : schema;")
    private static native JSObject evaluate(JSObject schema);

    @JSBody(params = "value", script = "return Array.isArray(value) ? value : [value];")
    private static native JSObject asArray(JSObject value);
}
