package dev.thalweg.schema.internal;

import dev.thalweg.container.Resolved;
import dev.thalweg.container.internal.ContainerRuntime;
import dev.thalweg.container.internal.edits.Channel;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Copies a node of a tree within its document, together with the data structures to which its handles lead. */
public final class NodeCopy {
    private final TreeNode node;
    private final Function<SharedObject<?, ?>, StructureContents.@Nullable Writer> writers;
    private final ContainerRuntime container;
    /* The parts, and the node's own tree, which is around it and not behind it. */
    private final Set<@Nullable Channel> staying;
    private final Set<SharedObject<?, ?>> checked = new HashSet<>();
    private final Map<SharedObject<?, ?>, SharedObject<?, ?>> copies = new HashMap<>();
    /* A queue, because a chain of structures can be longer than the stack permits. */
    private final ArrayDeque<SharedObject<?, ?>> due = new ArrayDeque<>();

    /** Prepares one copy. */
    public NodeCopy(TreeNode node) {
        this(node, StructureContents::ofAny);
    }

    /** Does the same for a browser program, which must not get the code of structures that it lacks. */
    public NodeCopy(TreeNode node, Function<SharedObject<?, ?>, StructureContents.@Nullable Writer> writers) {
        this.node = node;
        this.writers = writers;
        Channel tree = channel(node);
        container = ContainerRuntime.of(tree.container());
        staying = new HashSet<>(container.initial.all().values());
        staying.add(tree);
    }

    /** Puts a copy behind its original, and returns it. */
    public TreeNode beside() {
        TreeNode array = node.parent();
        if (array == null || node.index() < 0) {
            throw new IllegalArgumentException(
                    "the node of type " + node.type() + " is not in an array: name the place of its copy");
        }
        return into(array, node.index() + 1);
    }

    /** Inserts a copy into an array, and returns it. */
    public TreeNode into(TreeNode array, int index) {
        requireSameDocument(array);
        List<TreeNode> inserted = new ArrayList<>(1);
        insert(content -> inserted.addAll(array.insert(index, List.of(content))));
        return inserted.get(0);
    }

    /** Puts a copy under a key of an object or a map, and returns it. */
    public TreeNode into(TreeNode parent, String key) {
        requireSameDocument(parent);
        insert(content -> parent.set(key, content));
        return Objects.requireNonNull(parent.get(key));
    }

    /** Copies the structures, and passes the content of the node's copy to a function in the same transaction. */
    public void insert(Consumer<TreeContent> insert) {
        var _ = StructureContents.of(node, this::check);
        while (!due.isEmpty()) {
            SharedObject<?, ?> next = due.removeFirst();
            // The snapshot of a tree lacks an initial value that is not stored yet.
            TreeNode root = next instanceof SharedTree tree ? tree.root() : null;
            var _ = check(root != null ? root.toJson() : next.snapshot());
        }
        container.runTransaction(() -> {
            List<TreeContent> content = new ArrayList<>(1);
            // An undo only has to remove the node. The structures stay as they are for its redo.
            container.editWithoutUndo(() -> {
                content.add(StructureContents.of(node, this::withCopies));
                while (!due.isEmpty()) {
                    SharedObject<?, ?> next = due.removeFirst();
                    Objects.requireNonNull(writers.apply(next))
                            .write(Objects.requireNonNull(copies.get(next)), this::withCopies);
                }
            });
            insert.accept(content.get(0));
        });
    }

    private static Channel channel(TreeNode node) {
        if (!(ChannelDriver.host(node.tree()) instanceof Channel channel)) {
            throw new IllegalStateException("the tree of the node of type " + node.type() + " belongs to no document");
        }
        return channel;
    }

    private void requireSameDocument(TreeNode target) {
        if (!container.equals(channel(target).container())) {
            throw new IllegalArgumentException(
                    "the node of type " + node.type() + " can be copied only within its document");
        }
    }

    private JsonValue check(JsonValue value) {
        return replace(value, original -> {
            if (checked.add(original)) {
                due.addLast(original);
            }
            return original;
        });
    }

    private JsonValue withCopies(JsonValue value) {
        return replace(value, original -> copies.computeIfAbsent(original, absent -> {
            due.addLast(original);
            return container.create(original.type());
        }));
    }

    /* Replaces the handles of the structures that are copied. */
    private JsonValue replace(JsonValue value, Function<SharedObject<?, ?>, SharedObject<?, ?>> copy) {
        if (value instanceof JsonArray array) {
            List<JsonValue> elements = new ArrayList<>(array.size());
            array.values().forEach(element -> elements.add(replace(element, copy)));
            return new JsonArray(elements);
        }
        if (!(value instanceof JsonObject object)) {
            return value;
        }
        Handle handle = Handle.read(object);
        if (handle != null) {
            return handle.blobName() != null || staying.contains(container.stores.resolve(handle.path())) ? value
                    : object.with("url", JsonValue.of(container.path(copy.apply(structure(handle)))));
        }
        JsonObject.Builder members = JsonObject.builder();
        for (int i = 0; i < object.size(); i++) {
            members.put(object.name(i), replace(object.value(i), copy));
        }
        return members.build();
    }

    private SharedObject<?, ?> structure(Handle handle) {
        Resolved found = container.resolve(handle);
        if (found instanceof Resolved.Structure structure && writers.apply(structure.object()) != null) {
            return structure.object();
        }
        throw new IllegalArgumentException("the node cannot be copied, because its handle " + handle.path()
                + " leads to " + (found instanceof Resolved.Structure other
                        ? "a structure of type " + other.object().type().attributes().type()
                        : found instanceof Resolved.Foreign foreign
                                ? "a structure of type " + foreign.type() + " that this program cannot read"
                                : found instanceof Resolved.Store ? "a data store" : "nothing"));
    }
}
