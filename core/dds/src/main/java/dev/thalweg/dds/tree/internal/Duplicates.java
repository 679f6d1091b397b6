package dev.thalweg.dds.tree.internal;

import dev.thalweg.dds.Listener;
import dev.thalweg.dds.tree.FieldSchema;
import dev.thalweg.dds.tree.NodeSchema;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps this client from bringing a removed node back next to a copy with the same identifier, such as a restore makes.
 * The cost follows the nodes that others have inserted or moved, and not the size of the tree.
 */
final class Duplicates {
    private static final int MIN_GARBAGE = 64;

    /**
     * A node that a restore has inserted or moved.
     *
     * @param json  its content then
     * @param whole whether the restore has moved no other node into it
     */
    private record Copy(Node node, JsonValue json, boolean whole) {}

    private final Timeline timeline;
    private final Forest forest;
    private final Retention retention;
    /* The nodes that other clients have put somewhere while this one had something to undo. */
    private final Set<Node> arrived = new LinkedHashSet<>();
    private int survivors;
    /* The commit of the latest restore, and the last sequence number that this restore has seen. */
    private @Nullable Commit restored;
    private int seen;
    /* The nodes of the restores whose repairs wait, by their identities. */
    private Map<String, Copy> unrepaired = new HashMap<>();

    Duplicates(Timeline timeline, Retention retention) {
        this.timeline = timeline;
        this.retention = retention;
        forest = timeline.forest;
    }

    /** Called for each commit of another client. */
    void received(Commit commit) {
        if (!retention.retained.isEmpty()) {
            addPlaced(commit, arrived);
        }
    }

    /** Forgets the nodes that have been freed. The forest must show the whole trunk. */
    void sweep() {
        restored = wasCancelled() ? restored : null;
        if (retention.retained.isEmpty() || arrived.size() > 2 * survivors + MIN_GARBAGE) {
            arrived.removeIf(node -> retention.retained.isEmpty() || !node.exists());
            survivors = arrived.size();
        }
    }

    private boolean wasCancelled() {
        return restored != null && restored.droppedAt != Commit.NEVER;
    }

    /** Returns those of some nodes in the document that contain an identifier which it also has elsewhere. */
    Set<Node> among(List<Node> returned) {
        Map<String, Node> tops = new HashMap<>();
        for (Node top : arrived.isEmpty() ? List.<Node>of() : returned) {
            visit(top, (id, node) -> tops.put(id, top));
        }
        Set<Node> doubled = new HashSet<>();
        for (Node other : tops.isEmpty() ? Set.<Node>of() : arrived) {
            visit(other, (id, node) -> {
                Node top = tops.get(id);
                if (top != null && !top.contains(node)) {
                    doubled.add(top);
                }
            });
        }
        return doubled;
    }

    /**
     * Returns the edits that remove the duplicates which a restore and the concurrent commits of this client have
     * caused, or null if there are no such commits. The forest must show the view of the restore's client.
     */
    @Nullable
    Listener<Editor> repair(Commit restore) {
        // A commit that a change of the schema has cancelled is sent again with a later reference, but the same content.
        seen = wasCancelled() ? seen : restore.reference;
        restored = restore;
        List<Commit> concurrent = new ArrayList<>();
        for (int i = timeline.after(seen); i < timeline.end(); i++) {
            if (timeline.get(i).local) {
                concurrent.add(timeline.get(i));
            }
        }
        concurrent.addAll(timeline.pending);
        if (concurrent.isEmpty()) {
            return null;
        }
        Set<Node> own = new LinkedHashSet<>();
        concurrent.forEach(commit -> addPlaced(commit, own));
        Set<Node> placed = new LinkedHashSet<>();
        addPlaced(restore, placed);
        Set<Node> filled = new HashSet<>();
        for (Node node : placed) {
            for (Node above = node.above(); above != null && filled.add(above);) {
                above = above.above();
            }
        }
        // A repair can move an element that a later restore has brought back, so it must know that copy as well.
        Map<String, Copy> copies = unrepaired;
        placed.forEach(top -> visit(top,
                (id, node) -> copies.put(id, new Copy(node, Contents.toJson(node), !filled.contains(node)))));
        EqualElements equal = new EqualElements(forest, concurrent, restore, filled, node -> identity(node).isEmpty());
        return editor -> {
            unrepaired = new HashMap<>();
            equal.resolve(editor);
            own.forEach(top -> visit(top, (id, node) -> resolve(editor, node, copies)));
        };
    }

    /*
     * One of the two goes if that loses nothing, also after its elements were moved to the other. Otherwise this client's
     * node gets a new identifier.
     */
    private void resolve(Editor editor, Node node, Map<String, Copy> copies) {
        Copy copy = copyOf(node, copies);
        Node array = node.parent();
        int index = node.index();
        if (copy == null || array == null || index < 0 || !forest.inDocument(node)) {
            return;
        }
        Node other = copy.node.parent();
        boolean same = Contents.toJson(node).equals(copy.json);
        if (!same && copy.whole && other != null && copy.node.index() >= 0
                && Contents.toJson(copy.node).equals(copy.json)) {
            editor.require(node);
            editor.remove(other, copy.node.index(), copy.node.index() + 1);
            return;
        }
        if (!same && differsOnlyInElements(node, copy.node)) {
            moveElements(editor, node, copy.node, copies);
        } else if (!same) {
            editor.insert(array, index + 1, List.of(renamed(node, copies)), new ArrayList<>());
        }
        editor.require(copy.node);
        editor.remove(array, index, index + 1);
    }

    /* Returns whether two objects are equal but for arrays whose elements have identifiers, such as lists of cards. */
    private boolean differsOnlyInElements(Node node, Node other) {
        List<Node> fields = node.children();
        for (Node field : fields) {
            Node counterpart = other.child(Objects.requireNonNull(field.key()));
            if (counterpart == null || !counterpart.type().equals(field.type())
                    || !hasIdentifiedElements(field) && !Contents.toJson(field).equals(Contents.toJson(counterpart))) {
                return false;
            }
        }
        return fields.size() == other.children().size();
    }

    private boolean hasIdentifiedElements(Node field) {
        for (Node element : field.children()) {
            if (identity(element).isEmpty()) {
                return false;
            }
        }
        return field.isArray();
    }

    /* Resolves each element by itself, and moves those that stay to the restored object. */
    private void moveElements(Editor editor, Node node, Node other, Map<String, Copy> copies) {
        for (Node field : node.children()) {
            Node target = Objects.requireNonNull(other.child(Objects.requireNonNull(field.key())));
            List<Node> elements = hasIdentifiedElements(field) ? field.children() : List.of();
            Map<Node, Integer> indexes = new HashMap<>();
            elements.forEach(element -> indexes.put(element, element.index()));
            elements.forEach(element -> visit(element, (id, inner) -> resolve(editor, inner, copies)));
            while (!elements.isEmpty() && field.size() > 0) {
                int index = Math.min(target.size(), indexes.getOrDefault(field.element(0), target.size()));
                editor.move(target, index, field, 0, 1);
            }
        }
    }

    private @Nullable Copy copyOf(Node node, Map<String, Copy> copies) {
        Copy copy = copies.get(identity(node));
        return copy != null && !node.contains(copy.node) && !copy.node.contains(node) && forest.inDocument(copy.node)
                ? copy
                : null;
    }

    /* Returns the content of a node without the identifiers that copies have, so that new ones are generated. */
    private TreeContent renamed(Node node, Map<String, Copy> copies) {
        if (node.value() != null) {
            return Contents.toContent(node);
        }
        String omitted = copyOf(node, copies) == null ? null : identifierKey(node);
        List<TreeContent> elements = new ArrayList<>();
        Map<String, TreeContent> fields = new LinkedHashMap<>();
        for (Node child : node.children()) {
            String key = child.key();
            if (key == null) {
                elements.add(renamed(child, copies));
            } else if (!key.equals(omitted)) {
                fields.put(key, renamed(child, copies));
            }
        }
        return node.isArray() ? new TreeContent.Elements(node.type(), elements)
                : new TreeContent.Fields(node.type(), fields);
    }

    private static void addPlaced(Commit commit, Set<Node> nodes) {
        for (Change change : commit.changes) {
            for (Step step : change.steps) {
                if (step.node != null && step.target != null && step.node.value() == null) {
                    nodes.add(step.node);
                }
            }
        }
    }

    /* Visits the nodes with identifiers from the top downwards, if that is in the document. */
    private void visit(Node top, BiConsumer<String, Node> visitor) {
        List<Node> open = new ArrayList<>();
        if (forest.inDocument(top)) {
            open.add(top);
        }
        while (!open.isEmpty()) {
            Node node = open.remove(open.size() - 1);
            if (node.kind() != TreeNode.Kind.LEAF) {
                String identity = identity(node);
                if (!identity.isEmpty()) {
                    visitor.accept(identity, node);
                }
                open.addAll(node.children());
            }
        }
    }

    /* Returns the type and the identifier of a node, or an empty string if it has no identifier. */
    private String identity(Node node) {
        String key = identifierKey(node);
        Node leaf = key == null ? null : node.child(key);
        JsonValue value = leaf == null ? null : leaf.value();
        return value == null ? "" : value.toJson() + node.type();
    }

    private @Nullable String identifierKey(Node node) {
        if (forest.schemaOf(node.type()) instanceof NodeSchema.ObjectNode object) {
            for (Map.Entry<String, FieldSchema> field : object.fields().entrySet()) {
                if (field.getValue().kind() == FieldSchema.Kind.IDENTIFIER) {
                    return field.getKey();
                }
            }
        }
        return null;
    }
}
