package dev.thalweg.dds.tree;

import dev.thalweg.dds.Listener;
import dev.thalweg.dds.internal.Listeners;
import dev.thalweg.dds.tree.internal.Contents;
import dev.thalweg.dds.tree.internal.Node;
import dev.thalweg.json.JsonValue;
import dev.thalweg.platform.Subscription;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A node of a {@link SharedTree}: an object, a map, an array or a leaf. A node is the same Java object for as long as
 * it exists, also when it is moved, or removed and restored. It always shows the current state.
 *
 * <p>A method for another kind of node throws an {@link IllegalStateException}, as does an edit of a node that is not
 * {@link Status#IN_DOCUMENT} or of a channel that does not accept edits. An edit that violates the schema throws an
 * {@link IllegalArgumentException} and changes nothing.
 */
public final class TreeNode {
    /** The kinds of nodes. */
    public enum Kind {
        /** Has the fields that its type defines. */
        OBJECT,
        /** Has entries under any keys. */
        MAP,
        /** Has a sequence of elements. */
        ARRAY,
        /** Has a value that never changes. */
        LEAF
    }

    /** Whether a node is a part of its tree. */
    public enum Status {
        /** It is the root or one of its descendants. */
        IN_DOCUMENT,
        /** It or one of its ancestors was removed. It can be read, and may come back by an undo or a move. */
        REMOVED,
        /** It was removed and will not come back, or its insertion was lost or rolled back. It can be read. */
        DELETED
    }

    private final SharedTree tree;
    private final Node node;
    private @Nullable Object attachment;
    @Nullable
    Listeners<TreeEvent.NodeChanged> nodeListeners;
    @Nullable
    Listeners<TreeEvent.SubtreeChanged> subtreeListeners;

    TreeNode(SharedTree tree, Node node) {
        this.tree = tree;
        this.node = node;
    }

    /** Returns the tree. */
    public SharedTree tree() {
        return tree;
    }

    /** Returns the name of the node's type in the {@linkplain SharedTree#schema stored schema}. */
    public String type() {
        return node.type();
    }

    /** Returns the kind of the node. */
    public Kind kind() {
        return node.kind();
    }

    /** Returns whether the node is a part of its tree. */
    public Status status() {
        return tree.kernel.status(node);
    }

    /**
     * Returns whether an edit of this client that the service has not acknowledged has inserted, moved or removed this node, or has
     * changed anything inside it. All nodes inside a new node count as inserted. It takes time in proportion to the node's depth.
     *
     * <p>The tree has no event for an acknowledgement. The listeners of {@code SharedDocument.subscribe} are called for it, and a
     * container reports it as {@code ContainerEvent.Sequenced}.
     */
    public boolean hasPendingEdits() {
        return tree.kernel.pendingNodes().has(node);
    }

    /** Returns whether such an edit has set or removed the child under a key of an object or a map, or has changed anything inside it. */
    public boolean hasPendingEdits(String key) {
        return tree.kernel.pendingNodes().has(node, key);
    }

    /** Returns the parent, or null for the root and for the top of a removed subtree. */
    public @Nullable TreeNode parent() {
        return tree.wrapOrNull(current().parent());
    }

    /** Returns the key in the parent, or null unless that is an object or a map. */
    public @Nullable String key() {
        return current().key();
    }

    /** Returns the index in the parent, or -1 unless that is an array. */
    public int index() {
        return current().index();
    }

    /** Returns whether a node is this one or one of its descendants. */
    public boolean contains(TreeNode other) {
        return current().contains(other.node);
    }

    /**
     * Returns the object that has a value in its identifier field, among this node and its descendants, or null. The first
     * call reads all of them, and so does each that finds no node or a newer one. If several have it, one of them is returned.
     */
    public @Nullable TreeNode find(String identifier) {
        return find(identifier, any -> true);
    }

    /** Does the same among the nodes that pass a filter, such as those of one type. */
    public @Nullable TreeNode find(String identifier, Predicate<? super TreeNode> filter) {
        return tree.wrapOrNull(tree.index().find(current(), identifier, each -> filter.test(tree.wrap(each))));
    }

    /** Returns the value of a leaf. {@link dev.thalweg.dds.Handle#read} converts that of a handle. */
    public JsonValue value() {
        JsonValue value = node.value();
        if (value == null) {
            throw node.isNot("a leaf");
        }
        return value;
    }

    /** Returns the number of children. */
    public int size() {
        return current().size();
    }

    /** Returns the keys that have a child in an object or a map, sorted. */
    public List<String> keys() {
        return current().keys();
    }

    /** Returns a copy of the list of children: the elements of an array, or else in the order of {@link #keys}. */
    public List<TreeNode> children() {
        return wrap(current().children());
    }

    /** Returns the child under a key of an object or a map, or null if there is none. */
    public @Nullable TreeNode get(String key) {
        return tree.wrapOrNull(current().child(key));
    }

    /**
     * Returns an element of an array.
     *
     * @throws IndexOutOfBoundsException if there is none at the index
     */
    public TreeNode get(int index) {
        return tree.wrap(current().element(index));
    }

    /** Returns the {@linkplain #toJson plain form} of the child under a key, or null if there is none. */
    public @Nullable JsonValue value(String key) {
        Node child = current().child(key);
        return child == null ? null : Contents.toJson(child);
    }

    /** Puts a new node under a key of an object or a map. Of concurrent edits of a key, the last one wins. */
    public void set(String key, TreeContent content) {
        tree.edit(editor -> editor.set(node, key, content));
    }

    /** Removes the child under a key of a map, or in an optional field of an object. */
    public void remove(String key) {
        tree.edit(editor -> editor.set(node, key, null));
    }

    /**
     * Removes this node from its array, its map or its optional field, wherever it is now.
     *
     * @throws IllegalArgumentException if its field is required
     */
    public void remove() {
        if (status() != Status.IN_DOCUMENT) {
            throw new IllegalStateException("the node of type " + type() + " is not in the document");
        }
        TreeNode parent = parent();
        String key = key();
        if (parent == null) {
            tree.setRoot(null);
        } else if (key != null) {
            parent.remove(key);
        } else {
            int index = index();
            parent.remove(index, index + 1);
        }
    }

    /** Appends a new node to an array and returns it. */
    public TreeNode add(TreeContent content) {
        return insert(size(), List.of(content)).get(0);
    }

    /**
     * Inserts new nodes into an array and returns them. Of concurrent insertions at one place, the last comes first.
     *
     * @throws IndexOutOfBoundsException if the index is negative or greater than the size
     */
    public List<TreeNode> insert(int index, List<? extends TreeContent> contents) {
        List<Node> inserted = new ArrayList<>(contents.size());
        tree.edit(editor -> editor.insert(node, index, contents, inserted));
        return wrap(inserted);
    }

    /**
     * Removes elements of an array. Elements that are inserted between them concurrently stay.
     *
     * @param start the index of the first
     * @param end   the index after the last
     * @throws IndexOutOfBoundsException if the range is not in the array
     */
    public void remove(int start, int end) {
        tree.edit(editor -> editor.remove(node, start, end));
    }

    /**
     * Moves elements of an array, which may be this one, into this array. The move is rejected as late if another
     * user has meanwhile removed an element or moved it to a third array. Within one array, the last move wins.
     *
     * @param index where they go, counted before they leave their places
     * @param start the index of the first in the source
     * @param end   the index after the last
     * @throws IndexOutOfBoundsException if the index or the range is not in its array
     * @throws IllegalArgumentException  if this array is inside one of the elements, does not allow their types, or
     *                                   belongs to another tree
     */
    public void move(int index, TreeNode source, int start, int end) {
        Node from = tree.own(source);
        tree.edit(editor -> editor.move(node, index, from, start, end));
    }

    /** Returns the subtree as plain JSON, without types. Objects and maps have sorted keys. */
    public JsonValue toJson() {
        return Contents.toJson(current());
    }

    /** Returns the subtree with its types and identifiers, from which a copy can be inserted. */
    public TreeContent toContent() {
        return Contents.toContent(current());
    }

    /**
     * Adds a listener for changes of this node's own fields, entries or elements. If more than 32 edits are concurrent,
     * as after a time offline, one event covers the remote edits that arrive together.
     */
    public Subscription onChanged(Listener<? super TreeEvent.NodeChanged> listener) {
        if (nodeListeners == null) {
            nodeListeners = new Listeners<>();
        }
        return tree.counted(nodeListeners.add(listener));
    }

    /** Adds a listener for changes of this node and its descendants. It is notified once for all of them. */
    public Subscription onSubtreeChanged(Listener<? super TreeEvent.SubtreeChanged> listener) {
        if (subtreeListeners == null) {
            subtreeListeners = new Listeners<>();
        }
        return tree.counted(subtreeListeners.add(listener));
    }

    /** Returns the object that was passed to {@link #attach}, or null. */
    public @Nullable Object attachment() {
        return attachment;
    }

    /** Keeps an object with the node, in this client only. Typed views use it to have one wrapper per node. */
    public void attach(@Nullable Object attachment) {
        this.attachment = attachment;
    }

    @Override
    public String toString() {
        return type() + " " + toJson().toJson();
    }

    Node current() {
        tree.kernel.settle();
        return node;
    }

    private List<TreeNode> wrap(List<Node> nodes) {
        List<TreeNode> wrapped = new ArrayList<>(nodes.size());
        for (int i = 0; i < nodes.size(); i++) {
            wrapped.add(tree.wrap(nodes.get(i)));
        }
        return wrapped;
    }
}
