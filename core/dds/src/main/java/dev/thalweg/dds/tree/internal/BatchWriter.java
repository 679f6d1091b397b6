package dev.thalweg.dds.tree.internal;

import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Writes a field batch; see {@link BatchReader}. Objects of one type that have the same fields with the same leaf types
 * share a shape, so that mostly values are written.
 */
final class BatchWriter {
    private static final int MAX_SHAPES_PER_TYPE = 16;
    /** The first two shapes: one node of any shape, and an array of them. */
    private static final JsonValue ANY = JsonValue.of(0);
    private static final JsonValue LIST = JsonValue.of(1);
    private static final JsonValue ANY_SHAPE = JsonObject.of("d", ANY);
    private static final JsonValue LIST_SHAPE = JsonObject.of("a", ANY);
    private static final JsonValue ELEMENTS = JsonArray.of(JsonArray.of(JsonValue.of(""), LIST));

    /**
     * A shape of a type.
     *
     * @param like an object that has this shape, or null for the shape that fits all nodes of the type
     */
    private record Shape(JsonValue index, @Nullable Node like) {}

    private final List<JsonValue> shapes = new ArrayList<>();
    private final Map<String, List<Shape>> byType = new HashMap<>();
    private final List<JsonValue> data = new ArrayList<>();

    BatchWriter() {
        shapes.add(ANY_SHAPE);
        shapes.add(LIST_SHAPE);
    }

    /** Adds a field and returns its index. */
    int add(List<Node> nodes) {
        data.add(JsonArray.of(LIST, list(nodes)));
        return data.size() - 1;
    }

    JsonObject build() {
        return JsonObject.builder().put("version", 1).put("identifiers", JsonArray.EMPTY)
                .put("shapes", new JsonArray(shapes)).put("data", new JsonArray(data)).build();
    }

    private JsonArray list(List<Node> nodes) {
        List<JsonValue> stream = new ArrayList<>();
        for (int i = 0; i < nodes.size(); i++) {
            any(nodes.get(i), stream);
        }
        return new JsonArray(stream);
    }

    private void any(Node node, List<JsonValue> stream) {
        Shape shape = shape(node);
        stream.add(shape.index());
        JsonValue value = node.value();
        if (value != null) {
            value(value, stream);
        } else if (node.isArray()) {
            stream.add(list(node.children()));
        } else if (shape.like() != null) {
            for (Slot slot = filled(node.firstSlot()); slot != null; slot = filled(slot.next)) {
                Node child = Objects.requireNonNull(slot.node);
                JsonValue leaf = child.value();
                if (leaf == null) {
                    any(child, stream);
                } else {
                    value(leaf, stream);
                }
            }
        } else {
            List<JsonValue> fields = new ArrayList<>();
            for (Slot slot : node.sortedSlots()) {
                fields.add(JsonValue.of(slot.key));
                any(Objects.requireNonNull(slot.node), fields);
            }
            stream.add(new JsonArray(fields));
        }
    }

    /* Fluid cannot read null from a stream, so it is a constant of its shape. */
    private static void value(JsonValue value, List<JsonValue> stream) {
        if (value != JsonNull.NULL) {
            stream.add(value);
        }
    }

    private Shape shape(Node node) {
        List<Shape> known = byType.get(node.type());
        if (known == null) {
            known = new ArrayList<>(2);
            byType.put(node.type(), known);
        }
        for (int i = 0; i < known.size(); i++) {
            Node like = known.get(i).like();
            if (like == null || alike(like, node)) {
                return known.get(i);
            }
        }
        JsonObject.Builder json = JsonObject.builder().put("type", node.type());
        JsonValue value = node.value();
        json.put("value", value == JsonNull.NULL ? JsonArray.of(value) : JsonValue.of(value != null));
        boolean fixed = node.kind() == TreeNode.Kind.OBJECT && known.size() < MAX_SHAPES_PER_TYPE;
        if (fixed) {
            List<JsonValue> fields = new ArrayList<>();
            for (Slot slot = filled(node.firstSlot()); slot != null; slot = filled(slot.next)) {
                Node child = Objects.requireNonNull(slot.node);
                fields.add(JsonArray.of(JsonValue.of(slot.key), child.value() == null ? ANY : shape(child).index()));
            }
            json.put("fields", new JsonArray(fields));
        } else if (node.isArray()) {
            json.put("fields", ELEMENTS);
        } else if (value == null) {
            json.put("extraFields", ANY);
        }
        Shape shape = new Shape(JsonValue.of(shapes.size()), fixed ? node : null);
        shapes.add(JsonObject.of("c", json.build()));
        known.add(shape);
        return shape;
    }

    private static boolean alike(Node one, Node other) {
        Slot first = filled(one.firstSlot());
        Slot second = filled(other.firstSlot());
        while (first != null && second != null && first.key.equals(second.key)
                && leafType(first).equals(leafType(second))) {
            first = filled(first.next);
            second = filled(second.next);
        }
        return first == null && second == null;
    }

    private static String leafType(Slot slot) {
        return slot.node == null || slot.node.value() == null ? "" : slot.node.type();
    }

    private static @Nullable Slot filled(@Nullable Slot from) {
        Slot slot = from;
        while (slot != null && slot.node == null) {
            slot = slot.next;
        }
        return slot;
    }
}
