package dev.thalweg.restore.internal;

import dev.thalweg.dds.tree.FieldSchema;
import dev.thalweg.dds.tree.NodeSchema;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.dds.tree.internal.EditedTree;
import dev.thalweg.dds.tree.internal.NodeAt;
import dev.thalweg.json.JsonString;
import dev.thalweg.restore.internal.StructureRevert.Made;
import dev.thalweg.restore.internal.Writes.Role;
import dev.thalweg.schema.internal.Subsequence;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Divides the changes of a tree into writes to single fields, and to the presence and the place of single elements. */
/*
 * An edit can reach one result in several ways, such as by setting a field or by replacing the object around it, and
 * restores and links insert copies. So nodes have ids that outlast them. The id of a node under a key consists of its place and
 * its shape. The id of an element is its first node, and a copy inherits it: one with the same identifier or, without that,
 * with the same array and content.
 */
final class TreeWrites {
    /** The id of what has the root as its field. */
    static final Object TOP = new Object();

    /** What is written. */
    sealed interface Target {}

    record Field(Object owner, String key) implements Target {}

    record Presence(Object element) implements Target {}

    record Order(Object element) implements Target {}

    /** The id of a node under a key. */
    record Child(Field field, Object shape) {}

    /** What no edit of a node changes, unless it is a leaf. The shape of that is its value. */
    record Shape(String type, @Nullable String identifier) {}

    /**
     * A node as it was.
     *
     * @param key null for an element
     */
    record Version(Object id, @Nullable String key, TreeNode.Kind kind, Object shape, List<Version> children) {}

    /** The value of an {@link Order}. */
    record Location(Object array, int index) {}

    /**
     * What a chosen write has replaced.
     *
     * @param siblings the ids of all elements of its array
     */
    record Former(Version node, @Nullable Location location, List<Object> siblings) {}

    /**
     * A node before or after an edit.
     *
     * @param row    the nearest element above it that the same change covers
     * @param listed whether the change is that of this very element
     */
    private record Entry(Former state, Work work, Role role, @Nullable Object row, boolean listed) {}

    /** The targets of chosen writes. */
    final Set<Target> chosen = new LinkedHashSet<>();
    private final Map<Target, Writes<Former>> writes = new HashMap<>();
    /* The ids of the elements that have been removed or are copies, and the latest nodes for the ids of the latter. */
    private final Map<TreeNode, Object> ids = new HashMap<>();
    private final Map<Object, TreeNode> nodes = new HashMap<>();
    /* The ids of removed elements, by what their copies would have. */
    private final Map<Object, ArrayDeque<Object>> removed = new HashMap<>();

    /** Returns the writes to a target, which may be none. */
    Writes<Former> of(Target target) {
        Writes<Former> found = writes.get(target);
        return found == null ? new Writes<>() : found;
    }

    /** Returns the id of an element. */
    Object id(TreeNode element) {
        return ids.getOrDefault(element, element);
    }

    /** Returns the node that an element has now, or null if it is not in the document. */
    @Nullable
    TreeNode node(Object element) {
        TreeNode node = nodes.getOrDefault(element, (TreeNode) element);
        return node.status() == TreeNode.Status.IN_DOCUMENT ? node : null;
    }

    static Object shape(TreeNode node) {
        if (node.kind() == TreeNode.Kind.LEAF) {
            return node.value();
        } else if (node.tree().schema().nodes().get(node.type()) instanceof NodeSchema.ObjectNode object) {
            for (Map.Entry<String, FieldSchema> field : object.fields().entrySet()) {
                if (field.getValue().kind() == FieldSchema.Kind.IDENTIFIER
                        && node.value(field.getKey()) instanceof JsonString identifier) {
                    return new Shape(node.type(), identifier.value());
                }
            }
        }
        return new Shape(node.type(), null);
    }

    private static Object shape(NodeAt at) {
        TreeNode node = at.current();
        return node.kind() == TreeNode.Kind.LEAF ? node.value() : new Shape(node.type(), at.identifier());
    }

    private Object id(@Nullable NodeAt at) {
        String key = at == null ? null : at.key();
        return at == null ? TOP
                : key == null ? id(at.current()) : new Child(new Field(id(at.parent()), key), shape(at));
    }

    /** Receives the changes of one edit. */
    void follow(List<Made> changes) {
        Edit edit = new Edit(changes.stream().anyMatch(made -> !made.chosen().isEmpty()));
        for (Made made : changes) {
            edit.read(made, true);
        }
        for (Made made : changes) {
            edit.read(made, false);
        }
        edit.compare();
    }

    private final class Edit {
        private final Map<Target, Entry> before = new LinkedHashMap<>();
        private final Map<Target, Entry> after = new LinkedHashMap<>();
        private final Map<Object, List<Object>> siblings = new HashMap<>();
        /* Only the writes of such an edit need their siblings. Either change of a move can be the chosen one. */
        private final boolean hasChosen;

        Edit(boolean hasChosen) {
            this.hasChosen = hasChosen;
        }

        void read(Made made, boolean earlier) {
            EditedTree tree = made.source().tree();
            NodeAt node = tree == null ? null : changed(tree, made, earlier);
            if (tree == null || node == null) {
                return;
            }
            NodeAt parent = node.parent();
            Object owner = id(parent);
            List<String> path = made.source().path();
            boolean isElement = node.key() == null;
            List<Object> around = isElement && earlier && parent != null && hasChosen
                    ? siblings.computeIfAbsent(owner,
                            absent -> parent.children().stream().map(each -> id(each.current())).toList())
                    : List.of();
            Version version = version(node, owner, earlier);
            add(earlier ? before : after, new Former(version,
                    isElement ? new Location(owner, Integer.parseInt(path.get(path.size() - 1))) : null, around), owner,
                    made.work(), made.chosen(), tree.isDerived(node) ? Role.DERIVED : Role.LATER, null, true);
        }

        private static @Nullable NodeAt changed(EditedTree tree, Made made, boolean earlier) {
            List<String> path = made.source().path();
            return switch (made.change().kind()) {
                case SET -> earlier ? tree.replacedAt(path) : tree.at(path);
                case INSERT -> earlier ? null : tree.at(path);
                case REMOVE -> {
                    NodeAt element = earlier ? tree.leftAt(path) : null;
                    yield earlier && element == null ? tree.replacedAt(path) : element;
                }
                case MOVE -> earlier != (made.change().after() == null) ? null
                        : earlier ? tree.leftAt(path) : tree.at(path);
                case FORMAT, INTERVAL, SCHEMA, OTHER -> null;
            };
        }

        private Version version(NodeAt node, Object owner, boolean earlier) {
            String key = node.key();
            Object shape = shape(node);
            Object id = key != null ? new Child(new Field(owner, key), shape)
                    : earlier ? leave(node, owner, shape) : arrive(node, owner, shape);
            List<Version> children = new ArrayList<>(0);
            node.children().forEach(child -> children.add(version(child, id, earlier)));
            return new Version(id, key, node.current().kind(), shape, children);
        }

        private Object leave(NodeAt element, Object array, Object shape) {
            TreeNode node = element.current();
            Object id = id(node);
            if (node.status() != TreeNode.Status.IN_DOCUMENT) {
                ids.put(node, id);
                removed.computeIfAbsent(likeness(element, array, shape), absent -> new ArrayDeque<>(1)).add(id);
            }
            return id;
        }

        private Object arrive(NodeAt element, Object array, Object shape) {
            TreeNode node = element.current();
            ArrayDeque<Object> originals = removed.isEmpty() || ids.containsKey(node)
                    || before.containsKey(new Presence(node)) ? null : removed.get(likeness(element, array, shape));
            while (originals != null && !originals.isEmpty() && !ids.containsKey(node)) {
                Object original = originals.remove();
                if (node(original) == null) {
                    ids.put(node, original);
                }
            }
            if (ids.containsKey(node)) {
                nodes.put(id(node), node);
            }
            return id(node);
        }

        private static Object likeness(NodeAt element, Object array, Object shape) {
            return shape instanceof Shape object && object.identifier != null ? shape
                    : List.of(array, element.content().toJson());
        }

        /** @param others the role of what is not chosen */
        private void add(Map<Target, Entry> entries, Former state, Object owner, Work work, List<List<String>> paths,
                Role others, @Nullable Object row, boolean listed) {
            Version node = state.node;
            // The changes of inner elements come first.
            entries.putIfAbsent(node.key == null ? new Presence(node.id) : new Field(owner, node.key),
                    new Entry(state, work, paths.contains(List.of()) ? Role.CHOSEN : others, row, listed));
            boolean isArray = node.kind == TreeNode.Kind.ARRAY;
            List<Object> elements = isArray ? node.children.stream().map(Version::id).toList() : List.of();
            for (int i = 0; i < node.children.size(); i++) {
                Version child = node.children.get(i);
                String key = child.key == null ? Integer.toString(i) : child.key;
                add(entries, new Former(child, isArray ? new Location(node.id, i) : null, elements), node.id,
                        work.below(key, child.shape instanceof Shape shape ? shape.identifier : null),
                        ChosenChanges.below(paths, key), others, node.key == null ? node.id : row, false);
            }
        }

        void compare() {
            Set<Target> targets = new LinkedHashSet<>(before.keySet());
            targets.addAll(after.keySet());
            for (Target target : targets) {
                Entry old = before.get(target);
                Entry now = after.get(target);
                Object from = value(target, old);
                Object to = value(target, now);
                if (!Objects.equals(from, to)) {
                    write(target, old, now, from, to);
                }
            }
            compareOrder();
        }

        private static @Nullable Object value(Target target, @Nullable Entry entry) {
            return entry == null ? null : target instanceof Field ? entry.state.node.shape : true;
        }

        /* Of the elements that stay in a replaced array, as few as possible count as moved. */
        private void compareOrder() {
            Map<Object, List<Presence>> staying = new LinkedHashMap<>();
            after.forEach((target, now) -> {
                Entry old = before.get(target);
                if (old != null && target instanceof Presence element) {
                    Object array = location(now).array;
                    if (old.listed || now.listed || !location(old).array.equals(array)) {
                        move(element);
                    } else {
                        staying.computeIfAbsent(array, absent -> new ArrayList<>()).add(element);
                    }
                }
            });
            for (List<Presence> elements : staying.values()) {
                boolean[] stays = Subsequence.increasing(
                        elements.stream().mapToInt(element -> location(before.get(element)).index).toArray());
                for (int i = 0; i < stays.length; i++) {
                    if (!stays[i]) {
                        move(elements.get(i));
                    }
                }
            }
        }

        private static Location location(@Nullable Entry entry) {
            return Objects.requireNonNull(Objects.requireNonNull(entry).state.location);
        }

        private void move(Presence element) {
            Entry old = before.get(element);
            Entry now = after.get(element);
            write(new Order(element.element), old, now, location(old), location(now));
        }

        private void write(Target target, @Nullable Entry old, @Nullable Entry now, @Nullable Object from,
                @Nullable Object to) {
            Entry entry = Objects.requireNonNull(now == null ? old : now);
            Role role = old != null && old.role == Role.CHOSEN ? Role.CHOSEN : entry.role;
            if (role == Role.CHOSEN && !(target instanceof Order) && entry.row != null
                    && before.containsKey(new Presence(entry.row)) != after.containsKey(new Presence(entry.row))) {
                role = Role.IMPLIED;
            } else if (role == Role.CHOSEN) {
                chosen.add(target);
            }
            writes.computeIfAbsent(target, absent -> new Writes<>()).add(entry.work, role, from, to,
                    role == Role.CHOSEN && old != null ? old.state : null);
        }
    }
}
