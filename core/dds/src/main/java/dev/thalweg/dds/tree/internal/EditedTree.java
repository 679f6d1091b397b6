package dev.thalweg.dds.tree.internal;

import dev.thalweg.dds.internal.Marks;
import dev.thalweg.dds.tree.TreeNode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The nodes that one batch has added, removed, moved or edited, each with its state before and after. The cost follows
 * the changed places, their depth, and the size of the added and removed subtrees.
 */
/*
 * An edit can reach one result in several ways: by setting a field, or by replacing the node or one of its ancestors. So a
 * new node counts as the successor of a removed one of its type that has the same identifier or, if both have none, that
 * was under the same key of the same parent.
 */
public final class EditedTree {
    /**
     * The states of one node.
     *
     * @param before null if it was added
     * @param after  null if it was removed
     */
    public record Pair(@Nullable NodeAt before, @Nullable NodeAt after, boolean moved) {}

    final Forest forest;
    final EarlierForest earlier;
    final Function<Node, TreeNode> wrap;
    /** The places that the batch has changed with the mark {@link Marks#DERIVED}. */
    Set<Place> derived = Set.of();
    /* The elements that have left their places, by their earlier paths. */
    private @Nullable Map<List<String>, Node> left;
    /* The nodes that are in the document before and after, and in or below which something has changed. */
    private final Set<Node> edited = new LinkedHashSet<>();
    private final Set<Node> moved = new LinkedHashSet<>();
    private final Set<Node> added = new LinkedHashSet<>();
    private final Set<Node> removed = new LinkedHashSet<>();
    private final Map<List<String>, Node> removedById = new HashMap<>();
    private final Map<Node, @Nullable Node> predecessors = new HashMap<>();

    EditedTree(Forest forest, EarlierForest earlier, Function<Node, TreeNode> wrap) {
        this.forest = forest;
        this.earlier = earlier;
        this.wrap = wrap;
    }

    /**
     * Returns the objects, maps and arrays that have changed. Called at most once.
     *
     * @param handles the places of handles whose data structures were edited, as {@code ChangeSink.stored} has named them
     */
    public List<Pair> pairs(Set<Object> handles) {
        collect(handles);
        for (Node node : removed) {
            String id = before(node).identifier();
            if (id != null) {
                removedById.putIfAbsent(List.of(node.type(), id), node);
            }
        }
        List<Pair> pairs = new ArrayList<>();
        Set<Node> stayed = new LinkedHashSet<>(edited);
        stayed.addAll(moved);
        stayed.forEach(node -> pairs.add(new Pair(before(node), after(node), moved.contains(node))));
        for (Node node : added) {
            Node old = predecessor(node);
            pairs.add(new Pair(old == null ? null : before(old), after(node), old != null && elsewhere(old, node)));
        }
        removed.forEach(node -> pairs.add(new Pair(before(node), null, false)));
        return pairs;
    }

    /**
     * Returns whether a field has another value. If it still has the same node, any edit inside that counts. Called
     * after {@link #pairs}.
     */
    public boolean differ(@Nullable NodeAt before, @Nullable NodeAt after) {
        if (before == null || after == null) {
            return before != null || after != null;
        }
        return before.node == after.node ? edited.contains(after.node)
                : !Contents.toContent(earlier.copy(before.node)).equals(Contents.toContent(after.node));
    }

    /** Returns the node that is at the valid path of a change now. */
    public @Nullable NodeAt at(List<String> path) {
        Node node = forest.root.node;
        for (String key : path) {
            node = node == null ? null : node.isArray() ? node.element(Integer.parseInt(key)) : node.child(key);
        }
        return node == null ? null : after(node);
    }

    /** Returns what the field with such a path had before, or null. */
    public @Nullable NodeAt replacedAt(List<String> path) {
        if (path.isEmpty()) {
            Node root = earlier.nodeIn(forest.root);
            return root == null ? null : before(root);
        }
        NodeAt owner = at(path.subList(0, path.size() - 1));
        return owner == null ? null : before(owner.node).child(path.get(path.size() - 1));
    }

    /** Returns the element that had a path and has been removed or moved, or null. */
    public @Nullable NodeAt leftAt(List<String> path) {
        if (left == null) {
            Map<List<String>, Node> all = new HashMap<>();
            earlier.changed.forEach((place, old) -> {
                if (old != null && place instanceof Cell && earlier.contains(old)) {
                    all.put(earlier.path(old), old);
                }
            });
            left = all;
        }
        Node node = left.get(path);
        return node == null ? null : before(node);
    }

    /** Returns whether a link has computed what the place of a node has now. */
    public boolean isDerived(NodeAt node) {
        return !derived.isEmpty() && derived.contains(node.place());
    }

    NodeAt before(Node node) {
        return new NodeAt(this, node, true);
    }

    NodeAt after(Node node) {
        return new NodeAt(this, node, false);
    }

    private void collect(Set<Object> handles) {
        Set<Node> climbedBefore = new HashSet<>();
        Set<Node> climbedAfter = new HashSet<>();
        earlier.changed.forEach((place, old) -> {
            if (earlier.contains(place.owner)) {
                climb(before(place.owner), climbedBefore);
                descend(old, true);
            }
            if (forest.inDocument(place.owner)) {
                climb(after(place.owner), climbedAfter);
                descend(place.node, false);
            }
        });
        for (Object place : handles) {
            if (place instanceof Node leaf && forest.inDocument(leaf)) {
                climb(after(leaf).parent(), climbedAfter);
            }
        }
    }

    private void climb(@Nullable NodeAt from, Set<Node> visited) {
        for (NodeAt at = from; at != null && at.node != forest.top && visited.add(at.node); at = at.parent()) {
            if (forest.inDocument(at.node) && earlier.contains(at.node)) {
                edited.add(at.node);
            }
        }
    }

    /* Collects a subtree that has left or entered a place, down to the nodes that were only moved. */
    private void descend(@Nullable Node top, boolean left) {
        ArrayDeque<Node> open = new ArrayDeque<>();
        if (top != null) {
            open.add(top);
        }
        while (!open.isEmpty()) {
            Node node = open.removeFirst();
            if (node.value() != null) {
                continue;
            }
            if (left ? forest.inDocument(node) : earlier.contains(node)) {
                moved.add(node);
            } else if ((left ? removed : added).add(node)) {
                open.addAll(left ? earlier.children(node).values() : node.children());
            }
        }
    }

    /* Returns what a node of the document was before, and takes that from the removed nodes. */
    private @Nullable Node predecessor(Node node) {
        if (!added.contains(node)) {
            return node;
        }
        if (!predecessors.containsKey(node)) {
            String id = after(node).identifier();
            Node old = id != null ? removedById.get(List.of(node.type(), id)) : underSameKey(node);
            predecessors.put(node, old != null && removed.remove(old) ? old : null);
        }
        return predecessors.get(node);
    }

    private @Nullable Node underSameKey(Node node) {
        if (!(node.place instanceof Slot slot)) {
            return null;
        }
        Node parent = predecessor(slot.owner);
        NodeAt old = parent == null ? null : before(parent).child(slot.key);
        return old != null && old.node.type().equals(node.type()) && old.identifier() == null ? old.node : null;
    }

    private boolean elsewhere(Node old, Node node) {
        Place from = Objects.requireNonNull(earlier.placeOf(old));
        Place to = Objects.requireNonNull(node.place);
        return predecessor(to.owner) != from.owner || (from instanceof Cell cell ? earlier.index(cell) != node.index()
                : !Objects.equals(before(old).key(), after(node).key()));
    }
}
