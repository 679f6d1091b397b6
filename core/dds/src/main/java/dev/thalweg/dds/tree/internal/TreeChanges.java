package dev.thalweg.dds.tree.internal;

import dev.thalweg.dds.Handle;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.internal.ChangeSink;
import dev.thalweg.dds.internal.ChangeSink.Kind;
import dev.thalweg.dds.internal.ChangeSink.Move;
import dev.thalweg.dds.internal.ChangeSink.Position;
import dev.thalweg.dds.internal.ChangeSink.Value;
import dev.thalweg.dds.internal.Describer;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.dds.tree.TreeSchema;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.platform.Subscription;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Describes the changes of a tree by comparing the places that a batch has changed. First come the elements that have
 * left their arrays, from the end of the document and with their earlier paths. Then come the new values, from the start
 * and with their current paths. So each path is right when the changes before it have been applied.
 */
public final class TreeChanges implements Describer {
    /** @param replaced the nodes of a changed field, entry or root; null for other changes */
    private record Found(Kind kind, Position at, Value before, Value after, @Nullable Move move,
            @Nullable Replaced replaced) {}

    private record Replaced(@Nullable NodeAt before, @Nullable NodeAt after) {
        Replaced children(String key) {
            return new Replaced(before == null ? null : before.child(key), after == null ? null : after.child(key));
        }

        @Nullable
        NodeAt latest() {
            return after == null ? before : after;
        }
    }

    private final TreeKernel kernel;
    private final Forest forest;
    private final Function<Node, TreeNode> wrap;
    private final ChangeSink sink;
    private Map<Place, @Nullable Node> journal = new LinkedHashMap<>();
    private StoredSchema schema;
    private @Nullable EditedTree finished;
    private Set<Place> derived = Set.of();

    TreeChanges(TreeKernel kernel, Forest forest, Function<Node, TreeNode> wrap, SharedObject<?, ?> tree,
            ChangeSink sink) {
        this.wrap = wrap;
        this.kernel = kernel;
        this.forest = forest;
        this.sink = sink;
        schema = storedSchema();
        kernel.journal.listener = ended -> ended.forEach((place, before) -> {
            if (!journal.containsKey(place)) {
                journal.put(place, before);
            }
        });
        // A tree keeps journals only while it has a listener.
        Subscription _ = tree.subscribe(event -> {});
    }

    /** Returns the nodes of the batch that has just been {@linkplain #finish finished}. Later calls find no change. */
    public EditedTree takeEdited() {
        EditedTree edited = finished == null ? new EditedTree(forest, new EarlierForest(forest, Map.of()), wrap)
                : finished;
        finished = null;
        return edited;
    }

    /** Notes that a link has computed all that the batch has changed so far. Such operations come first. */
    public void markDerived() {
        kernel.settle();
        // The journal of the forest ends only with the message.
        derived = forest.journal == null ? Set.of() : new HashSet<>(forest.journal.keySet());
    }

    /** Returns the nodes of the whole tree, as if one edit had added them. */
    public EditedTree whole() {
        Map<Place, @Nullable Node> empty = new LinkedHashMap<>();
        empty.put(forest.root, null);
        return new EditedTree(forest, new EarlierForest(forest, empty), wrap);
    }

    @Override
    public List<String> identifiers(Object place) {
        // Removed nodes can be their own ancestors.
        return place instanceof Node leaf && leaf.climb(null, true) == forest.top ? whole().after(leaf).identifiers()
                : List.of();
    }

    @Override
    public void finish() {
        kernel.settle();
        EarlierForest earlier = new EarlierForest(forest, journal);
        EditedTree tree = new EditedTree(forest, earlier, wrap);
        finished = tree;
        tree.derived = derived;
        derived = Set.of();
        journal = new LinkedHashMap<>();
        schemaChange();
        List<Found> taken = new ArrayList<>();
        List<Found> added = new ArrayList<>();
        Set<Node> visited = new HashSet<>();
        earlier.changed.forEach((place, before) -> {
            compare(tree, place, before, taken, added);
            handles(earlier, place.node, visited);
            handles(earlier, before, visited);
        });
        taken.sort((one, other) -> compare(other.at.path(), one.at.path()));
        added.sort((one, other) -> compare(one.at.path(), other.at.path()));
        taken.forEach(found -> report(sink, found));
        added.forEach(found -> report(sink, found));
    }

    @Override
    public void content(ChangeSink to) {
        Node root = kernel.root();
        if (!forest.schema.schema().nodes().isEmpty()) {
            to.changed(Kind.SCHEMA, List.of(), -1, Value.NONE, Value.of(forest.schema.json()));
        }
        if (root != null) {
            NodeAt node = whole().after(root);
            report(to, new Found(Kind.SET, position(node), Value.NONE, () -> Contents.toJson(root), null,
                    new Replaced(null, node)));
            to.placed(List.of(), true);
            handleLeaves(root, new HashSet<>(), leaf -> to.stored(leaf, value(leaf), 1, () -> forest.path(leaf.place)));
        }
    }

    private StoredSchema storedSchema() {
        return kernel.showsInitial() ? StoredSchema.of(TreeSchema.EMPTY) : forest.schema;
    }

    /* Nodes are read with the stored schema, so one that allows less changes them for the clients that load later. */
    private void schemaChange() {
        StoredSchema before = schema;
        schema = storedSchema();
        if (!Objects.equals(before, schema)) {
            boolean first = before.schema().nodes().isEmpty();
            sink.changed(Kind.SCHEMA, List.of(), -1, first ? Value.NONE : Value.of(before.json()),
                    Value.of(schema.json()));
            String missing = first ? null : SchemaRules.missing(schema.schema(), before.schema());
            if (missing != null) {
                sink.refused("the new schema of a tree does not allow " + missing);
            }
        }
    }

    private void compare(EditedTree tree, Place place, @Nullable Node before, List<Found> taken, List<Found> added) {
        EarlierForest earlier = tree.earlier;
        Node after = place.node;
        boolean was = earlier.contains(place.owner);
        boolean is = forest.inDocument(place.owner);
        Value old = before == null ? Value.NONE : () -> earlier.toJson(before);
        Value now = after == null ? Value.NONE : () -> Contents.toJson(after);
        Place source = after != null && is && earlier.contains(after) ? earlier.placeOf(after) : null;
        if (after != null && source != null) {
            Move move = new Move(parent(tree.before(after)), parent(tree.after(after)));
            taken.add(new Found(Kind.MOVE, position(tree.before(after)), () -> earlier.toJson(after), Value.NONE, move,
                    null));
            added.add(new Found(Kind.MOVE, position(tree.after(after)), Value.NONE, now, move, null));
        }
        // What happens inside a node that is added or removed belongs to the value of that node.
        if (was && is) {
            boolean whole = place instanceof Slot || after != null && (source == null || source.owner != place.owner);
            List<String> path = forest.path(whole ? place : place.owner.place);
            sink.placed(path, whole);
            if (place instanceof Slot) {
                Replaced nodes = new Replaced(before == null ? null : tree.before(before),
                        after == null ? null : tree.after(after));
                added.add(new Found(after == null ? Kind.REMOVE : Kind.SET,
                        below(path, tree.after(place.owner).identifiers(), nodes.latest()), old, now, null, nodes));
                return;
            }
            if (before != null && !forest.inDocument(before)) {
                taken.add(new Found(Kind.REMOVE, position(tree.before(before)), old, Value.NONE, null, null));
            }
            if (after != null && source == null) {
                added.add(new Found(Kind.INSERT, position(tree.after(after)), Value.NONE, now, null, null));
            }
        } else if (!was && !is && place.owner.climb(null, true) == forest.top && !Node.isGone(place)) {
            // The node was removed earlier, and an undo can bring it back with this edit.
            added.add(new Found(Kind.OTHER, new Position(forest.path(place), tree.after(place.owner).identifiers()),
                    Value.NONE, now, null, null));
        }
    }

    /* A handle enters or leaves the document together with the nearest node above it that has changed its place. */
    private void handles(EarlierForest earlier, @Nullable Node node, Set<Node> visited) {
        boolean is = node != null && forest.inDocument(node);
        if (node != null && is != earlier.contains(node)) {
            handleLeaves(node, visited, leaf -> {
                if (is != earlier.contains(leaf)) {
                    sink.stored(leaf, value(leaf), is ? 1 : -1,
                            is ? () -> forest.path(leaf.place) : () -> earlier.path(leaf));
                }
            });
        }
    }

    private static void handleLeaves(Node top, Set<Node> visited, Consumer<Node> visitor) {
        ArrayDeque<Node> open = new ArrayDeque<>();
        open.add(top);
        while (!open.isEmpty()) {
            Node node = open.removeLast();
            JsonValue value = node.value();
            // The format lets a leaf have any JSON, so a handle can also be inside it.
            if (value == null && visited.add(node)) {
                open.addAll(node.children());
            } else if ((value instanceof JsonObject || value instanceof JsonArray) && visited.add(node)) {
                visitor.accept(node);
            }
        }
    }

    private static JsonValue value(Node leaf) {
        return Objects.requireNonNull(leaf.value());
    }

    private static Position position(NodeAt node) {
        return new Position(node.path(), node.identifiers());
    }

    private static Position parent(NodeAt node) {
        NodeAt parent = node.parent();
        return parent == null ? new Position(List.of(), List.of()) : position(parent);
    }

    /* Returns the position of a child of the node at another position. */
    private static Position below(List<String> path, List<String> above, @Nullable NodeAt child) {
        String id = child == null ? null : child.identifier();
        return new Position(path, id == null ? above : append(above, id));
    }

    private static List<String> append(List<String> list, String last) {
        List<String> longer = new ArrayList<>(list);
        longer.add(last);
        return longer;
    }

    private static void report(ChangeSink sink, Found found) {
        sink.changedNode(found.kind, found.at, found.before, found.after, found.move, false);
        if (found.replaced != null) {
            fields(sink, found.at, found.replaced, found.before.get(), found.after.get());
        }
    }

    /* A rule that guards a field must also learn of a new object around it. */
    private static void fields(ChangeSink sink, Position at, Replaced nodes, @Nullable JsonValue before,
            @Nullable JsonValue after) {
        JsonObject from = members(before);
        JsonObject to = members(after);
        Set<String> keys = new TreeSet<>();
        for (JsonObject object : List.of(from, to)) {
            for (int i = 0; i < object.size(); i++) {
                keys.add(object.name(i));
            }
        }
        for (String key : keys) {
            JsonValue value = to.get(key);
            if (!Objects.equals(from.get(key), value)) {
                Replaced children = nodes.children(key);
                Position field = below(append(at.path(), key), at.identifiers(), children.latest());
                sink.changedNode(value == null ? Kind.REMOVE : Kind.SET, field, Value.of(from.get(key)),
                        Value.of(value), null, true);
                fields(sink, field, children, from.get(key), value);
            }
        }
    }

    private static JsonObject members(@Nullable JsonValue value) {
        return value instanceof JsonObject object && Handle.read(object) == null ? object : JsonObject.EMPTY;
    }

    /* Shorter names come first, which orders indexes by their values. */
    private static int compare(List<String> one, List<String> other) {
        for (int i = 0; i < one.size() && i < other.size(); i++) {
            int longer = one.get(i).length() - other.get(i).length();
            int order = longer != 0 ? longer : one.get(i).compareTo(other.get(i));
            if (order != 0) {
                return order;
            }
        }
        return one.size() - other.size();
    }
}
