package dev.thalweg.dds.tree.internal;

import dev.thalweg.dds.tree.FieldSchema;
import dev.thalweg.dds.tree.NodeSchema;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps this client from bringing a removed node back next to a copy with the same identifier, such as a restore makes.
 * The cost follows the nodes that others have inserted or moved, and not the size of the tree.
 */
/*
 * An undo brings back the removed node itself, but a restore or another client can only insert a new node with the same
 * identifier. The merge rules know nothing of identifiers, and would keep both. The type and the identifier of a node
 * are its identity here. The rules are in docs/specifications/undo.md.
 *
 * A copy can only be in what others have put into the tree. The invariant is that `arrived` has these nodes for as long
 * as this client has something to undo or to send, so nothing else is searched for copies.
 *
 * The shelf "top" has the jars "salt" and "rice", and Ada removes it. Bob adds a new jar with the identifier "rice" to
 * the shelf "low", and Ada's client notes its arrival. When she undoes the removal, `among` finds that identity both in
 * the returning shelf and in the arrived jar. So "top" returns with "salt" only. If she had undone it before Bob's
 * commit arrived, Counterparts would do the same to her pending undo.
 */
final class Duplicates {
    private static final int MIN_GARBAGE = 64;

    final Overwrites overwrites = new Overwrites();
    /** The nodes of other clients into which a redo has merged removed nodes, by the removed ones. */
    final Map<Node, @Nullable Node> merged = new HashMap<>();
    private final Timeline timeline;
    private final Forest forest;
    private final Retention retention;
    /* The nodes that other clients have put somewhere while this one had something to undo or to send. */
    private final Set<Node> arrived = new LinkedHashSet<>();
    /* The results of `beforeCopies`, and the cells that they stand for. */
    private final Map<Cell, Cell> origins = new HashMap<>();
    /* The nodes that undos of this client have brought back. The undo of a restore can do the same for their copies. */
    private final Set<Node> revived = new HashSet<>();
    private int survivors;
    /**
     * Whether the pending commits may need {@link Counterparts}, for example because nodes have arrived or left since
     * they were made. It spares most resubmissions that search. {@link TreeKernel#reconcile} clears it.
     */
    boolean due;

    Duplicates(Timeline timeline, Retention retention) {
        this.timeline = timeline;
        this.retention = retention;
        forest = timeline.forest;
    }

    /** Called for each commit of another client. */
    void received(Commit commit) {
        commit.received = overwrites.received;
        // A restore of this client's user is undone before the earlier edits are.
        if (isNeeded() && commit.undoable == null) {
            overwrites.received(commit);
        }
        for (Step step : isNeeded() ? commit.steps() : List.<Step>of()) {
            due |= (step.target != null || step.kind == Step.DETACH) && !timeline.pending.isEmpty();
            noteArrival(step);
        }
    }

    /** Called for a commit of this client that its undos must treat like that of another one. */
    void madeOffStack(Commit commit) {
        if (!retention.retained.isEmpty()) {
            commit.uncount = overwrites.received(commit);
            commit.steps().forEach(this::noteArrival);
        }
    }

    private void noteArrival(Step step) {
        if (step.node != null && step.target != null && step.node.value() == null) {
            arrived.add(step.node);
        }
    }

    /** Called for a stored commit that refers to removed nodes. Their copies can be in the state that it was stored for. */
    void restored() {
        if (forest.root.node != null) {
            arrived.add(forest.root.node);
            due = true;
        }
    }

    private boolean isNeeded() {
        return !retention.retained.isEmpty() || !timeline.pending.isEmpty();
    }

    /** Forgets the nodes that have been freed. The forest must show the whole trunk. */
    void sweep() {
        if (!isNeeded() || size() > 2 * survivors + MIN_GARBAGE) {
            arrived.removeIf(node -> !isNeeded() || !node.exists());
            origins.keySet().removeIf(cell -> !isNeeded() || Node.isGone(cell));
            revived.removeIf(node -> !isNeeded() || !node.exists());
            overwrites.editedAt.keySet().removeIf(node -> !isNeeded() || isFreed(node.climb(null, false)));
            merged.keySet().removeIf(node -> !isNeeded() || isFreed(node.climb(null, false)));
            survivors = size();
        }
    }

    private boolean isFreed(@Nullable Node top) {
        return top != null && top != forest.top && !top.exists();
    }

    private int size() {
        return arrived.size() + revived.size() + merged.size() + overwrites.editedAt.size();
    }

    /**
     * Returns the nodes in some subtrees of the document whose identifier it also has elsewhere. The top of a subtree stands
     * for them if it has no identifier, because it may have a copy, too.
     */
    Set<Node> among(List<Node> returned) {
        Map<String, Node> tops = new HashMap<>();
        for (Node top : arrived.isEmpty() ? List.<Node>of() : returned) {
            if (forest.inDocument(top)) {
                boolean unnamed = identity(top).isEmpty();
                visit(top, (id, node) -> tops.put(id, unnamed ? top : node));
            }
        }
        Set<Node> doubled = new LinkedHashSet<>();
        List<Node> others = new ArrayList<>(tops.isEmpty() ? Set.of() : arrived);
        if (!Collections.disjoint(arrived, returned)) {
            others.addAll(revived);
        }
        revived.addAll(returned);
        for (Node other : others) {
            visit(other, (id, node) -> {
                Node top = tops.get(id);
                if (top != null && !top.contains(node) && forest.inDocument(node)
                        && (returned.contains(top) || !isReturning(top) && !isReturning(node))) {
                    doubled.add(top);
                }
            });
        }
        return doubled;
    }

    /* Such a node yields to its copy when the pending commits get their counterparts. */
    private boolean isReturning(Node node) {
        for (Commit commit : due ? timeline.pending : List.<Commit>of()) {
            for (Step step : commit.steps()) {
                if (step.node == node && step.target != null) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Returns the nodes with identifiers that other clients have put into the document, by their identities. */
    Map<String, Node> arrived() {
        Map<String, Node> found = new HashMap<>();
        for (Node top : arrived) {
            if (forest.inDocument(top)) {
                visit(top, found::put);
            }
        }
        return found;
    }

    /** Returns the node in the document that has received the content of a removed one, or null. */
    @Nullable
    Node mergedInto(Node node) {
        Node other = merged.get(node);
        return other == null || node.value() != null || forest.inDocument(node) || !forest.inDocument(other) ? null
                : other;
    }

    /** Returns the copy of a removed node, or else that node. */
    Node current(Node node) {
        Node other = mergedInto(node);
        if (other != null) {
            return other;
        }
        String identity = node.value() != null || forest.inDocument(node) ? "" : identity(node);
        return identity.isEmpty() ? node : arrived().getOrDefault(identity, node);
    }

    /**
     * Returns a new cell for a node that returns to an empty one, if it belongs further to the left; otherwise null.
     *
     * @param emptied the name that the cell has had since the node left
     */
    Change.@Nullable NewCell beforeCopies(@Nullable Node node, Cell cell, Name emptied, Revision revision) {
        Cell first = firstCopy(cell, emptied, node);
        if (first == null) {
            return null;
        }
        Change.NewCell created = Change.NewCell.of(cell.owner, Cells.previous(first), revision.fresh());
        origins.put(created.cell(), cell);
        return created;
    }

    /** Returns a pending cell with another anchor if it belongs further to the left, or else as it is. */
    Change.NewCell beforeCopies(Change.NewCell created) {
        Cell anchor = created.anchor();
        Cell first = anchor == null || anchor.name == null || Node.isGone(anchor) ? null
                : firstCopy(anchor, anchor.name, null);
        if (anchor == null || first == null) {
            return created;
        }
        origins.put(created.cell(), anchor);
        return new Change.NewCell(created.cell(), Cells.previous(first), created.name());
    }

    /*
     * A copy is inserted before all empty cells of its gap, wherever its original was among them. Returns the first cell
     * before an empty one that stands for a later one, or from which the copy of an element has been removed again.
     */
    private @Nullable Cell firstCopy(Cell empty, Name emptied, @Nullable Node returning) {
        String identity = returning == null ? "" : identity(returning);
        Set<@Nullable Object> later = new HashSet<>();
        Cells cells = empty.owner.cells();
        int end = arrived.isEmpty() ? 0 : cells.position(Cells.before(empty, true));
        // The elements that were gone when the empty cell was made. An older cell of its element tells their side.
        List<String> unseen = new ArrayList<>();
        for (int i = Cells.before(empty, false); i < end; i++) {
            Cell cell = cells.at(i);
            String element = removed(cell);
            later.add(cell);
            if (!element.isEmpty() && element.equals(removed(empty))) {
                unseen.clear();
            } else if (cell.name != null && cell.name.revision.order <= empty.order) {
                unseen.add(element);
            } else {
                later.add(element);
            }
        }
        later.addAll(unseen);
        later.remove("");
        // An undo also takes away what its own commit has put beside the empty cell.
        int newer = emptied.revision.order + (returning == null ? 0 : 1);
        Cell first = null;
        for (Cell left = end == 0 ? null : Cells.previous(empty); left != null
                && (left.node == null || left.order >= newer); left = Cells.previous(left)) {
            Node node = left.node;
            // Of the cells that an element and its copies have had, the first is the latest. A newer one may hold a copy.
            if (left.order < newer) {
                later.remove(removed(left));
            }
            if (later.contains(origins.get(left)) || (node != null
                    ? node != returning && arrived.contains(node) && later.contains(identity(node))
                    : !identity.isEmpty() && identity.equals(removed(left)) && nodeOf(left) != returning
                            && arrived.contains(nodeOf(left)))) {
                first = left;
            }
        }
        return first;
    }

    private static @Nullable Node nodeOf(Cell empty) {
        return empty.name == null ? null : empty.name.tree;
    }

    /* Returns the identity of the node that was removed from a cell, or an empty string. */
    private String removed(Cell empty) {
        Node node = nodeOf(empty);
        return node == null ? "" : identity(node);
    }

    /** Visits the nodes with identifiers from the top downwards. */
    void visit(Node top, BiConsumer<String, Node> visitor) {
        List<Node> open = new ArrayList<>();
        open.add(top);
        while (!open.isEmpty()) {
            Node node = open.remove(open.size() - 1);
            if (node.kind() != TreeNode.Kind.LEAF) {
                String identity = identity(node);
                if (!identity.isEmpty()) {
                    visitor.accept(identity, node);
                }
                for (Node child : node.children()) {
                    // Concurrent moves can put a node into itself.
                    if (child != top) {
                        open.add(child);
                    }
                }
            }
        }
    }

    /** Adds the identifiers of a node, if there is one, and of those below it. */
    void addIdentifiers(@Nullable Node top, Set<String> identifiers) {
        if (top != null) {
            visit(top, (identity, node) -> identifiers.add(identifier(node)));
        }
    }

    /** Returns the type and the identifier of a node, or an empty string if it has no identifier. */
    String identity(Node node) {
        String key = identifierKey(node);
        Node leaf = key == null ? null : node.child(key);
        JsonValue value = leaf == null ? null : leaf.value();
        return value == null ? "" : value.toJson() + node.type();
    }

    /** Returns the identifier of a node, or an empty string. */
    String identifier(Node node) {
        String key = identifierKey(node);
        Node leaf = key == null ? null : node.child(key);
        return leaf != null && leaf.value() instanceof JsonString value ? value.value() : "";
    }

    @Nullable
    String identifierKey(Node node) {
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
