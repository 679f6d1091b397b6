package dev.thalweg.schema;

import dev.thalweg.container.Container;
import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.tree.FieldSchema;
import dev.thalweg.dds.tree.NodeSchema;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.protocol.internal.Reasons;
import dev.thalweg.protocol.internal.Rejection;
import dev.thalweg.schema.internal.Declarations;
import dev.thalweg.schema.internal.TypeCheck;
import dev.thalweg.schema.internal.UnreadableValue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The types that a {@link DocumentType} declares for its parts. */
final class PartTypes<T> implements TypeCheck<T> {
    /* A constructor needs all values below its node, so only those of small nodes run for each edit inside them. */
    private static final int MAX_CONSTRUCTED_NODES = 100;

    private final Map<String, Declarations.Part> parts = new LinkedHashMap<>();
    private final Function<Container, T> view;

    /** A node that its type cannot read, although it can read all children. */
    private record Unreadable(TreeNode node, List<String> path, RuntimeException cause) {}

    PartTypes(List<Declarations.Part> declared, Function<Container, T> view) {
        declared.forEach(part -> parts.put(part.key(), part));
        this.view = view;
    }

    static boolean has(Container container, String key, ChannelType<?> type) {
        SharedObject<?, ?> object = container.initialObjects().get(key);
        return object != null && url(object.type()).equals(url(type));
    }

    @Override
    public T in(Container container) {
        return view.apply(container);
    }

    @Override
    public @Nullable Rejection missing(Set<String> present) {
        List<String> missing = new ArrayList<>(parts.keySet());
        missing.removeIf(present::contains);
        return missing.isEmpty() || missing.size() < parts.size() ? null
                : new Rejection(Reasons.failed("the document lacks the part " + String.join(", ", missing)), null,
                        null);
    }

    @Override
    public @Nullable Rejection structure(String part, SharedObject<?, ?> object) {
        Declarations.Part declared = parts.get(part);
        ChannelType<?> type = declared == null ? null : declared.type();
        return type == null || url(type).equals(url(object.type())) ? null
                : new Rejection(Reasons.otherPartType(part, url(type), url(object.type())),
                        part, Rejection.INVALID_VALUE);
    }

    @Override
    public @Nullable Rejection value(String part, List<String> path, JsonValue value) {
        Declarations.Part declared = parts.get(part);
        Codec<?> codec = declared == null ? null : declared.codec();
        try {
            // Longer paths lead into subdirectories, which have no type.
            Object _ = codec == null || path.size() > 1 ? null
                    : codec.decode(value, UnreadableValue.field(part, path));
            return null;
        } catch (ProtocolException | RuntimeException e) {
            return invalid(part, path, value, e);
        }
    }

    @Override
    public @Nullable Rejection node(String part, SharedTree tree, List<String> path, boolean whole,
            Set<Object> checked) {
        Declarations.Part declared = parts.get(part);
        TreeType<?> type = declared == null ? null : declared.root();
        TreeNode node = tree.root();
        List<TreeNode> above = new ArrayList<>();
        List<TreeType<?>> aboveTypes = new ArrayList<>();
        boolean required = true;
        for (String key : path) {
            // Below a node that the type does not know, it has no expectations.
            TreeType<?> owner = type == null || node == null ? null : type.variant(node);
            if (owner == null || node == null || node.kind() == TreeNode.Kind.LEAF) {
                return null;
            }
            above.add(node);
            aboveTypes.add(owner);
            boolean array = node.kind() == TreeNode.Kind.ARRAY;
            type = owner.child(array ? null : key);
            node = array ? node.get(Integer.parseInt(key)) : node.get(key);
            required = node == null && requires(owner, key);
        }
        if (type == null) {
            return null;
        }
        if (node == null && required) {
            String field = UnreadableValue.field(part, path);
            return new Rejection(Reasons.missingValue(field), field, Rejection.INVALID_VALUE);
        }
        Unreadable found = node == null || !whole ? null : unreadable(type, node, path);
        int outer = above.size();
        while (outer > 0 && budget(above.get(outer - 1), MAX_CONSTRUCTED_NODES) >= 0) {
            outer--;
        }
        if (found == null && outer < above.size() && checked.add(above.get(outer))) {
            Unreadable around = unreadable(aboveTypes.get(outer), above.get(outer), path.subList(0, outer));
            // A value that was wrong before this edit must not prevent the edits next to it.
            found = around != null && above.contains(around.node) ? around : null;
        }
        return found == null ? null : invalid(part, found.path, found.node.toJson(), found.cause);
    }

    private static boolean requires(TreeType<?> owner, String key) {
        FieldSchema field = owner.nodeSchema() instanceof NodeSchema.ObjectNode object ? object.fields().get(key)
                : null;
        return field != null && field.kind() != FieldSchema.Kind.OPTIONAL;
    }

    /* Returns what is left of a number of nodes after counting a subtree, or a negative number. */
    private static int budget(TreeNode node, int nodes) {
        if (node.kind() == TreeNode.Kind.LEAF || node.size() >= nodes) {
            return node.kind() == TreeNode.Kind.LEAF ? nodes - 1 : -1;
        }
        int rest = nodes - 1;
        List<TreeNode> children = node.children();
        for (int i = 0; i < children.size() && rest >= 0; i++) {
            rest = budget(children.get(i), rest);
        }
        return rest;
    }

    private static @Nullable Unreadable unreadable(TreeType<?> type, TreeNode node, List<String> path) {
        try {
            Object _ = type.read(node);
            return null;
        } catch (RuntimeException e) {
            TreeType<?> owner = type.variant(node);
            List<TreeNode> children = node.children();
            for (int i = 0; owner != null && i < children.size(); i++) {
                String key = children.get(i).key();
                TreeType<?> childType = owner.child(key);
                List<String> longer = new ArrayList<>(path);
                longer.add(key == null ? Integer.toString(i) : key);
                Unreadable below = childType == null ? null : unreadable(childType, children.get(i), longer);
                if (below != null) {
                    return below;
                }
            }
            return new Unreadable(node, path, e);
        }
    }

    private static Rejection invalid(String part, List<String> path, JsonValue value, Exception cause) {
        String detail = cause instanceof UnreadableValue unreadable ? unreadable.detail() : cause.getMessage();
        String field = UnreadableValue.field(part, path);
        return new Rejection(Reasons.invalidValue(field, UnreadableValue.quote(value), detail), field,
                Rejection.INVALID_VALUE);
    }

    private static String url(ChannelType<?> type) {
        return type.attributes().type();
    }
}
