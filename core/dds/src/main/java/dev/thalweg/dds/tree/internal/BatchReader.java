package dev.thalweg.dds.tree.internal;

import dev.thalweg.dds.tree.NodeSchema;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonBoolean;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.json.internal.Fault;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads a field batch, Fluid's format of trees. It has a table of shapes and one stream of values for each field. A
 * stream begins with the index of the shape that describes the rest.
 */
final class BatchReader {
    /** Limits the nodes that take no data, and the nesting of shapes, because both cost the sender nothing. */
    static final int MAX_COUNT = 1 << 22;
    private static final int MAX_DEPTH = 1_000;

    private static final int NESTED = 0;
    private static final int INLINE = 1;
    private static final int NODE = 2;
    private static final int ANY = 3;
    private static final int CHUNK = 4;

    /** Finds the field batches of an incremental summary. */
    interface Chunks {
        List<Node> read(int id) throws ProtocolException;
    }

    private static final class Shape {
        int kind;
        /** The shape of the items, or of the extra fields of a node; otherwise -1. */
        int inner = -1;
        int length;
        @Nullable
        String type;
        @Nullable
        NodeSchema schema;
        /** A boolean, an array with a constant, or 0 for an identifier; null if the stream says whether there is one. */
        @Nullable
        JsonValue value;
        String[] keys = {};
        int[] fields = {};
    }

    /** Whether a node of an unknown type is an array if its only field has no name, and an unknown identifier is empty. */
    boolean guesses;
    private final Forest forest;
    private final Revisions revisions;
    private final Session author;
    private final @Nullable Chunks chunks;
    private final JsonArray identifiers;
    private final JsonArray data;
    private final Shape[] shapes;
    /* The nodes that have been read and not yet been given to their parents. */
    private final List<Node> stack = new ArrayList<>();
    private List<JsonValue> stream = List.of();
    private int at;
    private int depth;
    private int repeated;

    BatchReader(JsonObject batch, Forest forest, Revisions revisions, Session author, @Nullable Chunks chunks)
            throws ProtocolException {
        this.forest = forest;
        this.revisions = revisions;
        this.author = author;
        this.chunks = chunks;
        Wire.version(batch, "the field batch", 2);
        identifiers = batch.array("identifiers");
        data = batch.array("data");
        JsonArray encoded = batch.array("shapes");
        shapes = new Shape[encoded.size()];
        for (int i = 0; i < shapes.length; i++) {
            shapes[i] = shape(JsonCasts.object(encoded.get(i), "shape"));
        }
    }

    /** Returns new nodes for a field of the batch. */
    List<Node> field(int index) throws ProtocolException {
        if (index >= data.size()) {
            throw new ProtocolException("the field batch has no field " + index);
        }
        stream = JsonCasts.array(data.get(index), "data").values();
        at = 0;
        read(index(next()));
        List<Node> nodes = new ArrayList<>(stack);
        stack.clear();
        return nodes;
    }

    private Shape shape(JsonObject json) throws ProtocolException {
        Shape shape = new Shape();
        if (json.get("c") instanceof JsonObject node) {
            shape.kind = NODE;
            if (node.has("type")) {
                shape.type = forest.intern(identifier(node.require("type")));
                shape.schema = forest.schemaOf(shape.type);
            }
            shape.value = node.get("value");
            JsonArray fields = node.optionalArray("fields");
            shape.keys = new String[fields.size()];
            shape.fields = new int[fields.size()];
            for (int i = 0; i < fields.size(); i++) {
                JsonArray field = Wire.tuple(fields.get(i), 2, "a field of a shape");
                shape.keys[i] = identifier(field.get(0));
                if (!(shape.schema instanceof NodeSchema.MapNode)) {
                    shape.keys[i] = forest.intern(shape.keys[i]);
                }
                shape.fields[i] = index(field.get(1));
            }
            shape.inner = node.has("extraFields") ? index(node.require("extraFields")) : -1;
        } else if (json.has("a")) {
            shape.kind = NESTED;
            shape.inner = index(json.require("a"));
        } else if (json.get("b") instanceof JsonObject inline) {
            shape.kind = INLINE;
            shape.inner = index(inline.require("shape"));
            shape.length = inline.integer("length", 0, MAX_COUNT);
        } else if (json.has("d") || json.has("e")) {
            shape.kind = json.has("d") ? ANY : CHUNK;
        } else {
            throw new ProtocolException("unknown shape " + json.toJson());
        }
        return shape;
    }

    private void read(int index) throws ProtocolException {
        if (++depth > MAX_DEPTH) {
            throw Fault.UNSUPPORTED.exception("shapes are nested deeper than the limit of " + MAX_DEPTH);
        }
        Shape shape = shapes[index];
        switch (shape.kind) {
            case NODE -> stack.add(node(shape));
            case ANY -> read(index(next()));
            case INLINE -> repeat(shape.inner, shape.length);
            case NESTED -> nested(shape.inner);
            default -> {
                if (chunks == null) {
                    throw new ProtocolException("only a summary can refer to chunks");
                }
                stack.addAll(chunks.read(JsonCasts.integer(next(), "chunk", 0, Integer.MAX_VALUE)));
            }
        }
        depth--;
    }

    private void repeat(int shape, int count) throws ProtocolException {
        for (int i = 0; i < count; i++) {
            int before = at;
            read(shape);
            if (at == before && ++repeated > MAX_COUNT) {
                throw Fault.UNSUPPORTED.exception("the field batch has more than " + MAX_COUNT + " nodes without data");
            }
        }
    }

    private void nested(int shape) throws ProtocolException {
        JsonValue content = next();
        List<JsonValue> outer = stream;
        int resume = at;
        at = 0;
        if (content instanceof JsonArray items) {
            stream = items.values();
            while (at < stream.size()) {
                int before = at;
                read(shape);
                if (at == before) {
                    throw new ProtocolException("an array has data that its shape does not use");
                }
            }
        } else {
            stream = List.of();
            repeat(shape, JsonCasts.integer(content, "the length of an array", 0, MAX_COUNT));
        }
        stream = outer;
        at = resume;
    }

    private Node node(Shape shape) throws ProtocolException {
        String type = shape.type == null ? forest.intern(identifier(next())) : shape.type;
        NodeSchema schema = shape.type == null ? forest.schemaOf(type) : shape.schema;
        JsonValue value = value(shape.value);
        if (type.isEmpty()) {
            throw new ProtocolException("a node has an empty type");
        }
        if (guesses && schema == null && shape.keys.length == 1 && shape.keys[0].isEmpty()) {
            schema = new NodeSchema.ArrayNode(List.of());
        }
        Node node = value == null ? Node.inner(type, schema) : Node.leaf(type, value);
        for (int i = 0; i < shape.keys.length; i++) {
            field(node, shape.keys[i], shape.fields[i]);
        }
        if (shape.inner >= 0) {
            List<JsonValue> fields = JsonCasts.array(next(), "extra fields").values();
            List<JsonValue> outer = stream;
            int resume = at;
            stream = fields;
            for (at = 0; at < fields.size();) {
                String key = identifier(next());
                field(node, schema instanceof NodeSchema.MapNode ? key : forest.intern(key), shape.inner);
            }
            stream = outer;
            at = resume;
        }
        return node;
    }

    private void field(Node node, String key, int shape) throws ProtocolException {
        // Most fields are one node of a known shape, which need not pass through the stack.
        if (shapes[shape].kind == NODE && depth < MAX_DEPTH && !node.isArray() && node.value() == null) {
            depth++;
            node.put(key, node(shapes[shape]));
            depth--;
            return;
        }
        int from = stack.size();
        read(shape);
        int count = stack.size() - from;
        if (count == 0) {
            return;
        }
        if (node.isArray() && key.isEmpty()) {
            Cell last = null;
            for (int i = from; i < from + count; i++) {
                last = node.put(last, stack.get(i));
            }
        } else if (count == 1 && !node.isArray() && node.value() == null) {
            node.put(key, stack.get(from));
        } else {
            throw new ProtocolException(Contents.where(node.type(), key) + " cannot have " + count + " nodes");
        }
        for (int i = from + count - 1; i >= from; i--) {
            stack.remove(i);
        }
    }

    private @Nullable JsonValue value(@Nullable JsonValue shape) throws ProtocolException {
        if (shape == null) {
            return JsonCasts.bool(next(), "whether a node has a value") ? next() : null;
        }
        if (shape instanceof JsonBoolean present) {
            return present.value() ? next() : null;
        }
        if (shape instanceof JsonArray constant) {
            return constant.size() == 0 ? null : constant.get(0);
        }
        JsonValue id = next();
        try {
            return id instanceof JsonString ? id : JsonValue.of(revisions.identifier(id, author));
        } catch (ProtocolException e) {
            if (guesses) {
                return JsonValue.of("");
            }
            throw e;
        }
    }

    private String identifier(JsonValue json) throws ProtocolException {
        return JsonCasts.string(json instanceof JsonString ? json
                : identifiers.get(JsonCasts.integer(json, "the index of a name", 0, identifiers.size() - 1)), "a name");
    }

    private int index(JsonValue json) throws ProtocolException {
        return JsonCasts.integer(json, "the index of a shape", 0, shapes.length - 1);
    }

    private JsonValue next() throws ProtocolException {
        if (at >= stream.size()) {
            throw new ProtocolException("the data of a field batch ends early");
        }
        return stream.get(at++);
    }
}
