package dev.thalweg.dds.directory;

import dev.thalweg.dds.directory.internal.Paths;
import dev.thalweg.dds.internal.KeyedValues;
import dev.thalweg.dds.internal.Listeners;
import dev.thalweg.dds.internal.OperationContext;
import dev.thalweg.json.JsonValue;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A directory in the tree: its values, its sequenced subdirectories, and this client's pending creations and deletions
 * of subdirectories.
 */
/*
 * Pending creations and deletions of a name alternate, because an operation without effect is not submitted. Only
 * one from a store can repeat what another client has done. The last one determines what readers see. A creation has
 * a node from the beginning, so that the directory can be edited before the creation is sequenced.
 *
 * If the first pending change of a name is a creation and there is a sequenced directory with that name, both refer to
 * the same node: clients that create a directory concurrently share it. A sequenced node is therefore either that of
 * the first pending creation, or hidden by a pending deletion.
 *
 * If another client's deletion is sequenced while this client's creation is pending, the node is `deleted` and not
 * visible, as in Fluid, until the creation is sequenced, resubmitted or repeated. Its pending operations remain.
 */
final class DirectoryNode implements KeyedValues.Wording<DirectoryEvent> {
    /** The value of {@link #createdAt} for nodes whose creation has not been sequenced. */
    static final int NOT_SEQUENCED = -1;
    /** The creator of directories that were created while the channel was detached. */
    static final String DETACHED = "detached";

    /** A pending change of a subdirectory. */
    sealed interface Change {}

    record Creation(DirectoryNode node) implements Change {}

    record Deletion() implements Change {}

    final @Nullable DirectoryNode parent;
    final String name;
    final String path;
    final KeyedValues<DirectoryEvent> values = new KeyedValues<>(this);
    /** The sequenced subdirectories in their total order. */
    final Map<String, DirectoryNode> children = new LinkedHashMap<>();
    /** The clients whose creation of this directory has been sequenced. */
    final Set<String> creators = new LinkedHashSet<>();
    int createdAt = NOT_SEQUENCED;
    boolean deleted;
    private final Map<String, ArrayDeque<Change>> changes = new LinkedHashMap<>();
    private final DirectoryKernel kernel;
    private int creationIndex;
    private int createdChildren;
    private @Nullable Directory handle;
    private @Nullable Listeners<DirectoryEvent> listeners;

    /**
     * Creates a node without values.
     *
     * @param parent null for the root, which always exists
     */
    DirectoryNode(DirectoryKernel kernel, @Nullable DirectoryNode parent, String name) {
        this.kernel = kernel;
        this.parent = parent;
        this.name = name;
        this.path = parent == null ? Paths.ROOT : Paths.join(parent.path, name);
        this.createdAt = parent == null ? 0 : NOT_SEQUENCED;
        this.creationIndex = parent == null ? 0 : ++parent.createdChildren;
    }

    /** Returns the handle for applications. */
    Directory handle() {
        Directory known = handle;
        if (known == null) {
            known = new SubDirectory(kernel, this);
            handle = known;
        }
        return known;
    }

    void handle(Directory root) {
        handle = root;
    }

    Listeners<DirectoryEvent> listeners() {
        Listeners<DirectoryEvent> known = listeners;
        if (known == null) {
            known = new Listeners<>();
            listeners = known;
        }
        return known;
    }

    void tell(DirectoryEvent event) {
        if (listeners != null) {
            listeners.tell(event);
        }
    }

    /** Returns the visible subdirectory with a name, or null. */
    @Nullable
    DirectoryNode visible(String name) {
        DirectoryNode node = latest(name);
        return node == null || node.deleted ? null : node;
    }

    /** Returns the visible subdirectory with a name, or the deleted one with a pending creation, or null. */
    @Nullable
    DirectoryNode latest(String name) {
        ArrayDeque<Change> pending = changes.get(name);
        if (pending == null) {
            return children.get(name);
        }
        return pending.getLast() instanceof Creation creation ? creation.node : null;
    }

    /**
     * Returns the node of the first pending creation of a name, or null. A sequenced creation of the name uses this
     * node.
     */
    @Nullable
    DirectoryNode pendingCreation(String name) {
        ArrayDeque<Change> pending = changes.get(name);
        return pending != null && pending.getFirst() instanceof Creation creation ? creation.node : null;
    }

    boolean hasPendingChange(String name) {
        return changes.containsKey(name);
    }

    void add(String name, Change change) {
        ArrayDeque<Change> pending = changes.get(name);
        if (pending == null) {
            pending = new ArrayDeque<>(2);
            changes.put(name, pending);
        }
        pending.addLast(change);
    }

    Change takeFirst(String name) {
        ArrayDeque<Change> pending = requirePending(name);
        Change change = pending.removeFirst();
        forgetIfEmpty(name, pending);
        return change;
    }

    Change takeLast(String name) {
        ArrayDeque<Change> pending = requirePending(name);
        Change change = pending.removeLast();
        forgetIfEmpty(name, pending);
        return change;
    }

    /**
     * Visits the visible subdirectories: first the sequenced ones in their total order, then the pending ones in the
     * order of their creation.
     */
    void visitVisible(BiConsumer<? super String, ? super DirectoryNode> visitor) {
        children.forEach((child, node) -> {
            if (visible(child) == node) {
                visitor.accept(child, node);
            }
        });
        if (changes.isEmpty()) {
            return;
        }
        List<DirectoryNode> unsequenced = new ArrayList<>();
        for (String child : changes.keySet()) {
            DirectoryNode node = visible(child);
            if (node != null && children.get(child) != node) {
                unsequenced.add(node);
            }
        }
        unsequenced.sort((a, b) -> Integer.compare(a.creationIndex, b.creationIndex));
        unsequenced.forEach(node -> visitor.accept(node.name, node));
    }

    /** Visits all subdirectories, visible or not. */
    void visitAll(BiConsumer<? super String, ? super DirectoryNode> visitor) {
        children.forEach(visitor);
        changes.forEach((child, pending) -> {
            for (Change change : pending) {
                if (change instanceof Creation creation && children.get(child) != creation.node) {
                    visitor.accept(child, creation.node);
                }
            }
        });
    }

    /** Returns the node that is visible at this node's path, which may be another one, or null. */
    private @Nullable DirectoryNode visibleAtPath() {
        if (parent == null) {
            return this;
        }
        DirectoryNode above = parent.visibleAtPath();
        return above == null ? null : above.visible(name);
    }

    /** Returns whether this node is visible from the root. */
    boolean reachable() {
        return visibleAtPath() == this;
    }

    /** Returns whether this node or an ancestor is deleted. Operations in it have no effect then. */
    boolean inDeletedTree() {
        for (DirectoryNode node = this; node != null; node = node.parent) {
            if (node.deleted) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns whether a sequenced operation refers to this directory, and not to an earlier one at the same path. This
     * is the case if its sender created the directory or had processed its creation.
     */
    boolean isTargetOf(OperationContext context) {
        return createdAt <= context.referenceSequenceNumber() || creators.contains(context.clientId())
                || creators.contains(DETACHED);
    }

    /** Deletes the sequenced state of this directory and its subdirectories. Pending operations remain. */
    void delete() {
        visitAll((child, node) -> node.delete());
        deleted = true;
        createdAt = NOT_SEQUENCED;
        creationIndex = NOT_SEQUENCED;
        creators.clear();
        children.clear();
        values.forgetSequenced();
    }

    /** Makes this directory and its subdirectories with pending creations visible again. */
    void revive() {
        deleted = false;
        for (String child : changes.keySet()) {
            DirectoryNode node = latest(child);
            if (node != null && node.deleted) {
                node.revive();
            }
        }
    }

    @Override
    public DirectoryEvent changed(String key, @Nullable JsonValue previous, boolean local) {
        return new DirectoryEvent.ValueChanged(handle(), key, previous, local);
    }

    @Override
    public DirectoryEvent cleared(boolean local) {
        return new DirectoryEvent.Cleared(handle(), local);
    }

    @Override
    public boolean namesCleared() {
        return false;
    }

    /** Throws an {@link IllegalStateException} if the state is inconsistent. For tests. */
    void check() {
        values.check();
        changes.forEach((child, pending) -> {
            if (pending.isEmpty()) {
                throw new IllegalStateException("empty list of pending changes for " + child + " in " + path);
            }
            Change before = null;
            for (Change change : pending) {
                if (before instanceof Creation first && change instanceof Creation second
                        && first.node != second.node) {
                    throw new IllegalStateException(
                            "consecutive creations of " + child + " in " + path + " have different nodes");
                }
                before = change;
            }
            DirectoryNode sequenced = children.get(child);
            if (sequenced != null && pending.getFirst() instanceof Creation creation && creation.node != sequenced) {
                throw new IllegalStateException(
                        "the pending creation of " + child + " in " + path + " has a different node");
            }
        });
        children.forEach((child, node) -> {
            if (node.deleted || node.createdAt == NOT_SEQUENCED || node.parent != this || !node.name.equals(child)) {
                throw new IllegalStateException(child + " in " + path + " has an inconsistent sequenced state");
            }
        });
        visitAll((child, node) -> node.check());
    }

    private ArrayDeque<Change> requirePending(String name) {
        ArrayDeque<Change> pending = changes.get(name);
        if (pending == null) {
            throw new IllegalStateException("no pending change for " + name + " in " + path);
        }
        return pending;
    }

    private void forgetIfEmpty(String name, ArrayDeque<Change> pending) {
        if (pending.isEmpty()) {
            changes.remove(name);
        }
    }
}
