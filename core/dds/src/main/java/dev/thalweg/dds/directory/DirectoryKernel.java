package dev.thalweg.dds.directory;

import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.directory.DirectoryEvent.Disposed;
import dev.thalweg.dds.directory.DirectoryEvent.SubDirectoryCreated;
import dev.thalweg.dds.directory.DirectoryEvent.SubDirectoryDeleted;
import dev.thalweg.dds.directory.DirectoryEvent.Undisposed;
import dev.thalweg.dds.directory.DirectoryEvent.ValueKept;
import dev.thalweg.dds.directory.internal.DirectoryOperation;
import dev.thalweg.dds.directory.internal.DirectoryOperation.Clear;
import dev.thalweg.dds.directory.internal.DirectoryOperation.CreateSubDirectory;
import dev.thalweg.dds.directory.internal.DirectoryOperation.Delete;
import dev.thalweg.dds.directory.internal.DirectoryOperation.DeleteSubDirectory;
import dev.thalweg.dds.directory.internal.DirectoryOperation.Set;
import dev.thalweg.dds.directory.internal.Paths;
import dev.thalweg.dds.internal.ChannelOperation;
import dev.thalweg.dds.internal.DeletingKernel;
import dev.thalweg.dds.internal.EarlierView;
import dev.thalweg.dds.internal.Effects;
import dev.thalweg.dds.internal.IndependentKernel;
import dev.thalweg.dds.internal.KeyedOperation;
import dev.thalweg.dds.internal.KeyedValues;
import dev.thalweg.dds.internal.OperationContext;
import dev.thalweg.dds.internal.PendingOperations;
import dev.thalweg.dds.internal.RemovingKernel;
import dev.thalweg.dds.internal.Withdrawal;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.storage.SummaryNode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The state machine of a directory tree. */
/*
 * An operation names a path, and the directory at a path can be deleted and created again. The effect of a sequenced
 * operation depends only on the total order, so that all replicas converge. It applies to the sequenced directory at
 * its path if its sender created that directory or had processed its creation (`DirectoryNode.isTargetOf`). Otherwise
 * it was meant for an earlier directory at that path and is ignored.
 *
 * Fluid also requires that the directory is the object into which this client wrote, and counts clients as creators of
 * directories they only looked up. Both can make replicas diverge; they do in 4 of 500 recorded scripts. Here, the
 * identity of the object only determines where an operation stops being pending.
 *
 * Fluid's replicas agree again when everything has been delivered. Reconsider the rule for any document that differs
 * between Fluid's clients and Thalweg's even then. Operations also apply to a directory that existed before the
 * document was attached. Summaries store the creators of each directory as `ccIds`.
 */
final class DirectoryKernel
        implements
        IndependentKernel<DirectoryOperation, DirectoryEvent>,
        DeletingKernel,
        RemovingKernel,
        EarlierView.Source {
    /* Separates a path from a key in the name of a place. No path contains it. */
    private static final String KEY = "/./";

    /** A pending operation and the directory in which it was submitted. */
    record Pending(DirectoryOperation operation, DirectoryNode node) {}

    final ArrayDeque<Pending> pending = new ArrayDeque<>();
    /** The view that notes what the current message erases, if there is one. */
    @Nullable
    EarlierDirectory earlier;
    private final DirectoryNode root = new DirectoryNode(this, null, "");
    private List<DirectoryEvent> unreported = new ArrayList<>();
    private @Nullable SharedDirectory channel;
    private @Nullable DirectoryNode prepared;
    /* The latest message in which another client has deleted visible directories, and these. */
    private int deletedAt = -1;
    private final List<DirectoryNode> deletedNodes = new ArrayList<>(0);

    DirectoryNode root() {
        return root;
    }

    /** Connects the kernel to its channel. Called once, before any other method. */
    void bind(SharedDirectory channel) {
        this.channel = channel;
        root.handle(channel);
    }

    SharedDirectory channel() {
        if (channel == null) {
            throw new IllegalStateException("the directory tree does not belong to a channel");
        }
        return channel;
    }

    /** Creates the node that the next local creation of this name will use. */
    DirectoryNode prepare(DirectoryNode parent, String name) {
        DirectoryNode node = new DirectoryNode(this, parent, name);
        prepared = node;
        return node;
    }

    /** Returns the visible directory at a path, or null. */
    @Nullable
    DirectoryNode visibleAt(String path) {
        DirectoryNode node = root;
        for (String name : Paths.names(path)) {
            node = node.visible(name);
            if (node == null) {
                return null;
            }
        }
        return node;
    }

    @Override
    public DirectoryOperation read(JsonValue contents) throws ProtocolException {
        return DirectoryOperation.read(contents);
    }

    @Override
    public List<DirectoryEvent> detached(DirectoryOperation operation) {
        DirectoryNode node = requireVisible(operation);
        return switch (operation) {
            case Set set -> node.values.detached(set);
            case Delete delete -> node.values.detached(delete);
            case Clear clear -> node.values.detached(clear);
            case CreateSubDirectory create -> {
                DirectoryNode made = made(node, create.name());
                addSequenced(node, made, 0, DirectoryNode.DETACHED);
                yield List.of(new SubDirectoryCreated(made.handle(), true));
            }
            case DeleteSubDirectory delete -> {
                DirectoryNode child = node.children.remove(delete.name());
                yield child == null ? List.of() : deleted(child, true, child::delete);
            }
        };
    }

    @Override
    public boolean fits(DirectoryOperation operation) {
        return visibleAt(operation.path()) != null;
    }

    @Override
    public List<DirectoryEvent> local(DirectoryOperation operation) {
        DirectoryNode node = requireVisible(operation);
        pending.addLast(new Pending(operation, node));
        return switch (operation) {
            case Set set -> node.values.local(set);
            case Delete delete -> node.values.local(delete);
            case Clear clear -> node.values.local(clear);
            case CreateSubDirectory create -> {
                DirectoryNode existing = node.latest(create.name());
                DirectoryNode made = existing == null ? made(node, create.name()) : existing;
                node.add(create.name(), new DirectoryNode.Creation(made));
                yield existing == null ? List.of(new SubDirectoryCreated(made.handle(), true)) : revive(made);
            }
            case DeleteSubDirectory delete -> {
                DirectoryNode child = node.visible(delete.name());
                Runnable deletion = () -> node.add(delete.name(), new DirectoryNode.Deletion());
                if (child == null) {
                    deletion.run();
                }
                yield child == null ? List.of() : deleted(child, true, deletion);
            }
        };
    }

    @Override
    public List<DirectoryEvent> sequenced(DirectoryOperation operation, OperationContext context, boolean own) {
        DirectoryNode target = own ? due(pending.pollFirst(), operation).node : null;
        DirectoryNode node = sequencedAt(operation.path());
        if (node != null && !node.isTargetOf(context)) {
            node = null;
        }
        if (earlier != null && node != null && !own && node.reachable()) {
            earlier.applying(operation, node);
        }
        return switch (operation) {
            case Set set -> values(set, target, node);
            case Delete delete -> values(delete, target, node);
            case Clear clear -> values(clear, target, node);
            case CreateSubDirectory create -> {
                DirectoryNode made = target == null ? null : created(target.takeFirst(create.name()));
                yield node == null ? List.of()
                        : create(node, create.name(), target == node ? made : null, context, own);
            }
            case DeleteSubDirectory delete -> {
                if (target != null) {
                    target.takeFirst(delete.name());
                }
                if (node != null && !own) {
                    noteDeletion(node.children.get(delete.name()), context.sequenceNumber());
                }
                yield node == null ? List.of() : delete(node, delete.name(), own);
            }
        };
    }

    @Override
    public List<DirectoryEvent> rollback(DirectoryOperation operation) {
        DirectoryNode node = due(pending.pollLast(), operation).node;
        return switch (operation) {
            case Set set -> node.values.rollback(set);
            case Delete delete -> node.values.rollback(delete);
            case Clear clear -> node.values.rollback(clear);
            case CreateSubDirectory create -> {
                DirectoryNode child = node.visible(create.name());
                if (child == null || node.children.get(create.name()) == child) {
                    node.takeLast(create.name());
                    yield List.of();
                }
                yield deleted(child, true, () -> node.takeLast(create.name()));
            }
            case DeleteSubDirectory delete -> {
                node.takeLast(delete.name());
                DirectoryNode child = node.visible(delete.name());
                List<DirectoryEvent> events = new ArrayList<>();
                if (child != null) {
                    undisposed(child, true, events);
                    events.add(new SubDirectoryCreated(child.handle(), true));
                }
                yield events;
            }
        };
    }

    @Override
    public @Nullable DirectoryOperation resubmit(DirectoryOperation operation) {
        Pending oldest = due(pending.pollFirst(), operation);
        DirectoryNode node = oldest.node;
        if (node.inDeletedTree()) {
            drop(operation, node);
            return null;
        }
        if (operation instanceof CreateSubDirectory create) {
            // Pending creations are resubmitted in order, each before the operations in its directory.
            revive(node.pendingCreation(create.name()), unreported);
        }
        pending.addLast(oldest);
        return operation;
    }

    @Override
    public Withdrawal<DirectoryOperation, DirectoryEvent> withdrawal() {
        return new DirectoryWithdrawal(this);
    }

    @Override
    public boolean isIndependent(DirectoryOperation operation) {
        return operation instanceof Set || operation instanceof Delete;
    }

    @Override
    public List<DirectoryEvent> dropOldest(DirectoryOperation operation) {
        DirectoryNode node = due(pending.pollFirst(), operation).node;
        String key = key(operation);
        JsonValue before = node.values.get(key);
        drop(operation, node);
        return Objects.equals(before, node.values.get(key)) || !node.reachable() ? List.of()
                : List.of(node.changed(key, before, true));
    }

    /** Returns the key that an operation sets or deletes. */
    static String key(DirectoryOperation write) {
        return write instanceof Set set ? set.key() : ((Delete) write).key();
    }

    @Override
    public void describe(ChannelOperation operation, Effects effects) {
        String path = ((DirectoryOperation) operation).path();
        DirectoryNode node = sequencedAt(path);
        if (node == null) {
            return;
        }
        if (operation instanceof KeyedOperation keyed) {
            node.values.describe(keyed, node.path + KEY, effects);
        } else if (operation instanceof CreateSubDirectory create && !node.children.containsKey(create.name())) {
            effects.writes(Paths.join(node.path, create.name()), JsonObject.EMPTY);
        } else if (operation instanceof DeleteSubDirectory delete && effects.isLate()) {
            describeRemoval(node.children.get(delete.name()), effects);
        }
    }

    private static void describeRemoval(@Nullable DirectoryNode node, Effects effects) {
        if (node != null) {
            node.values.sequenced().forEach((key, value) -> effects.removes(node.path + KEY + key, value));
            // The directory itself does not count: its user has seen one of that name.
            node.children.values().forEach(child -> {
                effects.removes(child.path, JsonObject.EMPTY);
                describeRemoval(child, effects);
            });
        }
    }

    @Override
    public List<Object> targets(ChannelOperation operation) {
        return operation instanceof KeyedOperation keyed
                ? KeyedValues.targets(keyed, ((DirectoryOperation) operation).path() + KEY)
                : operation instanceof DeleteSubDirectory ? List.of(operation) : List.of();
    }

    @Override
    public EarlierView earlierView(SharedObject<?, ?> object, int sequenceNumber) {
        earlier = new EarlierDirectory(this);
        return earlier;
    }

    private void noteDeletion(@Nullable DirectoryNode node, int sequenceNumber) {
        if (deletedAt != sequenceNumber) {
            deletedNodes.clear();
        }
        if (node != null && !pending.isEmpty() && node.reachable()) {
            deletedAt = sequenceNumber;
            deletedNodes.add(node);
        }
    }

    @Override
    public boolean hasDeleted(int sequenceNumber) {
        return deletedAt == sequenceNumber;
    }

    @Override
    public void findDeleted(int sequenceNumber, List<ChannelOperation> operations,
            BiConsumer<ChannelOperation, BooleanSupplier> found) {
        for (Pending each : new ArrayList<>(pending)) {
            DirectoryNode above = each.node;
            while (above != null && !deletedNodes.contains(above)) {
                above = above.parent;
            }
            if (above != null && (each.operation instanceof Set || each.operation instanceof CreateSubDirectory)) {
                found.accept(each.operation, each.node::inDeletedTree);
            }
        }
        deletedNodes.clear();
    }

    @Override
    public boolean lacksPlace(ChannelOperation operation) {
        return (operation instanceof Set || operation instanceof CreateSubDirectory)
                && visibleAt(((DirectoryOperation) operation).path()) == null;
    }

    /** Returns and removes the events that occurred while operations were resubmitted. */
    List<DirectoryEvent> takeUnreported() {
        List<DirectoryEvent> taken = unreported;
        unreported = new ArrayList<>();
        return taken;
    }

    /** Makes a deleted directory with a pending creation visible again. */
    List<DirectoryEvent> revive(DirectoryNode node) {
        List<DirectoryEvent> events = new ArrayList<>();
        revive(node, events);
        return events;
    }

    @Override
    public SummaryNode.Tree summarize() {
        return DirectorySummary.write(root);
    }

    @Override
    public void restart() {
        restart(root);
    }

    private static void restart(DirectoryNode node) {
        node.createdAt = 0;
        node.children.values().forEach(DirectoryKernel::restart);
    }

    @Override
    public JsonValue snapshot() {
        return snapshot(root);
    }

    @Override
    public void check() {
        root.check();
        if (root.deleted || !root.reachable()) {
            throw new IllegalStateException("the root is deleted");
        }
    }

    private static JsonObject snapshot(DirectoryNode node) {
        JsonObject.Builder below = JsonObject.builder();
        node.visitVisible((name, child) -> below.put(name, snapshot(child)));
        return JsonObject.builder().put("storage", node.values.toJson()).put("subdirectories", below.build()).build();
    }

    private @Nullable DirectoryNode sequencedAt(String path) {
        DirectoryNode node = root;
        for (String name : Paths.names(path)) {
            node = node.children.get(name);
            if (node == null) {
                return null;
            }
        }
        return node;
    }

    private DirectoryNode requireVisible(DirectoryOperation operation) {
        DirectoryNode node = visibleAt(operation.path());
        if (node == null) {
            throw new IllegalStateException("no such directory: " + operation.path());
        }
        return node;
    }

    /**
     * Applies a sequenced operation on keys.
     *
     * @param target the directory in which this client submitted the operation, or null for another client's
     * @param node   the directory to which it applies, or null if that no longer exists
     */
    private static List<DirectoryEvent> values(KeyedOperation operation, @Nullable DirectoryNode target,
            @Nullable DirectoryNode node) {
        if (target != null && target == node) {
            target.values.acknowledge(operation);
            return List.of();
        }
        if (target != null) {
            target.values.drop(operation);
        }
        return node == null ? List.of() : sequenced(operation, node);
    }

    /*
     * Invisible changes produce no events, except for a clear, which Fluid always reports. A visible clear also reports
     * the keys that keep their values because of pending sets.
     */
    private static List<DirectoryEvent> sequenced(KeyedOperation operation, DirectoryNode node) {
        boolean seen = node.reachable();
        if (!(operation instanceof KeyedOperation.Clear)) {
            List<DirectoryEvent> events = node.values.sequenced(operation);
            return seen ? events : List.of();
        }
        List<DirectoryEvent> kept = new ArrayList<>();
        if (seen) {
            Map<String, JsonValue> cleared = node.values.sequenced();
            node.values.visitPendingSets(
                    key -> kept.add(new ValueKept(node.handle(), key, cleared.get(key), false)));
        }
        List<DirectoryEvent> events = new ArrayList<>(node.values.sequenced(operation));
        events.addAll(kept);
        return events;
    }

    private List<DirectoryEvent> create(DirectoryNode parent, String name, @Nullable DirectoryNode made,
            OperationContext context, boolean own) {
        List<DirectoryEvent> events = new ArrayList<>();
        DirectoryNode node = parent.children.get(name);
        if (node == null) {
            DirectoryNode pendingNode = made == null ? parent.pendingCreation(name) : made;
            node = pendingNode == null ? new DirectoryNode(this, parent, name) : pendingNode;
            addSequenced(parent, node, context.sequenceNumber(), context.clientId());
            revive(node, events);
        } else {
            node.creators.add(context.clientId());
        }
        if (!own && !parent.hasPendingChange(name) && node.reachable()) {
            events.add(new SubDirectoryCreated(node.handle(), false));
        }
        return events;
    }

    private static List<DirectoryEvent> delete(DirectoryNode parent, String name, boolean own) {
        DirectoryNode node = parent.children.get(name);
        if (node == null) {
            return List.of();
        }
        if (own || !node.reachable()) {
            parent.children.remove(name);
            node.delete();
            return List.of();
        }
        return deleted(node, false, () -> {
            parent.children.remove(name);
            node.delete();
        });
    }

    private static void addSequenced(DirectoryNode parent, DirectoryNode node, int sequenceNumber, String creator) {
        node.createdAt = sequenceNumber;
        node.creators.add(creator);
        parent.children.put(node.name, node);
    }

    private void drop(DirectoryOperation operation, DirectoryNode node) {
        switch (operation) {
            case Set set -> node.values.drop(set);
            case Delete delete -> node.values.drop(delete);
            case Clear clear -> node.values.drop(clear);
            case CreateSubDirectory create -> node.takeFirst(create.name());
            case DeleteSubDirectory delete -> node.takeFirst(delete.name());
        }
    }

    private DirectoryNode made(DirectoryNode parent, String name) {
        DirectoryNode made = prepared;
        prepared = null;
        return made != null && made.parent == parent && made.name.equals(name) ? made
                : new DirectoryNode(this, parent, name);
    }

    private static DirectoryNode created(DirectoryNode.Change change) {
        return switch (change) {
            case DirectoryNode.Creation creation -> creation.node();
            case DirectoryNode.Deletion deletion ->
                    throw new IllegalStateException("expected a pending creation but found a deletion");
        };
    }

    /** Runs a deletion and returns its events. */
    private static List<DirectoryEvent> deleted(DirectoryNode node, boolean local, Runnable deletion) {
        List<DirectoryEvent> events = new ArrayList<>();
        events.add(new SubDirectoryDeleted(node.handle(), local));
        disposed(node, local, events);
        deletion.run();
        return events;
    }

    private static void disposed(DirectoryNode node, boolean local, List<DirectoryEvent> events) {
        node.visitVisible((name, child) -> disposed(child, local, events));
        events.add(new Disposed(node.handle(), local));
    }

    private static void undisposed(DirectoryNode node, boolean local, List<DirectoryEvent> events) {
        node.visitVisible((name, child) -> undisposed(child, local, events));
        events.add(new Undisposed(node.handle(), local));
    }

    private static void revive(@Nullable DirectoryNode node, List<DirectoryEvent> events) {
        if (node != null && node.deleted) {
            node.revive();
            if (node.reachable()) {
                undisposed(node, true, events);
            }
        }
    }

    private static Pending due(@Nullable Pending due, DirectoryOperation operation) {
        PendingOperations.requireDue(due == null ? null : due.operation, operation);
        return Objects.requireNonNull(due);
    }
}
