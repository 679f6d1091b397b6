package dev.thalweg.rules.internal;

import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.dds.tree.internal.EditedTree;
import dev.thalweg.dds.tree.internal.NodeAt;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.rules.NodeChange;
import dev.thalweg.rules.NodeState;
import dev.thalweg.rules.ValueChange;
import dev.thalweg.schema.Codec;
import dev.thalweg.schema.TreeType;
import dev.thalweg.schema.internal.Declarations;
import dev.thalweg.schema.internal.UnreadableValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The changes of one batch as values of a rule's type. Nothing is decoded until the rule asks for it. */
final class TypedChanges {
    private final DeclaredTypes types;
    private final BatchChanges batch;

    TypedChanges(DeclaredTypes types, BatchChanges batch) {
        this.types = types;
        this.batch = batch;
    }

    <N> List<NodeChange<N>> nodes(Class<N> nodes) {
        return new ArrayList<>(changed(nodes));
    }

    <V> List<ValueChange<V>> fields(Class<?> nodes, String field, Class<V> values) {
        types.requireField(nodes, field, values);
        List<ValueChange<V>> found = new ArrayList<>();
        for (ChangedNode<?> node : changed(nodes)) {
            State<?> before = node.before;
            State<?> after = node.after;
            if (node.tree.differ(before == null ? null : before.declared(field),
                    after == null ? null : after.declared(field))) {
                found.add(new ChangedValue<V>(node.part, node.id,
                        () -> before == null ? null : before.read(field, values),
                        () -> after == null ? null : after.read(field, values)));
            }
        }
        return found;
    }

    <V> List<ValueChange<V>> entries(String part, Class<V> values) {
        Codec<?> codec = types.codec(part);
        List<ValueChange<V>> found = new ArrayList<>();
        for (BatchChanges.Written written : batch.written) {
            // Longer paths lead into subdirectories, which have no type.
            for (Findings.Entry entry : written.name().equals(part) ? written.found().netEntries()
                    : List.<Findings.Entry>of()) {
                if (entry.path().size() <= 1) {
                    found.add(new ChangedValue<V>(part, entry.path().isEmpty() ? null : entry.path().get(0),
                            () -> decode(codec, entry.before(), values), () -> decode(codec, entry.after(), values)));
                }
            }
        }
        return found;
    }

    private <N> List<ChangedNode<N>> changed(Class<N> nodes) {
        types.requireNodes(nodes);
        List<ChangedNode<N>> found = new ArrayList<>();
        batch.trees.forEach((part, tree) -> {
            for (EditedTree.Pair pair : types.root(part) == null ? List.<EditedTree.Pair>of() : tree.pairs()) {
                State<N> before = state(part, pair.before(), nodes);
                State<N> after = state(part, pair.after(), nodes);
                if (before != null && after != null && !Objects.equals(before.id(), after.id())) {
                    // A rule that protects an identifier must see the node under the old and under the new one.
                    found.add(new ChangedNode<>(part, before.id(), before, null, false, tree.edited));
                    found.add(new ChangedNode<>(part, after.id(), null, after, false, tree.edited));
                } else if (before != null || after != null) {
                    found.add(new ChangedNode<>(part, (after != null ? after : Objects.requireNonNull(before)).id(),
                            before, after, pair.moved(), tree.edited));
                }
            }
        });
        return found;
    }

    private <N> @Nullable State<N> state(String part, @Nullable NodeAt node, Class<N> nodes) {
        TreeType<?> type = node == null ? null : typeOf(part, node);
        return node == null || type == null || !nodes.isAssignableFrom(Declarations.get().values(type)) ? null
                : new State<>(part, node, type, nodes);
    }

    /* Null for a node that the type does not know, and below it. */
    private @Nullable TreeType<?> typeOf(String part, NodeAt node) {
        List<NodeAt> upwards = new ArrayList<>();
        for (NodeAt at = node; at != null; at = at.parent()) {
            upwards.add(at);
        }
        TreeType<?> type = types.root(part);
        for (int i = upwards.size() - 1; i >= 0 && type != null; i--) {
            type = Declarations.get().variant(type, upwards.get(i).current());
            type = type == null || i == 0 ? type : Declarations.get().child(type, upwards.get(i - 1).key());
        }
        return type;
    }

    private static <V> @Nullable V decode(Codec<?> codec, @Nullable JsonValue json, Class<V> values) {
        Object value;
        try {
            value = json == null ? null : codec.decode(json, "value");
        } catch (ProtocolException | RuntimeException unreadable) {
            return null;
        }
        return values.cast(value);
    }

    private record ChangedNode<N>(String part, @Nullable String id, @Nullable State<N> before, @Nullable State<N> after,
            boolean moved, EditedTree tree) implements NodeChange<N> {}

    private final class ChangedValue<V> implements ValueChange<V> {
        private final String part;
        private final @Nullable String id;
        private final Supplier<@Nullable V> before;
        private final Supplier<@Nullable V> after;

        ChangedValue(String part, @Nullable String id, Supplier<@Nullable V> before, Supplier<@Nullable V> after) {
            this.part = part;
            this.id = id;
            this.before = before;
            this.after = after;
        }

        @Override
        public String part() {
            return part;
        }

        @Override
        public @Nullable String id() {
            return id;
        }

        @Override
        public @Nullable V before() {
            batch.requireCurrent(part);
            return before.get();
        }

        @Override
        public @Nullable V after() {
            batch.requireCurrent(part);
            return after.get();
        }
    }

    private final class State<N> implements NodeState<N> {
        private final String part;
        private final NodeAt at;
        private final TreeType<?> type;
        private final Class<N> nodes;

        State(String part, NodeAt at, TreeType<?> type, Class<N> nodes) {
            this.part = part;
            this.at = at;
            this.type = type;
            this.nodes = nodes;
        }

        @Override
        public @Nullable String id() {
            // Unlike the stored schema, the rule's type cannot be changed by the author.
            NodeAt node = node();
            String key = Declarations.get().identifier(type);
            return key == null ? node.identifier() : read(key, String.class);
        }

        @Override
        public List<String> path() {
            return node().path();
        }

        @Override
        public N value() {
            TreeNode content = node().content();
            try {
                return nodes.cast(type.read(content));
            } catch (UnreadableValue e) {
                // The copy of an earlier state does not know where it was.
                throw content == at.current() ? e : e.below(at.path());
            }
        }

        @Override
        public <V> @Nullable V get(String field, Class<V> values) {
            types.requireField(nodes, field, values);
            return read(field, values);
        }

        @Override
        public int size(String field) {
            types.requireField(nodes, field, Object.class);
            NodeAt child = declared(field);
            return child == null ? 0 : child.size();
        }

        @Override
        public <A> @Nullable NodeState<A> ancestor(Class<A> wanted) {
            types.requireNodes(wanted);
            State<A> found = null;
            for (NodeAt above = node().parent(); above != null && found == null; above = above.parent()) {
                found = state(part, above, wanted);
            }
            return found;
        }

        /* Of the records of a sealed interface, only some may have the field. */
        @Nullable
        NodeAt declared(String field) {
            String key = Declarations.get().key(type, field);
            return Declarations.get().child(type, key) == null ? null : node().child(key);
        }

        <V> @Nullable V read(String field, Class<V> values) {
            NodeAt child = declared(field);
            TreeType<?> childType = Declarations.get().child(type, Declarations.get().key(type, field));
            Object value;
            try {
                value = child == null || childType == null ? null : childType.read(child.content());
            } catch (RuntimeException unreadable) {
                return null;
            }
            return values.cast(value);
        }

        private NodeAt node() {
            batch.requireCurrent(part);
            return at;
        }
    }
}
