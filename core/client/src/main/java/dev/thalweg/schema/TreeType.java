package dev.thalweg.schema;

import dev.thalweg.dds.Handle;
import dev.thalweg.dds.tree.FieldSchema;
import dev.thalweg.dds.tree.NodeSchema;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.dds.tree.TreeSchema;
import dev.thalweg.dds.tree.internal.Contents;
import dev.thalweg.dds.tree.internal.SchemaRules;
import dev.thalweg.dds.tree.internal.UnnamedTypes;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonValue;
import dev.thalweg.schema.internal.UnreadableValue;
import dev.thalweg.schema.internal.ValuePart;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The nodes of a {@link dev.thalweg.dds.tree.SharedTree} that represent the values of a Java type. It has their schema,
 * and converts in both directions. On the JVM, {@code dev.thalweg.jvm.tree.TreeTypes} derives it from records. Without
 * reflection, it is composed like this:
 *
 * <pre>{@code
 * static final TreeType<Note> NOTE = TreeType.object("board.Note", Note.class, fields -> {
 *     var text = fields.required("text", TreeType.STRING, Note::text);
 *     var votes = fields.required("votes", TreeType.unnamedArray("board", TreeType.STRING), Note::votes);
 *     return node -> new Note(text.apply(node), votes.apply(node));
 * });
 * }</pre>
 *
 * <p>Names include their scope, like {@code board.Note} for the type {@code Note} of Fluid's
 * {@code new SchemaFactory("board")}. Instances can be shared between threads.
 *
 * @param <T> the values, which should be immutable and have an {@code equals} method
 */
public abstract class TreeType<T> {
    /** Strings. */
    public static final TreeType<String> STRING = leaf(String.class, Codecs.STRING, TreeSchema.STRING);

    /** Finite numbers. */
    public static final TreeType<Double> NUMBER = leaf(Double.class, Codecs.NUMBER, TreeSchema.NUMBER);

    /** Booleans. */
    public static final TreeType<Boolean> BOOL = leaf(Boolean.class, Codecs.BOOL, TreeSchema.BOOLEAN);

    /** Handles of other data structures and of attachments. */
    public static final TreeType<Handle> HANDLE = leaf(Handle.class,
            Codecs.JSON.mapped(json -> Objects.requireNonNull(Handle.read(json)), Handle::toJson), TreeSchema.HANDLE);

    /** Any leaf: a string, a number, a boolean, null or a handle. */
    public static final TreeType<JsonValue> LEAF = leaf(JsonValue.class, Codecs.JSON, TreeSchema.STRING,
            TreeSchema.NUMBER, TreeSchema.BOOLEAN, TreeSchema.NULL, TreeSchema.HANDLE);

    final Class<?> valueClass;
    /** The names of the node types that a value can have. */
    final List<String> names;

    TreeType(Class<?> valueClass, List<String> names) {
        this.valueClass = valueClass;
        this.names = List.copyOf(names);
    }

    /**
     * Declares the fields of an object. Each method returns the function that reads the field of a node.
     *
     * @param <O> the objects
     */
    public static final class Fields<O> {
        final List<ObjectTreeType.Member<O, ?>> members = new ArrayList<>();
        final Map<String, String> aliases = new LinkedHashMap<>();

        Fields() {}

        /**
         * Lets {@link TypedNode} and rules find a field by another name as well, unless a field has that name as its
         * key.
         */
        public void alias(String name, String key) {
            aliases.put(name, key);
        }

        /** Declares a field that always has a value. */
        public <V> Function<TreeNode, V> required(String key, TreeType<V> type, Function<? super O, V> getter) {
            return add(new ObjectTreeType.Member<O, V>(key, FieldSchema.Kind.REQUIRED, type, getter::apply))::require;
        }

        /** Declares a field that is empty if its value is null. */
        public <V> Function<TreeNode, @Nullable V> optional(String key, TreeType<V> type,
                Function<? super O, @Nullable V> getter) {
            return add(new ObjectTreeType.Member<O, V>(key, FieldSchema.Kind.OPTIONAL, type, getter::apply))::read;
        }

        /** Declares a string that never changes. A new node gets a UUID if the value is null. */
        public Function<TreeNode, String> identifier(String key, Function<? super O, @Nullable String> getter) {
            return add(new ObjectTreeType.Member<O, String>(key, FieldSchema.Kind.IDENTIFIER, STRING,
                    getter::apply))::require;
        }

        private <V> ObjectTreeType.Member<O, V> add(ObjectTreeType.Member<O, V> member) {
            for (ObjectTreeType.Member<O, ?> other : members) {
                if (other.key().equals(member.key())) {
                    throw new IllegalArgumentException("two fields have the key \"" + member.key() + "\"");
                }
            }
            members.add(member);
            return member;
        }
    }

    /**
     * Returns a type of leaves whose values a codec converts.
     *
     * @param leaves the leaf types in {@link TreeSchema} that the codec writes, such as {@link TreeSchema#NUMBER}
     */
    public static <T> TreeType<T> leaf(Class<T> values, Codec<T> codec, String... leaves) {
        return new LeafTreeType<>(values, codec, List.of(leaves));
    }

    /**
     * Returns a type of objects.
     *
     * @param declaration declares the fields, and returns the function that makes a value of a node. It is called when
     *                    the type is first used, so it can refer to this type and to types that are defined later
     */
    public static <O> TreeType<O> object(String name, Class<O> values,
            Function<Fields<O>, Function<TreeNode, O>> declaration) {
        return new ObjectTreeType<>(name, values, declaration);
    }

    /** Returns a type of arrays with a name, like Fluid's {@code array(name, elements)}. */
    public static <E> TreeType<List<E>> array(String name, TreeType<E> elements) {
        return new ArrayTreeType<>(name, elements);
    }

    /**
     * Returns a type of arrays that is named after its elements, like Fluid's {@code array(elements)}. It also stands
     * for an unnamed array that another release has declared with other elements. The same holds for maps.
     */
    public static <E> TreeType<List<E>> unnamedArray(String scope, TreeType<E> elements) {
        return array(scope + ".Array" + elements.suffix(), elements);
    }

    /** Returns a type of maps with a name, like Fluid's {@code map(name, values)} and {@code record(name, values)}. */
    public static <V> TreeType<Map<String, V>> map(String name, TreeType<V> values) {
        return new MapTreeType<>(name, values);
    }

    /** Returns a type of maps that is named after its values, like Fluid's {@code map(values)}. */
    public static <V> TreeType<Map<String, V>> unnamedMap(String scope, TreeType<V> values) {
        return map(scope + ".Map" + values.suffix(), values);
    }

    /**
     * Returns a type whose values have one of several types. The class of a value selects its type.
     *
     * @throws IllegalArgumentException if two of them have the same name or class
     */
    public static <T> TreeType<T> oneOf(Class<T> values, List<TreeType<? extends T>> types) {
        return new UnionTreeType<>(values, types);
    }

    /**
     * Returns the schema of a tree whose root has this type.
     *
     * @throws IllegalArgumentException if two different types have the same name
     */
    public final TreeSchema schema() {
        Map<String, NodeSchema> nodes = new LinkedHashMap<>();
        List<TreeType<?>> found = new ArrayList<>();
        found.add(this);
        for (int i = 0; i < found.size(); i++) {
            TreeType<?> type = found.get(i);
            NodeSchema node = type.nodeSchema();
            NodeSchema other = node == null ? null : nodes.put(type.names.get(0), node);
            if (other == null) {
                found.addAll(type.parts());
            } else if (!other.equals(node)) {
                throw new IllegalArgumentException("two different types have the name " + type.names.get(0));
            }
        }
        return new TreeSchema(new FieldSchema(FieldSchema.Kind.REQUIRED, names), nodes);
    }

    /**
     * Returns the content of a new node for a value.
     *
     * @throws IllegalArgumentException if a part of the value is null or cannot be stored
     */
    public final TreeContent content(T value) {
        return checkedContent(value);
    }

    /**
     * Returns the value of a node and its descendants. Fields that this type does not declare are left out.
     *
     * @throws IllegalStateException if the node or a descendant does not have a type that this one declares
     */
    public final T read(TreeNode node) {
        requireFits(node);
        return decode(node);
    }

    @Override
    public final String toString() {
        return SchemaRules.readable(String.join(" or ", names));
    }

    abstract TreeContent encode(T value);

    abstract T decode(TreeNode node);

    /** Returns the definition of this type's only name, or null for leaves and unions. */
    @Nullable
    NodeSchema nodeSchema() {
        return null;
    }

    /** Returns the types that this one refers to. */
    List<TreeType<?>> parts() {
        return List.of();
    }

    /** Returns the type of the child under a key, or of the elements if the key is null; null if there is none. */
    @Nullable
    TreeType<?> child(@Nullable String key) {
        return null;
    }

    /** Returns the stored key of a field that a program names by its key or by an alias. */
    String key(String name) {
        return name;
    }

    /** Returns the type that is no union and represents a node, or null if there is none. */
    @Nullable
    TreeType<? extends T> variant(TreeNode node) {
        return fits(node) ? this : null;
    }

    /**
     * Returns the type that is no union and represents a value.
     *
     * @throws IllegalArgumentException if there is none
     */
    TreeType<?> variantOf(@Nullable Object value) {
        if (!valueClass.isInstance(value)) {
            throw new IllegalArgumentException(value + " is not a value of " + this);
        }
        return this;
    }

    /** Returns the kind of the values; not for unions. */
    ValuePart.Kind kind() {
        return ValuePart.Kind.LEAF;
    }

    /** Returns the fields or entries that a value has, by their keys. */
    Map<String, ?> members(Object value) {
        return Map.of();
    }

    /** Returns the key of the first identifier field, or null. */
    @Nullable
    String identifier() {
        return null;
    }

    final TreeContent checkedContent(@Nullable Object value) {
        if (value == null || !valueClass.isInstance(value)) {
            throw new IllegalArgumentException(value + " is not a value of " + this);
        }
        return encode(cast(value));
    }

    /** Must be called with an instance of {@link #valueClass}. */
    @SuppressWarnings("unchecked")
    final T cast(Object value) {
        return (T) value;
    }

    final void requireFits(TreeNode node) {
        if (!fits(node)) {
            TreeNode parent = node.parent();
            throw UnreadableValue.of(node, (parent == null ? "the node"
                    : "the node at " + Contents.where(parent.type(), node.key())) + " has the type "
                    + SchemaRules.readable(node.type()) + ", but the program expects " + this);
        }
    }

    private boolean fits(TreeNode node) {
        return UnnamedTypes.find(node.type(), names) != null;
    }

    private String suffix() {
        List<String> sorted = new ArrayList<>(names);
        Collections.sort(sorted);
        return "<" + JsonArray.ofStrings(sorted).toJson() + ">";
    }
}
