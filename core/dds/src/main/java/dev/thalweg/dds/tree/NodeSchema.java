package dev.thalweg.dds.tree;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What the nodes of one type may contain. */
public sealed interface NodeSchema {
    /**
     * A node with named fields.
     *
     * @param fields the fields by their stored keys; copied
     */
    record ObjectNode(Map<String, FieldSchema> fields) implements NodeSchema {
        public ObjectNode {
            fields = Collections.unmodifiableMap(new LinkedHashMap<>(fields));
        }
    }

    /**
     * A node with entries under any keys. Fluid's records are stored like this, too.
     *
     * @param types the names of the allowed types of values; sorted and without duplicates afterwards
     */
    record MapNode(List<String> types) implements NodeSchema {
        public MapNode {
            types = FieldSchema.sorted(types);
        }
    }

    /**
     * A node with a sequence of elements.
     *
     * @param types the names of the allowed types of elements; sorted and without duplicates afterwards
     */
    record ArrayNode(List<String> types) implements NodeSchema {
        public ArrayNode {
            types = FieldSchema.sorted(types);
        }
    }

    /** A node with a value that never changes. Its type is one of the five in {@link TreeSchema}. */
    record LeafNode() implements NodeSchema {}
}
