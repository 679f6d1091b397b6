package dev.thalweg.dds.tree.internal;

import dev.thalweg.dds.tree.FieldSchema;
import dev.thalweg.dds.tree.NodeSchema;
import dev.thalweg.dds.tree.TreeSchema;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Checks schemas, and compares them. */
public final class SchemaRules {
    private SchemaRules() {}

    /**
     * Returns a copy of the node types with the leaf types that are referred to.
     *
     * @throws IllegalArgumentException if a type is missing or invalid
     */
    public static Map<String, NodeSchema> complete(FieldSchema root, Map<String, NodeSchema> nodes) {
        Map<String, NodeSchema> all = new LinkedHashMap<>(nodes);
        refer(root, "the root", all);
        nodes.forEach((type, node) -> {
            if (type.isEmpty() || node instanceof NodeSchema.LeafNode != isLeaf(type)) {
                throw new IllegalArgumentException("\"" + type + "\" cannot be the name of this kind of type");
            }
            switch (node) {
                case NodeSchema.ObjectNode object -> object.fields().values().forEach(each -> refer(each, type, all));
                case NodeSchema.MapNode map -> refer(map.types(), type, all);
                case NodeSchema.ArrayNode array -> refer(array.types(), type, all);
                case NodeSchema.LeafNode ignored -> {}
            }
        });
        return Collections.unmodifiableMap(all);
    }

    /** Returns a message in which the types of leaves have the names that programs use, such as {@code string}. */
    public static String readable(String message) {
        return message.replace("com.fluidframework.leaf.", "");
    }

    /** Returns something that a previous schema allows and the next one does not, or null if there is nothing. */
    public static @Nullable String missing(TreeSchema next, TreeSchema previous) {
        String missing = missing(next.root(), previous.root(), "the root");
        for (Map.Entry<String, NodeSchema> entry : previous.nodes().entrySet()) {
            if (missing == null) {
                missing = missing(next.nodes().get(entry.getKey()), entry.getValue(), entry.getKey());
            }
        }
        return missing == null ? null : readable(missing);
    }

    /** Returns whether all that a schema allows is allowed by the first or by the second of two others. */
    public static boolean within(TreeSchema schema, TreeSchema first, TreeSchema second) {
        Set<List<String>> allowed = allowances(schema);
        allowed.removeAll(allowances(first));
        allowed.removeAll(allowances(second));
        return allowed.isEmpty();
    }

    /* Each is a type, a key, and a type of children or the kind of the field. */
    private static Set<List<String>> allowances(TreeSchema schema) {
        Set<List<String>> all = new HashSet<>();
        allowances("", "", schema.root(), all);
        schema.nodes().forEach((type, node) -> {
            switch (node) {
                case NodeSchema.ObjectNode object -> {
                    all.add(List.of(type));
                    object.fields().forEach((key, field) -> allowances(type, key, field, all));
                }
                case NodeSchema.MapNode map -> map.types().forEach(child -> all.add(List.of(type, child)));
                case NodeSchema.ArrayNode array -> array.types().forEach(child -> all.add(List.of(type, child)));
                case NodeSchema.LeafNode ignored -> {}
            }
        });
        return all;
    }

    private static void allowances(String type, String key, FieldSchema field, Set<List<String>> all) {
        field.types().forEach(child -> all.add(List.of(type, key, child)));
        all.add(List.of(type, key, field.kind().name()));
        if (field.kind() == FieldSchema.Kind.OPTIONAL) {
            all.add(List.of(type, key, FieldSchema.Kind.REQUIRED.name()));
        }
    }

    private static @Nullable String missing(@Nullable NodeSchema next, NodeSchema previous, String type) {
        if (next instanceof NodeSchema.ArrayNode array && previous instanceof NodeSchema.ArrayNode old) {
            return missing(array.types(), old.types(), type);
        }
        if (next instanceof NodeSchema.MapNode map && previous instanceof NodeSchema.MapNode old) {
            return missing(map.types(), old.types(), type);
        }
        if (next instanceof NodeSchema.ObjectNode object && previous instanceof NodeSchema.ObjectNode old) {
            FieldSchema none = new FieldSchema(FieldSchema.Kind.FORBIDDEN, List.of());
            List<String> keys = new ArrayList<>(old.fields().keySet());
            keys.addAll(object.fields().keySet());
            String missing = null;
            for (int i = 0; missing == null && i < keys.size(); i++) {
                String key = keys.get(i);
                missing = missing(object.fields().getOrDefault(key, none), old.fields().getOrDefault(key, none),
                        "field " + key + " of " + type);
            }
            return missing;
        }
        return next instanceof NodeSchema.LeafNode ? null
                : next == null ? "the type " + type : type + " as another kind of node";
    }

    private static @Nullable String missing(FieldSchema next, FieldSchema previous, String where) {
        boolean wider = next.kind() == previous.kind() || next.kind() == FieldSchema.Kind.OPTIONAL
                || (next.kind() == FieldSchema.Kind.REQUIRED && previous.kind() == FieldSchema.Kind.IDENTIFIER);
        if (wider) {
            return missing(next.types(), previous.types(), where);
        }
        return switch (previous.kind()) {
            case FORBIDDEN -> "the absence of " + where;
            case OPTIONAL -> where + " as an optional field";
            case REQUIRED -> where + " as a required field";
            case IDENTIFIER -> where + " as an identifier";
        };
    }

    private static @Nullable String missing(List<String> next, List<String> previous, String where) {
        for (String type : previous) {
            if (!next.contains(type)) {
                return type + " in " + where;
            }
        }
        return null;
    }

    private static void refer(FieldSchema field, String where, Map<String, NodeSchema> all) {
        if (field.kind() == FieldSchema.Kind.IDENTIFIER && !field.types().equals(List.of(TreeSchema.STRING))) {
            throw new IllegalArgumentException("an identifier in " + where + " must be a string, was "
                    + readable(field.types().toString()));
        }
        refer(field.types(), where, all);
    }

    private static void refer(List<String> types, String where, Map<String, NodeSchema> all) {
        for (String type : types) {
            if (isLeaf(type)) {
                all.putIfAbsent(type, new NodeSchema.LeafNode());
            } else if (!all.containsKey(type)) {
                throw new IllegalArgumentException(where + " refers to the type " + type + ", which is not defined");
            }
        }
    }

    /** Returns whether a type is one of the leaf types. */
    public static boolean isLeaf(String type) {
        return SchemaFormat.LEAVES.contains(type);
    }
}
