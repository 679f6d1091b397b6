package dev.thalweg.jvm.internal.typescript;

import dev.thalweg.dds.tree.FieldSchema;
import dev.thalweg.dds.tree.NodeSchema;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.dds.tree.internal.SchemaRules;
import dev.thalweg.dds.tree.internal.UnnamedTypes;
import dev.thalweg.jvm.tree.internal.RecordClass;
import dev.thalweg.schema.TreeType;
import dev.thalweg.schema.internal.Declarations;
import dev.thalweg.schema.internal.Declarations.Composition;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Writes the classes of trees, with the stored names that the Java types have. */
/*
 * A class is declared after those that it refers to. Types in a cycle cannot be, so they use the recursive variants of
 * SchemaFactory's methods and refer to others through functions. An unnamed array or map needs the names of its
 * elements at once, so in a cycle it becomes a class with the name that it would have got.
 */
public final class TypeScriptTrees {
    private final TypeScriptSource source;
    private final Map<String, NodeSchema> nodes = new HashMap<>();
    /* By stored name. */
    private final Map<String, String> classes = new HashMap<>();
    /* By the expression for the scope. */
    private final Map<String, String> factories = new HashMap<>();

    public TypeScriptTrees(TypeScriptSource source) {
        this.source = source;
    }

    /**
     * Returns the expression for the root of a tree, and declares what it needs.
     *
     * @throws IllegalArgumentException if an earlier tree has another type with one of its names
     */
    public String root(TreeType<?> type) {
        type.schema().nodes().forEach((name, node) -> {
            if (!nodes.computeIfAbsent(name, absent -> node).equals(node)) {
                throw new IllegalArgumentException("two trees have different types with the name " + name);
            }
        });
        return allowed(type, null, false);
    }

    /** Returns the expression for content of a type that {@link #root} has declared. */
    public String value(TreeType<?> declared, TreeContent content) {
        return switch (content) {
            case TreeContent.Json leaf -> leaf.value().toJson();
            case TreeContent.Elements array -> {
                TreeType<?> element = of(variant(declared, array.type())).children().get(0);
                yield constructed(array.type(), array.elements().stream().map(each -> value(element, each))
                        .collect(Collectors.joining(", ", "[", "]")));
            }
            case TreeContent.Fields node -> {
                TreeType<?> type = variant(declared, node.type());
                Map<String, String> properties = nodes.get(node.type()) instanceof NodeSchema.ObjectNode object
                        ? properties(of(type), object) : Map.of();
                List<String> members = new ArrayList<>();
                // The order of an application's map can differ between runs.
                new TreeMap<>(node.fields()).forEach((key, child) -> members
                        .add(TypeScriptSource.property(properties.getOrDefault(key, key)) + ": "
                                + value(Objects.requireNonNull(Declarations.get().child(type, key)), child)));
                yield constructed(node.type(), members.isEmpty() ? "{}" : "{ " + String.join(", ", members) + " }");
            }
        };
    }

    private String constructed(String type, String content) {
        return classes.containsKey(type) ? "new " + classes.get(type) + "(" + content + ")" : content;
    }

    static TreeType<?> variant(TreeType<?> type, String name) {
        return !of(type).union() ? type : variant(of(type).children().stream()
                .filter(each -> of(each).names().contains(name)).findFirst().orElseThrow(), name);
    }

    private static Composition of(TreeType<?> type) {
        return Declarations.get().composition(type);
    }

    /* Returns the types of a place. Its owner's factory, if there is one, has the leaves. */
    private String allowed(TreeType<?> type, @Nullable String factory, boolean lazy) {
        List<String> all = variants(type, factory, lazy);
        return all.size() == 1 && !all.get(0).startsWith("(") ? all.get(0) : "[" + String.join(", ", all) + "]";
    }

    private List<String> variants(TreeType<?> type, @Nullable String factory, boolean lazy) {
        Composition parts = of(type);
        if (parts.union()) {
            List<String> all = new ArrayList<>();
            parts.children().forEach(variant -> all.addAll(variants(variant, factory, lazy)));
            List<String> members = parts.names().stream().map(classes::get).toList();
            if (parts.values().isSealed() && members.stream().allMatch(Objects::nonNull)) {
                source.union(parts.values(), members);
            }
            return Collections.unmodifiableList(all);
        }
        String name = parts.names().get(0);
        if (nodes.get(name) instanceof NodeSchema.LeafNode) {
            String owner = factory == null ? factory("undefined") : factory;
            return parts.names().stream().map(leaf -> leaf(type, owner + "." + SchemaRules.readable(leaf))).toList();
        }
        boolean recursive = contains(type, name, new HashSet<>());
        return List.of((lazy && recursive ? "() => " : "") + node(type, name, recursive));
    }

    @SuppressWarnings("unchecked") // The constants are values of the type.
    private <T> String leaf(TreeType<T> type, String leaf) {
        Class<?> values = of(type).values();
        if (!values.isEnum() || of(type).names().size() > 1) {
            return leaf;
        }
        List<String> literals = TypeScriptSource.literals(values,
                constant -> ((TreeContent.Json) type.content((T) constant)).value());
        String union = source.union(values, literals);
        return leaf + source.ifTyped(" as " + source.importedType("LeafSchema") + "<" + union + ">");
    }

    private static boolean contains(TreeType<?> type, String name, Set<TreeType<?>> visited) {
        return of(type).children().stream().anyMatch(child -> of(child).names().contains(name)
                || visited.add(child) && contains(child, name, visited));
    }

    private String node(TreeType<?> type, String name, boolean recursive) {
        String known = classes.get(name);
        if (known != null) {
            return known;
        }
        boolean unnamed = UnnamedTypes.isUnnamed(name);
        int dot = name.lastIndexOf('.', unnamed ? name.indexOf("<[") : name.length());
        String factory = factory(dot < 0 ? "undefined" : TypeScriptSource.quoted(name.substring(0, dot)));
        String local = name.substring(dot + 1);
        NodeSchema node = nodes.get(name);
        String method = factory + (node instanceof NodeSchema.ObjectNode ? ".object"
                : node instanceof NodeSchema.MapNode ? ".map" : ".array");
        if (unnamed && !recursive) {
            return method + "(" + allowed(of(type).children().get(0), factory, false) + ")";
        }
        String declared = source.typeName(unnamed ? describe(type)
                : RecordClass.isRecord(of(type).values()) ? of(type).values().getSimpleName() : local);
        classes.put(name, declared);
        Map<String, Class<?>> values = new LinkedHashMap<>();
        String contents = node instanceof NodeSchema.ObjectNode object
                ? fields(of(type), object, factory, recursive, values)
                : allowed(of(type).children().get(0), factory, recursive);
        String formats = source.formats(values);
        String modifiers = "static" + source.ifTyped(" readonly");
        source.declare(source.exported("class") + declared + " extends " + method + (recursive ? "Recursive(" : "(")
                + TypeScriptSource.quoted(local) + ", " + contents
                // As in Java, a view stays usable when a later release adds optional fields.
                + (node instanceof NodeSchema.ObjectNode ? ", { allowUnknownOptionalFields: true }" : "")
                + ") {"
                + (formats == null ? "" : "\n" + (modifiers + " formats = " + formats + ";").indent(4)) + "}");
        return declared;
    }

    /* Returns a name like TaskList for an unnamed array or map. */
    private static String describe(TreeType<?> type) {
        Class<?> values = of(type).values();
        return (values == List.class || values == Map.class ? describe(of(type).children().get(0)) : "")
                + values.getSimpleName();
    }

    /* Adds the class of each property to `values`: that of the elements for a list. */
    private String fields(Composition type, NodeSchema.ObjectNode object, String factory, boolean recursive,
            Map<String, Class<?>> values) {
        Map<String, String> properties = properties(type, object);
        List<String> members = new ArrayList<>();
        object.fields().forEach((key, field) -> {
            String property = properties.getOrDefault(key, key);
            TreeType<?> child = type.children().get(members.size());
            values.put(property, of(of(child).values() == List.class ? of(child).children().get(0) : child).values());
            String types = allowed(child, factory, recursive);
            String options = property.equals(key) ? "" : ", { key: " + TypeScriptSource.quoted(key) + " }";
            String call = (recursive ? "Recursive(" : "(") + types + options + ")";
            members.add(TypeScriptSource.property(property) + ": " + switch (field.kind()) {
                case IDENTIFIER -> factory + ".identifier";
                case OPTIONAL, FORBIDDEN -> factory + ".optional" + call;
                case REQUIRED -> options.isEmpty() ? types : factory + ".required" + call;
            });
        });
        return TypeScriptSource.block(members);
    }

    /* Returns the properties by stored key. A key that is missing is its own property. */
    static Map<String, String> properties(Composition type, NodeSchema.ObjectNode object) {
        Map<String, String> properties = new HashMap<>();
        if (RecordClass.isRecord(type.values())) {
            new RecordClass<>(type.values()).fields().forEach(field -> properties.put(field.key(), field.name()));
        }
        // A type that was composed by hand may have other fields than its record.
        if (!properties.keySet().equals(object.fields().keySet())) {
            return new HashMap<>();
        }
        // An identifier has no options, so its property is its key.
        object.fields().forEach((key, field) -> {
            if (field.kind() == FieldSchema.Kind.IDENTIFIER) {
                properties.remove(key);
            }
        });
        return properties;
    }

    private String factory(String scope) {
        String name = factories.get(scope);
        if (name == null) {
            name = "sf" + (factories.isEmpty() ? "" : factories.size() + 1);
            factories.put(scope, name);
            source.declare("const " + name + " = new " + source.imported("SchemaFactory") + "(" + scope + ");");
        }
        return name;
    }
}
