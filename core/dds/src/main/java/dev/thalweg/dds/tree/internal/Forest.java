package dev.thalweg.dds.tree.internal;

import dev.thalweg.dds.tree.FieldSchema;
import dev.thalweg.dds.tree.NodeSchema;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.dds.tree.TreeSchema;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One state of a tree: its schema, its nodes and the detached trees. It holds the merge rules: what a {@link Change}
 * does to any state. Every change is written to a {@link Log}, with which it can be taken back.
 */
final class Forest {
    /** Observes the operations that are read. */
    interface Reading {
        void commit(Revision revision);

        /** Called for each detached tree of which the operation has a copy. */
        void copy(Name name, Node tree);
    }

    static final String ROOT_KEY = "rootFieldKey";

    /** The owner of the root field. */
    final Node top = Node.inner("", null);
    final Slot root = top.slot(ROOT_KEY);
    StoredSchema schema = StoredSchema.of(TreeSchema.EMPTY);
    /** While events are wanted: the places that have been changed, and what they held before. */
    @Nullable
    Map<Place, @Nullable Node> journal;
    /** Whether a change had to be encoded without a step, because that leads into or out of a cycle. */
    boolean cycleMet;
    @Nullable
    Reading reading;
    /** While another client's initialization is read: what may have the same nodes. */
    @Nullable
    InitialContent adopting;
    /** The last {@link Revision#order} that had left the collaboration window when an operation arrived. */
    int expiredOrder;
    private final Map<String, String> strings = new HashMap<>();

    /** Returns one instance for all equal types and field keys, of which there are few. */
    String intern(String text) {
        String known = strings.get(text);
        if (known == null) {
            strings.put(text, text);
            return text;
        }
        return known;
    }

    @Nullable
    NodeSchema schemaOf(String type) {
        return schema.schema().nodes().get(type);
    }

    /** Returns the schema of a slot, or null if the object has no such field. */
    @Nullable
    FieldSchema fieldOf(Node owner, String key) {
        if (owner == top) {
            return schema.schema().root();
        }
        NodeSchema type = schemaOf(owner.type());
        return type instanceof NodeSchema.ObjectNode object ? object.fields().get(key) : null;
    }

    boolean inDocument(Node node) {
        return node.climb(null, false) == top;
    }

    TreeNode.Status status(Node node) {
        Node highest = node.climb(null, false);
        return highest == top ? TreeNode.Status.IN_DOCUMENT
                : highest == null || highest.name != null ? TreeNode.Status.REMOVED : TreeNode.Status.DELETED;
    }

    /** Returns the keys and indexes of a place. Removed nodes continue with the place where they were last. */
    List<String> path(@Nullable Place place) {
        List<String> path = new ArrayList<>();
        for (Place at = place; at != null && at.owner != top; at = at.owner.place) {
            path.add(at instanceof Slot slot ? slot.key : Integer.toString(Cells.before((Cell) at, true)));
        }
        Collections.reverse(path);
        return path;
    }

    /** Returns the nodes that have other children than a {@link #journal} says, with the changed keys. */
    static Map<Node, List<String>> changedKeys(Map<Place, @Nullable Node> journal) {
        Map<Node, List<String>> nodes = new LinkedHashMap<>();
        for (Map.Entry<Place, @Nullable Node> entry : journal.entrySet()) {
            Place place = entry.getKey();
            if (place.node != entry.getValue()) {
                List<String> keys = nodes.computeIfAbsent(place.owner, owner -> new ArrayList<>(1));
                if (place instanceof Slot slot) {
                    keys.add(slot.key);
                }
            }
        }
        return nodes;
    }

    /**
     * Applies a change.
     *
     * @param overtaken whether a concurrent commit was applied before
     */
    void apply(Change change, boolean overtaken, Log log) {
        if (change.schema != null) {
            log.add(schema, null, null);
            schema = change.schema;
            return;
        }
        declare(change, log);
        if (change.violated || (change.exclusive && overtaken)) {
            return;
        }
        for (int i = 0; i < change.required.size(); i++) {
            if (!inDocument(change.required.get(i))) {
                return;
            }
        }
        for (int i = 0; i < change.steps.size(); i++) {
            apply(change.steps.get(i), log);
        }
    }

    /** Checks that what was read back has done what was meant, wherever it can be seen. */
    void verify(Change meant) {
        for (int i = 0; i < meant.steps.size(); i++) {
            Step step = meant.steps.get(i);
            Node node = step.node;
            Place place = step.target == null && node != null ? node.place : step.target;
            if (place != null && place.node != (step.target == null ? null : node) && !Node.isGone(place)
                    && inDocument(place.owner) && (node == null || node.climb(null, true) == top)) {
                throw new IllegalStateException("the operation for an edit of " + place.owner.type()
                        + " has another effect than the edit");
            }
        }
    }

    /** Creates the trees and the empty cells of a change. */
    void declare(Change change, Log log) {
        for (int i = 0; i < change.builds.size(); i++) {
            build(change.builds.get(i), log);
        }
        for (int i = 0; i < change.cells.size(); i++) {
            create(change.cells.get(i), log);
        }
    }

    void build(Name name, Log log) {
        Node node = name.built;
        if (node != null && !node.exists()) {
            change(node, node.place, name, log);
        }
    }

    /** Creates a cell. It goes before the cells that concurrent commits have put after the same anchor. */
    void create(Change.NewCell created, Log log) {
        Cell cell = created.cell();
        if (cell.block == null) {
            // The anchor is missing if another client has sent the commit that makes it in a form without it.
            Cell anchor = created.anchor();
            cell.owner.cells().insert(anchor == null || Node.isGone(anchor) ? null : anchor, cell);
            cell.order = created.name().revision.order;
            set(cell, null, created.name());
            log.add(created, null, null);
        }
    }

    void apply(Step step, Log log) {
        Node node = step.node;
        Place target = step.target;
        if ((node != null && !node.exists()) || (target != null && Node.isGone(target))) {
            return;
        }
        if (target == null) {
            if (node != null && (step.kind == Step.DETACH || !node.placed())) {
                detach(node, step.name, log);
            }
        } else if (step.kind == Step.NAME_CELL) {
            if (target.node == null) {
                change(target, null, step.name, log);
            }
        } else if (target.node != node || node == null) {
            if (target.node != null) {
                detach(target.node, step.name, log);
            }
            if (node == null) {
                change(target, null, step.name, log);
            } else {
                if (node.place != target) {
                    leave(node, step.name, log);
                }
                change(target, node, null, log);
                change(node, target, null, log);
            }
        }
        if (node != null && step.removedAs != null) {
            detach(node, step.removedAs, log);
        }
    }

    /** Takes back the entries of a log after the first ones. */
    void revert(Log log, int keep) {
        @Nullable
        Object[] entries = log.entries;
        for (int i = log.size - 3; i >= keep; i -= 3) {
            Object subject = entries[i];
            if (subject instanceof Node node) {
                // A new tree learns where it belongs after it is built, and keeps that.
                set(node, entries[i + 1] == null ? node.place : (Place) entries[i + 1], (Name) entries[i + 2]);
            } else if (subject instanceof Place place) {
                set(place, (Node) entries[i + 1], (Name) entries[i + 2]);
            } else if (subject instanceof Change.NewCell created) {
                set(created.cell(), null, null);
                created.cell().owner.cells().remove(created.cell());
            } else if (subject instanceof StoredSchema previous) {
                schema = previous;
            }
        }
        log.size = keep;
    }

    /** Changes a node for all states. */
    void set(Node node, @Nullable Place place, @Nullable Name name) {
        if (node.name != null && node.name.tree == node) {
            node.name.tree = null;
        }
        node.place = place;
        node.name = name;
        if (name != null) {
            name.tree = node;
        }
    }

    /** Changes a place for all states. */
    void set(Place place, @Nullable Node node, @Nullable Name name) {
        if (place.node != node) {
            if (journal != null && !journal.containsKey(place)) {
                journal.put(place, place.node);
            }
            place.owner.fill(place, node);
        }
        if (place.name != null && place.name.place == place) {
            place.name.place = null;
        }
        place.name = name;
        if (name != null) {
            name.place = place;
        }
    }

    private void detach(Node node, Name name, Log log) {
        leave(node, name, log);
        change(node, node.place, name, log);
    }

    /* The cell of a detached node has the node's name, and follows it when it changes. */
    private void leave(Node node, Name name, Log log) {
        Place from = node.place;
        if (from != null && (from.node == node || (from.node == null && from instanceof Cell && !Node.isGone(from)))) {
            change(from, null, name, log);
        }
    }

    private void change(Node node, @Nullable Place place, @Nullable Name name, Log log) {
        log.add(node, node.place, node.name);
        set(node, place, name);
    }

    private void change(Place place, @Nullable Node node, @Nullable Name name, Log log) {
        log.add(place, place.node, place.name);
        set(place, node, name);
    }
}
