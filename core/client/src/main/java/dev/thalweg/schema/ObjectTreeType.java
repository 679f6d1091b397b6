package dev.thalweg.schema;

import dev.thalweg.dds.tree.FieldSchema;
import dev.thalweg.dds.tree.NodeSchema;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.schema.internal.UnreadableValue;
import dev.thalweg.schema.internal.ValuePart;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Values that are stored as objects. */
final class ObjectTreeType<O> extends TreeType<O> {
    private final String name;
    private final Function<Fields<O>, Function<TreeNode, O>> declaration;
    /* Immutable, so threads that race for it do no harm. */
    private @Nullable Declared<O> declared;

    private record Declared<O>(List<Member<O, ?>> members, Map<String, String> aliases, Function<TreeNode, O> make) {}

    /** A field. */
    record Member<O, V>(String key, FieldSchema.Kind kind, TreeType<V> type, Function<O, @Nullable V> getter) {
        @Nullable
        V read(TreeNode node) {
            TreeNode child = node.get(key);
            return child == null ? null : type.read(child);
        }

        V require(TreeNode node) {
            V value = read(node);
            if (value == null) {
                throw UnreadableValue.of(node, "the node of type " + node.type() + " has no \"" + key + "\"");
            }
            return value;
        }
    }

    ObjectTreeType(String name, Class<O> values, Function<Fields<O>, Function<TreeNode, O>> declaration) {
        super(values, List.of(name));
        this.name = name;
        this.declaration = declaration;
    }

    @Override
    TreeContent encode(O value) {
        Map<String, TreeContent> fields = new LinkedHashMap<>();
        members(value).forEach(
                (key, child) -> fields.put(key, Objects.requireNonNull(child(key)).checkedContent(child)));
        return new TreeContent.Fields(name, fields);
    }

    @Override
    O decode(TreeNode node) {
        Function<TreeNode, O> make = declared().make();
        try {
            return make.apply(node);
        } catch (UnreadableValue e) {
            throw e;
        } catch (RuntimeException e) {
            // Programs catch the exceptions of their own constructors, so it keeps its class.
            if (e.getSuppressed().length == 0) {
                e.addSuppressed(UnreadableValue.of(node, String.valueOf(e.getMessage())));
            }
            throw e;
        }
    }

    @Override
    NodeSchema nodeSchema() {
        Map<String, FieldSchema> fields = new LinkedHashMap<>();
        for (Member<O, ?> member : declared().members()) {
            fields.put(member.key(), new FieldSchema(member.kind(), member.type().names));
        }
        return new NodeSchema.ObjectNode(fields);
    }

    @Override
    List<TreeType<?>> parts() {
        List<TreeType<?>> parts = new ArrayList<>();
        for (Member<O, ?> member : declared().members()) {
            parts.add(member.type());
        }
        return parts;
    }

    @Override
    @Nullable
    TreeType<?> child(@Nullable String key) {
        for (Member<O, ?> member : declared().members()) {
            if (member.key().equals(key)) {
                return member.type();
            }
        }
        return null;
    }

    @Override
    String key(String name) {
        return child(name) != null ? name : declared().aliases().getOrDefault(name, name);
    }

    @Override
    ValuePart.Kind kind() {
        return ValuePart.Kind.RECORD;
    }

    @Override
    Map<String, Object> members(Object value) {
        Map<String, Object> children = new LinkedHashMap<>();
        for (Member<O, ?> member : declared().members()) {
            Object child = member.getter().apply(cast(value));
            if (child != null) {
                children.put(member.key(), child);
            } else if (member.kind() == FieldSchema.Kind.REQUIRED) {
                throw new IllegalArgumentException("\"" + member.key() + "\" in " + name + " is required");
            }
        }
        return children;
    }

    @Override
    @Nullable
    String identifier() {
        for (Member<O, ?> member : declared().members()) {
            if (member.kind() == FieldSchema.Kind.IDENTIFIER) {
                return member.key();
            }
        }
        return null;
    }

    private Declared<O> declared() {
        Declared<O> known = declared;
        if (known == null) {
            Fields<O> fields = new Fields<>();
            Function<TreeNode, O> make = declaration.apply(fields);
            known = new Declared<>(List.copyOf(fields.members), fields.aliases, make);
            declared = known;
        }
        return known;
    }
}
