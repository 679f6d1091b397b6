package dev.thalweg.dds.tree;

import dev.thalweg.dds.tree.internal.SchemaFormat;
import dev.thalweg.dds.tree.internal.SchemaRules;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The schema that is stored in a tree. Types refer to each other by name, so they can be recursive. Fluid's
 * {@code SchemaFactory} names a type {@code scope.name}.
 *
 * @param root  what the root may be
 * @param nodes the node types by name; copied, and the leaf types that are referred to are added
 */
public record TreeSchema(FieldSchema root, Map<String, NodeSchema> nodes) {
    /** The type of strings. */
    public static final String STRING = "com.fluidframework.leaf.string";
    /** The type of finite numbers. */
    public static final String NUMBER = "com.fluidframework.leaf.number";
    /** The type of booleans. */
    public static final String BOOLEAN = "com.fluidframework.leaf.boolean";
    /** The type of null. */
    public static final String NULL = "com.fluidframework.leaf.null";
    /** The type of {@linkplain dev.thalweg.dds.Handle handles}. */
    public static final String HANDLE = "com.fluidframework.leaf.handle";

    /** The schema of a tree that is not initialized. */
    public static final TreeSchema EMPTY = new TreeSchema(new FieldSchema(FieldSchema.Kind.FORBIDDEN, List.of()),
            Map.of());

    /**
     * Creates a schema.
     *
     * @throws IllegalArgumentException if it refers to a type that it does not define
     */
    public TreeSchema {
        nodes = SchemaRules.complete(root, nodes);
    }

    /**
     * Reads a schema in Fluid's format, version 1 or 2.
     *
     * @throws ProtocolException if it is invalid
     */
    public static TreeSchema read(JsonValue json) throws ProtocolException {
        return SchemaFormat.read(json);
    }

    /** Returns the schema in Fluid's format, version 1. */
    public JsonObject toJson() {
        return SchemaFormat.write(this);
    }

    /**
     * Returns what another schema allows and this one does not, for people, or null if there is nothing. A tree can be
     * upgraded from the other schema to this one in that case.
     */
    public @Nullable String missingFrom(TreeSchema other) {
        return SchemaRules.missing(this, other);
    }
}
