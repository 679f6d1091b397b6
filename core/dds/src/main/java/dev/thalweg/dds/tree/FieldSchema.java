package dev.thalweg.dds.tree;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * What the root of a tree or a field of an object may contain.
 *
 * @param kind  whether it must contain a node
 * @param types the names of the allowed node types; sorted and without duplicates afterwards
 */
public record FieldSchema(Kind kind, List<String> types) {
    /** The kinds of fields. */
    public enum Kind {
        /** Contains one node. */
        REQUIRED,
        /** Contains one node or none. */
        OPTIONAL,
        /** Contains a string that never changes. It is a new UUID unless the content of a new node has a value. */
        IDENTIFIER,
        /** Contains nothing, like the root of a tree that is not initialized. */
        FORBIDDEN
    }

    public FieldSchema {
        types = sorted(types);
    }

    /** Returns a field with one node of these types. */
    public static FieldSchema required(String... types) {
        return new FieldSchema(Kind.REQUIRED, List.of(types));
    }

    /** Returns a field with one node of these types, or none. */
    public static FieldSchema optional(String... types) {
        return new FieldSchema(Kind.OPTIONAL, List.of(types));
    }

    /** Returns a field with an identifier. */
    public static FieldSchema identifier() {
        return new FieldSchema(Kind.IDENTIFIER, List.of(TreeSchema.STRING));
    }

    static List<String> sorted(List<String> types) {
        List<String> distinct = new ArrayList<>();
        for (String type : types) {
            if (!distinct.contains(type)) {
                distinct.add(type);
            }
        }
        Collections.sort(distinct);
        return List.copyOf(distinct);
    }
}
