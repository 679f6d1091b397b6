package dev.thalweg.dds.tree;

import dev.thalweg.dds.Handle;
import dev.thalweg.json.JsonValue;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The content of a new node. It is immutable, and is checked against the schema when it is inserted. */
public sealed interface TreeContent {
    /** Returns content whose types follow from the schema; see {@link Json}. */
    static TreeContent of(JsonValue value) {
        return new Json(value);
    }

    /** Returns a string. */
    static TreeContent of(String value) {
        return new Json(JsonValue.of(value));
    }

    /** Returns a number, which must be finite. */
    static TreeContent of(double value) {
        return new Json(JsonValue.of(value));
    }

    /** Returns a boolean. */
    static TreeContent of(boolean value) {
        return new Json(JsonValue.of(value));
    }

    /** Returns a handle. */
    static TreeContent of(Handle value) {
        return new Json(value.toJson());
    }

    /**
     * A leaf, or a subtree whose types follow from the schema. Each JSON array must have one allowed array type. Each
     * JSON object must be a handle, or fit one allowed object or map type by its keys.
     *
     * @param value the plain form, as {@link TreeNode#toJson} returns it
     */
    record Json(JsonValue value) implements TreeContent {}

    /**
     * An object or a map.
     *
     * @param type   the name of its type
     * @param fields its fields or entries; copied
     */
    record Fields(String type, Map<String, TreeContent> fields) implements TreeContent {
        public Fields {
            fields = Collections.unmodifiableMap(new LinkedHashMap<>(fields));
        }
    }

    /**
     * An array.
     *
     * @param type     the name of its type
     * @param elements its elements; copied
     */
    record Elements(String type, List<TreeContent> elements) implements TreeContent {
        public Elements {
            elements = List.copyOf(elements);
        }
    }
}
