package dev.thalweg.dds.tree.internal;

import dev.thalweg.dds.Handle;
import dev.thalweg.dds.internal.DocumentIds;
import dev.thalweg.dds.tree.FieldSchema;
import dev.thalweg.dds.tree.NodeSchema;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.dds.tree.TreeSchema;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonBoolean;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Converts between nodes and their contents. New nodes are checked against the schema. */
public final class Contents {
    /** The deepest nesting of new content. Messages have a lower limit; this one protects the stack. */
    private static final int MAX_DEPTH = 200;

    private final Forest forest;
    private final Revisions revisions;
    private int depth;

    Contents(Forest forest, Revisions revisions) {
        this.forest = forest;
        this.revisions = revisions;
    }

    /** Returns a subtree as plain JSON. */
    public static JsonValue toJson(Node node) {
        return toJson(node, node, false);
    }

    /** Returns a subtree as JSON in which each object, map and array is wrapped in an object with its type as the key. */
    static JsonValue toTypedJson(Node node) {
        return toJson(node, node, true);
    }

    /* A removed node can be its own descendant, see `Node.climb`. It is left out there. */
    private static JsonValue toJson(Node node, Node top, boolean typed) {
        JsonValue value = node.value();
        if (value != null) {
            return value;
        }
        if (node.isArray()) {
            List<JsonValue> elements = new ArrayList<>(node.size());
            for (Node child : node.children()) {
                if (child != top) {
                    elements.add(toJson(child, top, typed));
                }
            }
            return labelled(node, new JsonArray(elements), typed);
        }
        JsonObject.Builder members = JsonObject.builder();
        for (Slot slot : node.sortedSlots()) {
            if (slot.node != null && slot.node != top) {
                members.put(slot.key, toJson(slot.node, top, typed));
            }
        }
        return labelled(node, members.build(), typed);
    }

    private static JsonValue labelled(Node node, JsonValue content, boolean typed) {
        return typed ? JsonObject.of(node.type(), content) : content;
    }

    /** Returns a subtree with its types. */
    public static TreeContent toContent(Node node) {
        return toContent(node, node);
    }

    private static TreeContent toContent(Node node, Node top) {
        JsonValue value = node.value();
        if (value != null) {
            return new TreeContent.Json(value);
        }
        if (node.isArray()) {
            List<TreeContent> elements = new ArrayList<>(node.size());
            for (Node child : node.children()) {
                if (child != top) {
                    elements.add(toContent(child, top));
                }
            }
            return new TreeContent.Elements(node.type(), elements);
        }
        Map<String, TreeContent> fields = new LinkedHashMap<>();
        for (Slot slot : node.sortedSlots()) {
            if (slot.node != null && slot.node != top) {
                fields.put(slot.key, toContent(slot.node, top));
            }
        }
        return new TreeContent.Fields(node.type(), fields);
    }

    /** Returns the leaf type of a value, or null for an array and for an object that is not a handle. */
    static @Nullable String leafType(JsonValue value) {
        if (value instanceof JsonString) {
            return TreeSchema.STRING;
        }
        if (value instanceof JsonNumber) {
            return TreeSchema.NUMBER;
        }
        if (value instanceof JsonBoolean) {
            return TreeSchema.BOOLEAN;
        }
        if (value instanceof JsonNull) {
            return TreeSchema.NULL;
        }
        return value instanceof JsonObject object && object.get("type") instanceof JsonString
                && Handle.read(value) != null ? TreeSchema.HANDLE : null;
    }

    String newIdentifier() {
        return DocumentIds.uuid(revisions.local().uuid, revisions.ids.generate());
    }

    /**
     * Builds the nodes for a place.
     *
     * @param owner the type that has the place, or an empty string for the root; for messages
     * @param key   the key of the place, or null in an array; for messages
     * @throws IllegalArgumentException if the content violates the schema
     */
    Node build(TreeContent content, List<String> allowed, String owner, @Nullable String key) {
        if (depth >= MAX_DEPTH) {
            throw new IllegalArgumentException("the content is nested deeper than the limit of " + MAX_DEPTH);
        }
        depth++;
        try {
            if (content instanceof TreeContent.Json json) {
                return infer(json.value(), allowed, owner, key);
            }
            if (content instanceof TreeContent.Elements array) {
                return array(allow(storedName(array.type(), allowed), allowed, owner, key), array.elements());
            }
            TreeContent.Fields fields = (TreeContent.Fields) content;
            return fields(allow(storedName(fields.type(), allowed), allowed, owner, key), fields.fields());
        } finally {
            depth--;
        }
    }

    private static String storedName(String type, List<String> allowed) {
        String found = UnnamedTypes.find(type, allowed);
        return found == null ? type : found;
    }

    /** Returns the instance of a type's name that the schema has, if the type is allowed. */
    static String allow(String type, List<String> allowed, String owner, @Nullable String key) {
        for (int i = 0; i < allowed.size(); i++) {
            if (allowed.get(i).equals(type)) {
                return allowed.get(i);
            }
        }
        throw new IllegalArgumentException(
                SchemaRules.readable(where(owner, key) + " allows " + allowed + ", but not " + type));
    }

    /** Describes a field for messages; the owner is a type, or empty for the root. */
    public static String where(String owner, @Nullable String key) {
        return owner.isEmpty() ? "the root" : SchemaRules.readable(key == null ? owner : "\"" + key + "\" in " + owner);
    }

    private Node infer(JsonValue value, List<String> allowed, String owner, @Nullable String key) {
        String leaf = leafType(value);
        if (leaf != null) {
            allow(leaf, allowed, owner, key);
            // Fluid has no negative zero.
            return Node.leaf(leaf, value instanceof JsonNumber number && number.value() == 0 ? JsonValue.of(0) : value);
        }
        String type = typeOf(value, allowed, owner, key);
        if (value instanceof JsonObject object) {
            Map<String, TreeContent> fields = new LinkedHashMap<>();
            for (int i = 0; i < object.size(); i++) {
                fields.put(object.name(i), new TreeContent.Json(object.value(i)));
            }
            return fields(type, fields);
        }
        List<TreeContent> elements = new ArrayList<>();
        for (JsonValue element : ((JsonArray) value).values()) {
            elements.add(new TreeContent.Json(element));
        }
        return array(type, elements);
    }

    private String typeOf(JsonValue value, List<String> allowed, String owner, @Nullable String key) {
        List<String> candidates = new ArrayList<>(2);
        for (String type : allowed) {
            NodeSchema schema = forest.schemaOf(type);
            if (!(schema instanceof NodeSchema.LeafNode)
                    && schema instanceof NodeSchema.ArrayNode == value instanceof JsonArray) {
                candidates.add(type);
            }
        }
        // With one candidate, building it gives the more precise error.
        List<String> fitting = candidates;
        if (candidates.size() > 1 && value instanceof JsonObject object) {
            fitting = new ArrayList<>();
            for (String type : candidates) {
                if (!(forest.schemaOf(type) instanceof NodeSchema.ObjectNode schema) || fits(object, schema)) {
                    fitting.add(type);
                }
            }
        }
        if (fitting.size() == 1) {
            return fitting.get(0);
        }
        throw new IllegalArgumentException(
                SchemaRules.readable(where(owner, key) + " allows " + allowed) + ", and the JSON "
                        + (value instanceof JsonArray ? "array" : "object") + " fits "
                        + (fitting.isEmpty() ? "none of them" : fitting + ": name its type"));
    }

    private static boolean fits(JsonObject object, NodeSchema.ObjectNode schema) {
        int known = 0;
        for (Map.Entry<String, FieldSchema> field : schema.fields().entrySet()) {
            if (object.has(field.getKey())) {
                known++;
            } else if (field.getValue().kind() == FieldSchema.Kind.REQUIRED) {
                return false;
            }
        }
        return known == object.size();
    }

    private Node array(String type, List<TreeContent> elements) {
        if (!(forest.schemaOf(type) instanceof NodeSchema.ArrayNode schema)) {
            throw new IllegalArgumentException(type + " is not an array type");
        }
        Node node = Node.inner(type, schema);
        Cell last = null;
        for (TreeContent element : elements) {
            last = node.put(last, build(element, schema.types(), type, null));
        }
        return node;
    }

    private Node fields(String type, Map<String, TreeContent> fields) {
        NodeSchema schema = forest.schemaOf(type);
        Node node = Node.inner(type, schema);
        if (schema instanceof NodeSchema.MapNode map) {
            fields.forEach((key, child) -> node.put(key, build(child, map.types(), type, key)));
            return node;
        }
        if (!(schema instanceof NodeSchema.ObjectNode object)) {
            throw new IllegalArgumentException(type + " is not an object or map type");
        }
        int known = 0;
        for (Map.Entry<String, FieldSchema> entry : object.fields().entrySet()) {
            String key = entry.getKey();
            FieldSchema field = entry.getValue();
            TreeContent child = fields.get(key);
            if (child != null) {
                known++;
                node.put(key, build(child, allowed(field), type, key));
            } else if (field.kind() == FieldSchema.Kind.IDENTIFIER) {
                node.put(key, Node.leaf(TreeSchema.STRING, JsonValue.of(newIdentifier())));
            } else if (field.kind() == FieldSchema.Kind.REQUIRED) {
                throw new IllegalArgumentException(where(type, key) + " is required");
            }
        }
        if (known < fields.size()) {
            for (String key : fields.keySet()) {
                if (!object.fields().containsKey(key)) {
                    throw new IllegalArgumentException(type + " has no field \"" + key + "\"");
                }
            }
        }
        return node;
    }

    static List<String> allowed(FieldSchema field) {
        return field.kind() == FieldSchema.Kind.FORBIDDEN ? List.of() : field.types();
    }
}
