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
    private static final FieldSchema NONE = new FieldSchema(FieldSchema.Kind.FORBIDDEN, List.of());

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

    /**
     * Returns the smallest schema that allows all that two others do. Of two kinds of nodes with one name, it has the
     * second, and so is no upgrade of the first schema.
     */
    public static TreeSchema union(TreeSchema first, TreeSchema second) {
        Map<String, NodeSchema> nodes = new LinkedHashMap<>(first.nodes());
        second.nodes().forEach((type, node) -> nodes.put(type, union(nodes.get(type), node)));
        return new TreeSchema(union(first.root(), second.root()), nodes);
    }

    private static NodeSchema union(@Nullable NodeSchema first, NodeSchema second) {
        if (first instanceof NodeSchema.ArrayNode one && second instanceof NodeSchema.ArrayNode other) {
            return new NodeSchema.ArrayNode(join(one.types(), other.types()));
        }
        if (first instanceof NodeSchema.MapNode one && second instanceof NodeSchema.MapNode other) {
            return new NodeSchema.MapNode(join(one.types(), other.types()));
        }
        if (first instanceof NodeSchema.ObjectNode one && second instanceof NodeSchema.ObjectNode other) {
            Map<String, FieldSchema> fields = new LinkedHashMap<>(one.fields());
            fields.putAll(other.fields());
            for (String key : new ArrayList<>(fields.keySet())) {
                fields.put(key, union(one.fields().getOrDefault(key, NONE), other.fields().getOrDefault(key, NONE)));
            }
            return new NodeSchema.ObjectNode(fields);
        }
        return second;
    }

    private static FieldSchema union(FieldSchema first, FieldSchema second) {
        return new FieldSchema(allows(first.kind(), second.kind()) ? first.kind()
                : allows(second.kind(), first.kind()) ? second.kind() : FieldSchema.Kind.OPTIONAL,
                join(first.types(), second.types()));
    }

    private static List<String> join(List<String> first, List<String> second) {
        List<String> both = new ArrayList<>(first);
        both.addAll(second);
        return both;
    }

    private static boolean allows(FieldSchema.Kind next, FieldSchema.Kind previous) {
        return next == previous || next == FieldSchema.Kind.OPTIONAL
                || (next == FieldSchema.Kind.REQUIRED && previous == FieldSchema.Kind.IDENTIFIER);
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
            List<String> keys = new ArrayList<>(old.fields().keySet());
            keys.addAll(object.fields().keySet());
            String missing = null;
            for (int i = 0; missing == null && i < keys.size(); i++) {
                String key = keys.get(i);
                missing = missing(object.fields().getOrDefault(key, NONE), old.fields().getOrDefault(key, NONE),
                        "field " + key + " of " + type);
            }
            return missing;
        }
        return next instanceof NodeSchema.LeafNode ? null
                : next == null ? "the type " + type : type + " as another kind of node";
    }

    private static @Nullable String missing(FieldSchema next, FieldSchema previous, String where) {
        if (allows(next.kind(), previous.kind())) {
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
