package dev.thalweg.dds.tree.internal;

import dev.thalweg.dds.tree.FieldSchema;
import dev.thalweg.dds.tree.NodeSchema;
import dev.thalweg.dds.tree.TreeSchema;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.json.internal.Fault;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Fluid's format of stored schemas. An array is stored as an object with one sequence field under the empty key. */
public final class SchemaFormat {
    /** The leaf types, in the order of their codes. */
    static final List<String> LEAVES = List.of(TreeSchema.NUMBER, TreeSchema.STRING, TreeSchema.BOOLEAN,
            TreeSchema.HANDLE, TreeSchema.NULL);
    static final String SEQUENCE = "Sequence";

    private SchemaFormat() {}

    /**
     * Reads a schema of version 1 or 2.
     *
     * @throws ProtocolException if it is invalid
     */
    public static TreeSchema read(JsonValue json) throws ProtocolException {
        JsonObject schema = JsonCasts.object(json, "schema");
        int version = Wire.version(schema, "the schema", 2);
        JsonObject stored = schema.object("nodes");
        Map<String, NodeSchema> nodes = new LinkedHashMap<>();
        for (int i = 0; i < stored.size(); i++) {
            JsonObject node = JsonCasts.object(stored.value(i), stored.name(i));
            nodes.put(stored.name(i), node(version == 1 ? node : node.object("kind")));
        }
        try {
            return new TreeSchema(field(schema.object("root")), nodes);
        } catch (IllegalArgumentException e) {
            throw new ProtocolException("invalid schema: " + e.getMessage());
        }
    }

    /** Writes a schema in version 1, which all versions of Fluid read. */
    public static JsonObject write(TreeSchema schema) {
        JsonObject.Builder nodes = JsonObject.builder();
        for (String type : sorted(schema.nodes().keySet())) {
            nodes.put(type, switch (Objects.requireNonNull(schema.nodes().get(type))) {
                case NodeSchema.LeafNode ignored -> JsonObject.of("leaf", JsonValue.of(LEAVES.indexOf(type)));
                case NodeSchema.MapNode map -> JsonObject.of("map", field("Optional", map.types()));
                case NodeSchema.ArrayNode array ->
                        JsonObject.of("object", JsonObject.of("", field(SEQUENCE, array.types())));
                case NodeSchema.ObjectNode object -> {
                    JsonObject.Builder fields = JsonObject.builder();
                    for (String key : sorted(object.fields().keySet())) {
                        FieldSchema field = Objects.requireNonNull(object.fields().get(key));
                        fields.put(key, field(name(field.kind()), field.types()));
                    }
                    yield JsonObject.of("object", fields.build());
                }
            });
        }
        return JsonObject.builder().put("version", 1).put("nodes", nodes.build())
                .put("root", field(name(schema.root().kind()), schema.root().types())).build();
    }

    static String name(FieldSchema.Kind kind) {
        return switch (kind) {
            case REQUIRED -> "Value";
            case OPTIONAL -> "Optional";
            case IDENTIFIER -> "Identifier";
            case FORBIDDEN -> "Forbidden";
        };
    }

    private static List<String> sorted(Collection<String> names) {
        List<String> sorted = new ArrayList<>(names);
        Collections.sort(sorted);
        return sorted;
    }

    private static JsonObject field(String kind, List<String> types) {
        return JsonObject.of("kind", JsonValue.of(kind), "types", JsonArray.ofStrings(types));
    }

    private static NodeSchema node(JsonObject node) throws ProtocolException {
        if (node.has("leaf")) {
            return new NodeSchema.LeafNode();
        }
        if (node.has("map")) {
            return new NodeSchema.MapNode(node.object("map").array("types").strings());
        }
        JsonObject stored = node.object("object");
        Map<String, FieldSchema> fields = new LinkedHashMap<>();
        for (int i = 0; i < stored.size(); i++) {
            JsonObject field = JsonCasts.object(stored.value(i), stored.name(i));
            if (stored.size() == 1 && stored.name(i).isEmpty() && field.string("kind").equals(SEQUENCE)) {
                return new NodeSchema.ArrayNode(field.array("types").strings());
            }
            fields.put(stored.name(i), field(field));
        }
        return new NodeSchema.ObjectNode(fields);
    }

    private static FieldSchema field(JsonObject field) throws ProtocolException {
        String name = field.string("kind");
        for (FieldSchema.Kind kind : FieldSchema.Kind.values()) {
            if (name(kind).equals(name)) {
                return new FieldSchema(kind, field.array("types").strings());
            }
        }
        throw Fault.UNSUPPORTED.exception("the field kind " + name + " is not supported here");
    }
}
