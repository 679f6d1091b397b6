package dev.thalweg.dds.tree.internal;

import dev.thalweg.dds.tree.NodeSchema;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A node. There is one object for it in all states that {@link Forest} goes through. */
public final class Node {
    /** The entries of a map. */
    private static final class Entries {
        final Map<String, Slot> slots = new HashMap<>();
        int filled;
    }

    /** The public form, once it has been asked for. */
    public @Nullable TreeNode wrapper;
    /** Where the node is or was last, or null if that is unknown. */
    @Nullable
    Place place;
    /** Its name while it is the top of a detached tree. */
    @Nullable
    Name name;
    private final String type;
    /* A JsonValue for a leaf, Cells for an array, Entries for a map, and the first Slot or null for an object. */
    private @Nullable Object content;

    private Node(String type, @Nullable Object content) {
        this.type = type;
        this.content = content;
    }

    static Node leaf(String type, JsonValue value) {
        return new Node(type, value);
    }

    /** Returns a node without children. It is an object unless the schema says otherwise. */
    static Node inner(String type, @Nullable NodeSchema schema) {
        return new Node(type, schema instanceof NodeSchema.ArrayNode ? new Cells()
                : schema instanceof NodeSchema.MapNode ? new Entries() : null);
    }

    /** Returns a node of the same type without children. Not for leaves. */
    Node emptyCopy() {
        return new Node(type, isArray() ? new Cells() : content instanceof Entries ? new Entries() : null);
    }

    /** Returns the name of the type. */
    public String type() {
        return type;
    }

    /** Returns the kind. */
    public TreeNode.Kind kind() {
        return content == null || content instanceof Slot ? TreeNode.Kind.OBJECT
                : content instanceof Cells ? TreeNode.Kind.ARRAY
                        : content instanceof Entries ? TreeNode.Kind.MAP : TreeNode.Kind.LEAF;
    }

    /** Returns the value, or null unless this is a leaf. */
    public @Nullable JsonValue value() {
        return kind() == TreeNode.Kind.LEAF ? (JsonValue) content : null;
    }

    /** Returns the exception for a method of another kind of node. */
    public IllegalStateException isNot(String kind) {
        return new IllegalStateException("the node of type " + type + " is not " + kind);
    }

    /** Returns the parent, or null for the root and the top of a detached tree. */
    public @Nullable Node parent() {
        Node above = above();
        return above == null || above.type.isEmpty() ? null : above;
    }

    /** Returns the key in the parent, or null. */
    public @Nullable String key() {
        return parent() != null && place instanceof Slot slot ? slot.key : null;
    }

    /** Returns the index in the parent, or -1. */
    public int index() {
        return place instanceof Cell cell && cell.node == this ? Cells.before(cell, true) : -1;
    }

    /** Returns whether a node is this one or a descendant. */
    public boolean contains(Node other) {
        return other.climb(this, false) == this;
    }

    /** Returns the number of children. */
    public int size() {
        if (content instanceof Cells cells) {
            return cells.size();
        }
        return content instanceof Entries entries ? entries.filled : filledSlots().size();
    }

    /** Returns the keys of the children, sorted. */
    public List<String> keys() {
        requireKeys();
        List<String> keys = new ArrayList<>();
        for (Slot slot : sortedSlots()) {
            keys.add(slot.key);
        }
        return keys;
    }

    /** Returns the elements, or the children in the order of their keys. */
    public List<Node> children() {
        List<Node> children = new ArrayList<>();
        if (content instanceof Cells cells) {
            cells.nodes(children);
        } else {
            for (Slot slot : sortedSlots()) {
                children.add(Objects.requireNonNull(slot.node));
            }
        }
        return children;
    }

    /** Returns the child under a key, or null. */
    public @Nullable Node child(String key) {
        requireKeys();
        Slot slot = find(key);
        return slot == null ? null : slot.node;
    }

    /** Returns an element. */
    public Node element(int index) {
        Cells cells = cells();
        if (index < 0 || index >= cells.size()) {
            throw new IndexOutOfBoundsException("index " + index + " is not in an array of size " + cells.size());
        }
        return Objects.requireNonNull(cells.filled(index).node);
    }

    /** Throws an {@link IllegalStateException} unless the node and its descendants are in their places. */
    void check() {
        List<Node> children = children();
        if (name != null || !placed() || children.size() != size()) {
            throw new IllegalStateException("a node of type " + type + " is inconsistent");
        }
        for (int i = 0; i < children.size(); i++) {
            Node child = children.get(i);
            if (child.parent() != this || (isArray() && (child.index() != i || element(i) != child))) {
                throw new IllegalStateException("child " + i + " of " + type + " is not in its place");
            }
            child.check();
        }
    }

    boolean isArray() {
        return content instanceof Cells;
    }

    Cells cells() {
        if (content instanceof Cells cells) {
            return cells;
        }
        throw isNot("an array");
    }

    void requireKeys() {
        if (content != null && !(content instanceof Slot) && !(content instanceof Entries)) {
            throw isNot("an object or a map");
        }
    }

    /** Returns whether the node is in its place, whether or not that is in the document. */
    boolean placed() {
        return place != null && place.node == this;
    }

    /** Returns whether the node exists in the current state. */
    boolean exists() {
        return name != null || placed();
    }

    /** Returns the parent, which for the root is the owner of the root field. */
    @Nullable
    Node above() {
        return place != null && place.node == this ? place.owner : null;
    }

    /**
     * Returns the highest ancestor, or null if the ancestors form a cycle. Concurrent moves of two nodes into each
     * other cause that.
     *
     * @param stop     an ancestor at which to stop early
     * @param detached whether to go on from a detached tree to the place where it was last
     */
    @Nullable
    Node climb(@Nullable Node stop, boolean detached) {
        Node node = this;
        Node seen = null;
        for (int steps = 1; node != stop; steps++) {
            Place at = node.place;
            if (at == null || (at.node != node && !(detached && node.name != null && !isGone(at)))) {
                break;
            }
            if ((steps & steps - 1) == 0) {
                seen = node;
            }
            node = at.owner;
            if (node == seen) {
                return null;
            }
        }
        return node;
    }

    static boolean isGone(Place place) {
        return place instanceof Cell cell && cell.block == null;
    }

    @Nullable
    Slot find(String key) {
        if (content instanceof Entries entries) {
            return entries.slots.get(key);
        }
        Slot slot = firstSlot();
        while (slot != null && !slot.key.equals(key)) {
            slot = slot.next;
        }
        return slot;
    }

    /** Returns the first field of an object. */
    @Nullable
    Slot firstSlot() {
        return content instanceof Slot slot ? slot : null;
    }

    /** Returns the slot for a key of an object or a map, which is added if there is none. */
    Slot slot(String key) {
        Slot slot = find(key);
        if (slot == null) {
            slot = new Slot(this, key);
            if (content instanceof Entries entries) {
                entries.slots.put(key, slot);
            } else {
                slot.next = firstSlot();
                content = slot;
            }
        }
        return slot;
    }

    /** Returns the slots that have a node, in no particular order. */
    List<Slot> filledSlots() {
        List<Slot> slots = new ArrayList<>();
        if (content instanceof Entries entries) {
            for (Slot slot : entries.slots.values()) {
                if (slot.node != null) {
                    slots.add(slot);
                }
            }
        }
        for (Slot slot = firstSlot(); slot != null; slot = slot.next) {
            if (slot.node != null) {
                slots.add(slot);
            }
        }
        return slots;
    }

    List<Slot> sortedSlots() {
        List<Slot> slots = filledSlots();
        slots.sort((one, other) -> one.key.compareTo(other.key));
        return slots;
    }

    /** Puts a child into a node that is being built. */
    void put(String key, Node child) {
        Slot slot = slot(key);
        fill(slot, child);
        child.place = slot;
    }

    /** Adds an element after a cell of an array that is being built, and returns its cell. */
    Cell put(@Nullable Cell previous, Node child) {
        Cell cell = new Cell(this);
        cell.node = child;
        child.place = cell;
        cells().insert(previous, cell);
        return cell;
    }

    /** Changes what a place of this node holds. */
    void fill(Place at, @Nullable Node child) {
        int more = (child == null ? 0 : 1) - (at.node == null ? 0 : 1);
        at.node = child;
        if (more != 0 && at instanceof Cell cell) {
            Cells.count(cell.block, 0, more);
        } else if (content instanceof Entries entries) {
            entries.filled += more;
        }
    }

    /** Frees an empty place of this node that nothing refers to. */
    void discard(Place at) {
        if (at instanceof Cell cell) {
            cells().remove(cell);
        } else if (at instanceof Slot slot && content instanceof Entries entries && find(slot.key) == slot) {
            entries.slots.remove(slot.key);
        }
    }
}
